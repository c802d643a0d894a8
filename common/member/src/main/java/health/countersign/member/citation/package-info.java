/**
 * Obtains the citations that claims need: proofs that the billed clinical entries were committed, usually by other
 * organizations.
 */
package health.countersign.member.citation;
