package health.countersign.embedded.broker;

/**
 * Selects the kind of failure that an acknowledged Kafka record must survive. The embedded broker has no replicas, so
 * durability depends on how often the broker syncs to disk.
 */
public enum BrokerDurability {
    /**
     * Records survive any crash of the broker process, including {@code kill -9}, because the operating system holds
     * the data. Segments are synced to disk once per second, so a power failure or kernel crash may lose about the last
     * second.
     */
    PROCESS_CRASH,
    /**
     * Records survive a power failure as well as a process crash. Every record batch is synced to disk before it is
     * acknowledged, which costs one fsync per partition and batch.
     */
    POWER_LOSS
}
