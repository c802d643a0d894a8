/** Finds the payers of claims, limits their writers, and lists the receivables across patients. */
package health.countersign.member.claim;
