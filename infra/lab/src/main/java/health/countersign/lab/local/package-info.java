/**
 * Runs all organizations, the Kafka broker and the ledger in one JVM and one directory. Defines the file locations, the
 * listen addresses, and the startup and shutdown order.
 */
package health.countersign.lab.local;
