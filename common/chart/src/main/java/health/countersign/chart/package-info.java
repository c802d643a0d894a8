/**
 * Turns a patient's FHIR resources into the chart that a clinician reads: the text of each resource, and each clinical
 * fact once with all of its sources. The packages perform no I/O apart from reading their own tables.
 */
package health.countersign.chart;
