/**
 * Seals batches: verifies each unsigned ledger transaction against the organization's own copy of the lane, and signs
 * it.
 */
package health.countersign.member.seal;
