package health.countersign.app.records;

/**
 * A file, or a part of one, that could not be read.
 *
 * @param line the one-based line, or 0 if the failure concerns the whole file
 * @param column the one-based column, in characters
 * @param cause a message for the user; it never quotes the file, which may hold medical data
 */
public record ReadFailure(String file, int line, int column, String cause) {
    static ReadFailure ofFile(String file, String cause) {
        return new ReadFailure(file, 0, 0, cause);
    }

    /**
     * Formats the failure, for example {@code patient.json, line 3, column 14: trailing comma before a closing
     * bracket}.
     */
    public String text() {
        return line == 0 ? file + ": " + cause : "%s, line %d, column %d: %s".formatted(file, line, column, cause);
    }
}
