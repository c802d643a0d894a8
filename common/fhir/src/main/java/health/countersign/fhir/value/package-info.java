/** Reads values from FHIR resources: fields, references, identifiers, amounts and times. */
package health.countersign.fhir.value;
