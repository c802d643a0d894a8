/** Implements FHIR Groups, which are an organization's own lists of patients for bulk exports. */
package health.countersign.fhirapi.group;
