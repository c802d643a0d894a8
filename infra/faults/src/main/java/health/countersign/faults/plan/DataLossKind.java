package health.countersign.faults.plan;

/**
 * The kinds of permanent data loss. Several losses in one run are injected in declaration order, because rebuilding an
 * organization's database needs Kafka's data.
 */
public enum DataLossKind {
    /** A validator was down for so long that Kafka has dropped changelog tombstones that the validator never read. */
    LONG_ABSENCE,
    /** The state of all validators is lost, both on their disks and in Kafka. */
    LOSE_VALIDATOR_STATE,
    /** One organization loses its database, which it built from Kafka and the ledger. */
    LOSE_VIEW,
    /** All data in Kafka is lost, and Kafka is set up again. */
    LOSE_KAFKA
}
