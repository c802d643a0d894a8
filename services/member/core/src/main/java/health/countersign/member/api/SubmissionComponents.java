package health.countersign.member.api;

import health.countersign.member.citation.ClaimCitationCollector;
import health.countersign.member.submit.Submitter;

/**
 * The two components that process a submitted change. {@code citations} adds proofs of the billed care to claims.
 * {@code submitter} signs the change and proposes it.
 */
public record SubmissionComponents(ClaimCitationCollector citations, Submitter submitter) {}
