/** Writes the FHIR updates of an HL7 v2 message or a CDA document to the patient's card. It reads neither format. */
package health.countersign.gateway.write;
