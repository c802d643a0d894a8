/**
 * Keys and values that the replicas of one program share through a compacted Kafka topic. Every replica reads all of
 * it, and one at a time is the leader. A former leader can no longer write as one.
 */
package health.countersign.platform.table;
