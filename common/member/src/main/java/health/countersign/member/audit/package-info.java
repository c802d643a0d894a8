/**
 * Writes the access audit log, and lets organizations report to each other who read a card, on the patient's behalf.
 * These reports omit user names.
 */
package health.countersign.member.audit;
