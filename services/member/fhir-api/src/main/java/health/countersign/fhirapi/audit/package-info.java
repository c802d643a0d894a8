/** The audit log as FHIR AuditEvent resources. */
package health.countersign.fhirapi.audit;
