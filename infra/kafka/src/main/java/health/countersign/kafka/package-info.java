/**
 * Runs a Kafka cluster of one or three real brokers as local processes. As in a production consortium, every connection
 * uses TLS, and ACLs are based on certificates. The brokers keep running after the starting program exits. A later
 * program can find them through the cluster's directory.
 */
package health.countersign.kafka;
