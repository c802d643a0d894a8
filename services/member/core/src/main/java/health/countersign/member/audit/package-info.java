/**
 * Writes the access audit log. On a patient's behalf, an organization can also ask the others for their log entries
 * about the patient's card. User names are omitted from the entries that organizations exchange.
 */
package health.countersign.member.audit;
