package health.countersign.platform.table;

/** A table could not be read or written; nobody knows whether what was to be written is there. */
public final class TableUnavailableException extends RuntimeException {
    TableUnavailableException(Throwable cause) {
        super(cause);
    }
}
