package health.countersign.faults.plan;

/**
 * The kinds of permanent data loss that a fault test can inject. They are injected in the order declared here. The loss
 * of Kafka's data comes last, because an organization needs that data to recover from the loss of its database.
 */
public enum DataLossKind {
    /**
     * A validator stays down for so long that Kafka compacts away tombstones in the Kafka Streams changelog. The
     * validator therefore misses those deletions.
     */
    LONG_ABSENCE,
    /** The state of all validators is lost, both on their disks and in Kafka. */
    LOSE_VALIDATOR_STATE,
    /** One organization loses its database, which it built from Kafka and the ledger. */
    LOSE_VIEW,
    /** All data in Kafka is lost, and Kafka is set up again. */
    LOSE_KAFKA
}
