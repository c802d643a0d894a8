/** The FHIR R4 endpoints. The resources that clients read, search and write are the entries of cards. */
package health.countersign.fhirapi;
