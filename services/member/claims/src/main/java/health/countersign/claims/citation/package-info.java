/**
 * The endpoints at which a billing office finds a visit, obtains the proof of care for a claim, and asks whether a
 * claim is confidential. The write path obtains citations through the package {@code member.citation}.
 */
package health.countersign.claims.citation;
