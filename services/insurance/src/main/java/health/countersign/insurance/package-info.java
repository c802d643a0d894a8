/**
 * The insurer's service, which is responsible for coverage, adjudication and explanations of benefit. It checks claims
 * against a few disclosed treatment fields, and never reads clinical notes. It has no dependency on the other services,
 * and communicates with them only through Kafka.
 */
package health.countersign.insurance;
