/**
 * The service of a billing office, which owns claims, invoices and payments. It adds review rules that prevent a
 * treatment from being billed or paid twice. It does not depend on other services; they communicate only through Kafka.
 */
package health.countersign.billing;
