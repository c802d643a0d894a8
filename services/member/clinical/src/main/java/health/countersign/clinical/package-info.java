/**
 * The member service's support for clinicians: drug and other clinical warnings, CDS Hooks, term suggestions and the
 * patient summary. Every program includes it, because a member's roles, not its program, decide what it may read.
 */
package health.countersign.clinical;
