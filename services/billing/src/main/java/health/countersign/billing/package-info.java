/**
 * The service of a billing office, which is responsible for claims, invoices and payments. Its review rules prevent a
 * treatment from being billed or paid twice. It has no code dependency on the other services and communicates with them
 * only through Kafka.
 */
package health.countersign.billing;
