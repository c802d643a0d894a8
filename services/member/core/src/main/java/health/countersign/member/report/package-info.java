/**
 * Renders the content of the read model for callers: cards, their proofs, and the status of changes and of the
 * consortium. Each report is limited to the data that the caller may see.
 */
package health.countersign.member.report;
