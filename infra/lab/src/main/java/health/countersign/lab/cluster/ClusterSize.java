package health.countersign.lab.cluster;

/**
 * The size of a local cluster.
 *
 * @param validators the number of ledger nodes, 1 or 4
 * @param brokers the number of Kafka brokers, 1 or 3
 * @param postgres whether to run PostgreSQL; without it, each organization's database is a SQLite file
 */
public record ClusterSize(int validators, int brokers, boolean postgres) {
    public ClusterSize {
        if (validators != 1 && validators != 4) {
            throw new IllegalArgumentException(
                    "the number of ledger nodes (validators) must be 1 or 4, not " + validators);
        }
        if (brokers != 1 && brokers != 3) {
            throw new IllegalArgumentException("the number of brokers must be 1 or 3, not " + brokers);
        }
    }
}
