/**
 * Finds the patients in the bytes of a message, and removes a patient's part. Unlike the parsers that deliver messages,
 * these classes accept invalid and truncated input, because an erasure must reach rejected messages too.
 */
package health.countersign.gateway.subject;
