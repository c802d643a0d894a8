package health.countersign.lab.load;

/**
 * The times at which a change reached each stage, as {@link System#nanoTime} values.
 *
 * @param accepted the time at which the service had written the change to Kafka
 * @param committed the time at which the validator reported the commit. It is derived from the commit event's timestamp
 *     and this machine's clock.
 * @param delivered the time at which the WebSocket delivered the commit notification
 */
record ChangeTimestamps(long accepted, long committed, long delivered) {}
