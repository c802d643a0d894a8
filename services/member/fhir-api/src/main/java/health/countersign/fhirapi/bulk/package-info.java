/** Implements the FHIR Bulk Data export (version 2.0.0), which streams its files from the read model. See ADR 63. */
package health.countersign.fhirapi.bulk;
