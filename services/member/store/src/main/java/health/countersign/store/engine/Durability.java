package health.countersign.store.engine;

/**
 * The durability level of the store, which determines the kinds of failure after which committed writes are still
 * there.
 */
public enum Durability {
    /** Committed writes survive a power failure, because each group of writes is forced to disk. */
    FULL,
    /**
     * Committed writes survive if the process is killed. After a power failure the latest writes may be lost, and are
     * then recovered from the event log and the ledger.
     */
    PROCESS
}
