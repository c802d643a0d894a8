/**
 * Decides whether two FHIR Patient resources describe the same person. {@link
 * health.countersign.fhir.identity.PatientIdentityComparator} is the entry point. The package performs no I/O and reads
 * no clock, so every organization reaches the same decision.
 */
package health.countersign.fhir.identity;
