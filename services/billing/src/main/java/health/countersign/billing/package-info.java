/**
 * The service of a billing office, which is responsible for claims, invoices and payments. Its review rules prevent a
 * treatment from being billed or paid twice. It has no code dependency on the other services. It exchanges events with
 * them through Kafka, and calls their HTTP APIs, for example for citations, visits and attachments.
 */
package health.countersign.billing;
