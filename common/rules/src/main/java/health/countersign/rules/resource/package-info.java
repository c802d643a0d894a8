/**
 * Extracts the information that Countersign needs from a FHIR resource: its section, its key fields, the care that a
 * claim must prove, and the terms of a Consent.
 */
package health.countersign.rules.resource;
