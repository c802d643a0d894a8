/**
 * Spreads a confidentiality label from an entry to the other resources that reveal the same fact, such as its original
 * message or the Medication of a prescription. Both the REST API and the FHIR API use it before they sign a change.
 */
package health.countersign.member.label;
