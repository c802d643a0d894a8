package health.countersign.platform.log;

/** Events that do not fit one record: nothing was appended, and trying again will not help. */
public final class RecordTooLargeException extends RuntimeException {
    private final int size;

    public RecordTooLargeException(int size) {
        super("a record of %d bytes exceeds the limit of %d bytes".formatted(size, EventLog.MAX_RECORD_BYTES));
        this.size = size;
    }

    /** Bytes after encoding. */
    public int size() {
        return size;
    }
}
