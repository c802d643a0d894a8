/** Responses for FHIR clients: resources, Bundles and OperationOutcomes. */
package health.countersign.fhirapi.response;
