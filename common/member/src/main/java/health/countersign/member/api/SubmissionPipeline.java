package health.countersign.member.api;

import health.countersign.member.citation.ClaimCitations;
import health.countersign.member.submit.Submitter;

/** The components that a submission passes through: claims get their citations, and then the change is proposed. */
public record SubmissionPipeline(ClaimCitations citations, Submitter submitter) {}
