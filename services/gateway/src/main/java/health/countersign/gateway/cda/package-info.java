/** Reads CDA documents, maps their header and their C-CDA entries to FHIR, and writes them to the patient's card. */
package health.countersign.gateway.cda;
