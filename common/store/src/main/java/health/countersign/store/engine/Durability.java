package health.countersign.store.engine;

/** The kinds of failure that a commit of the store survives. */
public enum Durability {
    /** Committed writes survive a power failure, because each group of writes is forced to disk. */
    FULL,
    /**
     * Committed writes survive if the process is killed. After a power failure the latest writes may be lost, and are
     * then recovered from the event log and the ledger.
     */
    PROCESS
}
