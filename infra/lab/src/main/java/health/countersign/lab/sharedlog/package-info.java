/** Lets the services of a single-process consortium share one Kafka producer, and fetch and decode each record once. */
package health.countersign.lab.sharedlog;
