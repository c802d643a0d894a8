/**
 * Answers eligibility requests from the stored Coverage resources. Any member that reads them can answer, not only an
 * insurer.
 */
package health.countersign.claims.eligibility;
