package health.countersign.platform.table;

/** A table could not be read or written; nobody knows whether what was to be written is there. */
public final class TableUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TableUnavailableException(Throwable cause) {
        super(cause);
    }
}
