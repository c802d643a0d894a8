/**
 * The insurer's service, which is responsible for coverage, adjudication and explanations of benefit. It checks claims
 * against a few disclosed treatment fields, and does not read the medical section. It has no code dependency on the
 * other services. It exchanges events with them through Kafka, and calls their HTTP APIs, for example for attachments.
 */
package health.countersign.insurance;
