package health.countersign.faults.plan;

/**
 * What can be lost for good. Where several are lost in one run, it happens in this order: a read model that is read
 * again needs what Kafka holds.
 */
public enum Loss {
    /** A validator was away for so long that Kafka has forgotten what was deleted from its state meanwhile. */
    LONG_ABSENCE,
    /** The state of all validators, on their disks and in Kafka. */
    LOSE_VALIDATOR_STATE,
    /** What one organization has made for itself of log and ledger. */
    LOSE_VIEW,
    /** Everything that Kafka held: it is set up anew. */
    LOSE_KAFKA
}
