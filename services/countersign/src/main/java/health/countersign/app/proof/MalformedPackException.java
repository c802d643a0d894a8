package health.countersign.app.proof;

/**
 * Thrown if a file does not have the structure of a pack. Invalid data inside a well-formed pack appears in the
 * verification report instead.
 */
public final class MalformedPackException extends RuntimeException {
    /**
     * Creates the exception.
     *
     * @param problem a description of the problem that does not quote data from the file
     */
    public MalformedPackException(String problem) {
        super(problem);
    }
}
