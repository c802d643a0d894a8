/**
 * Extracts the information that Countersign needs from a FHIR resource. This includes the card section that the
 * resource belongs in, and its patient, encounter, code and time. It also includes the treatments that a Claim must
 * provide proof of, and the access that a Consent grants.
 */
package health.countersign.rules.resource;
