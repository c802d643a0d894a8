package health.countersign.faults.plan;

/** The faults that can be injected into a running consortium. */
public enum FaultKind {
    /**
     * SIGKILL of one replica of an organization's service, followed later by a restart. The other replica keeps
     * running.
     */
    KILL_SERVICE,
    KILL_VALIDATOR,
    KILL_NOTIFICATION,
    KILL_BROKER,
    /** Simulates a power failure of the Kafka brokers. They restart without their most recent writes. */
    LOSE_LOG_END,
    KILL_LEDGER,
    /** An organization's disk is full. */
    DISK_FULL,
    /**
     * Suspends a service with SIGSTOP and later resumes it with SIGCONT. The suspended process keeps its resources, but
     * does not respond.
     */
    PAUSE_SERVICE,
    PAUSE_VALIDATOR,
    PAUSE_BROKER,
    PAUSE_LEDGER,
    /** Kills all processes at once, except the broker and the ledger. */
    KILL_EVERYBODY,
    /** Crashes a program at a chosen place in its code. See {@link health.countersign.faults.agent.KillPoint}. */
    KILL_AT_POINT,
    /** Shifts a program's clock by up to two hours. */
    CLOCK_JUMP,
    LEDGER_ERRORS,
    LEDGER_SILENT,
    LEDGER_AWAY,
    /** Closes the ledger's event stream and refuses new connections. */
    LEDGER_STREAM_CUT,
    LOG_DELAY,
    LOG_CUT,
    LOG_HALF_CLOSE,
    /** Appends exact duplicates of records to the Kafka topics that carry changes and batches. */
    DUPLICATES,
    /** Writes invalid records to every topic. */
    POISON
}
