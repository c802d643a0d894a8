/** FHIR reads and searches, with warnings when a response may be incomplete. Start with {@code FhirReader}. */
package health.countersign.fhirapi.search;
