package health.countersign.lab.load;

/**
 * The times at which a change reached each stage, as {@link System#nanoTime} values.
 *
 * @param accepted when the service had written the change to Kafka
 * @param committed when the validator reported the commit, derived from the event's timestamp and this machine's clock
 * @param delivered when the WebSocket delivered the notification
 */
record ChangeTimestamps(long accepted, long committed, long delivered) {}
