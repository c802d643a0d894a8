package health.countersign.claims.citation;

import health.countersign.domain.Citation;
import health.countersign.member.citation.BilledVisitCheck;
import health.countersign.member.submit.WriteGate;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.audit.AuditLogTable;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of a request for one citation.
 *
 * @param auditDescription the description for the audit log; empty if the outcome reveals nothing about the card
 */
record CitationResult(Optional<Citation> citation, Optional<Problem> problem, Optional<String> auditDescription) {
    /**
     * Returns the result for a citation that was issued.
     *
     * @param visit the reference to the billed visit on the card
     */
    static CitationResult issued(Citation citation, Optional<String> visit) {
        String description = "citation " + citation.change().hex()
                + visit.map(named -> AuditLogTable.FOR + named).orElse("");
        return new CitationResult(Optional.of(citation), Optional.empty(), Optional.of(description));
    }

    /**
     * Returns the result for a citation that was refused. It is audited if the entry is missing or outside the billed
     * visit, because those responses also reveal information about the card.
     *
     * @param wanted the requested entry or change
     */
    static CitationResult refused(ProblemException refusal, String wanted) {
        boolean revealing = refusal.problem().status() == 409
                || BilledVisitCheck.isRefusal(refusal)
                || refusal.problem().code().equals(WriteGate.AMENDMENT_MISSING);
        return new CitationResult(
                Optional.empty(),
                Optional.of(refusal.problem()),
                revealing ? Optional.of("no citation of " + wanted) : Optional.empty());
    }

    /** Returns whether the entry may still be committed. */
    boolean isPending() {
        return problem.filter(Problem::retryable).isPresent();
    }

    /** Returns the result that a service gives for a missing entry while it lacks some of the card's changes. */
    CitationResult asUnavailable() {
        Problem behind = Problems.unavailable(
                        "This service has not received the card's latest changes yet. Try again later.")
                .problem();
        return new CitationResult(citation, Optional.of(behind), auditDescription);
    }

    /** Returns this result as an element of the response to a batch. */
    Object tree() {
        return citation.<Object>map(issued -> Map.of("citation", issued.tree())).orElseGet(() -> {
            Problem refusal = problem.orElseThrow();
            return Map.of(
                    "problem",
                    Map.of("status", (long) refusal.status(), "code", refusal.code(), "detail", refusal.detail()));
        });
    }
}
