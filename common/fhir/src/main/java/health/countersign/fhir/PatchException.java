package health.countersign.fhir;

/** A patch that is not applied, and why; the message repeats no value of the patch or the resource. */
public final class PatchException extends RuntimeException {
    private final boolean malformed;

    private PatchException(boolean malformed, String message) {
        super(message, null, false, false);
        this.malformed = malformed;
    }

    /** The patch is wrong, whatever the resource says. */
    static PatchException malformed(String message) {
        return new PatchException(true, message);
    }

    /** The patch does not fit this resource. */
    static PatchException unfit(String message) {
        return new PatchException(false, message);
    }

    /** The same with the number of its operation, counted from 0. */
    PatchException in(int operation) {
        return new PatchException(malformed, "Operation " + operation + " of the patch: " + getMessage());
    }

    /** Whether no resource could take this patch. */
    public boolean isMalformed() {
        return malformed;
    }
}
