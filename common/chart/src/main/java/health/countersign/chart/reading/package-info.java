/**
 * Turns FHIR resources into the English text that a clinician reads. Start with {@link
 * health.countersign.chart.reading.ResourceReader}. The record page implements the same rules in JavaScript, and one
 * table of examples tests both implementations. The rules are described in docs/chart/reference.md.
 */
package health.countersign.chart.reading;
