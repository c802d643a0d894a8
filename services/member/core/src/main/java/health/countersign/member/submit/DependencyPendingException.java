package health.countersign.member.submit;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.RestrictionCheckQueue;
import java.time.Instant;
import java.util.Optional;

/** Thrown when a dependency of a change has not appeared in the event log yet. A later retry may succeed. */
final class DependencyPendingException extends RuntimeException {
    private final transient Optional<Problem> problem;

    private final transient Optional<Remedy> remedy;

    /** The work by which this service brings about the missing dependency. Repeating it does no harm. */
    @FunctionalInterface
    interface Remedy {
        /** Starts the work, and returns a change that must be proposed for it, if any. */
        Optional<Submission> start(SqlSession session);
    }

    private DependencyPendingException(String message, Optional<Problem> problem, Optional<Remedy> remedy) {
        super(message, null, false, false);
        this.problem = problem;
        this.remedy = remedy;
    }

    private DependencyPendingException(String message, Optional<Problem> problem) {
        this(message, problem, Optional.empty());
    }

    Optional<Remedy> remedy() {
        return remedy;
    }

    /**
     * Returns the HTTP error to report if the dependency never appears, or empty if the change can proceed without it.
     */
    Optional<Problem> problem() {
        return problem;
    }

    static DependencyPendingException card() {
        String detail = "There is no card with this id.";
        return new DependencyPendingException(
                detail, Optional.of(Problem.of(404, "card-unknown", "Card not found", detail)));
    }

    /** Creates the exception for a card that still has a party that the patient has excluded. */
    static DependencyPendingException removalOfExcludedParty() {
        String detail =
                "An organization that the patient has excluded is being removed from the card. Try again later.";
        return new DependencyPendingException(
                detail, Optional.of(Problems.unavailable(detail).problem()));
    }

    /**
     * Creates the exception for a FHIR reference that does not resolve. The referenced entry may still arrive from
     * Kafka, or it may not exist on any card.
     */
    static DependencyPendingException reference(String pointer) {
        return new DependencyPendingException(
                "the reference at " + pointer + " does not resolve to an entry", Optional.empty());
    }

    /** Creates the exception for a card whose approvers have left the consortium. */
    static DependencyPendingException rescue(CardId card, Instant now) {
        return awaitingParty("The card's other approvers have left the consortium, and a substitute is", session -> {
            new RestrictionCheckQueue(session).schedule(card, now);
            return Optional.empty();
        });
    }

    /** Creates the exception for a claim whose payer has never been a party of the card. */
    static DependencyPendingException payer(OrganizationId payer, Remedy presentCoverage) {
        return awaitingParty("The payer " + payer + " is", presentCoverage);
    }

    private static DependencyPendingException awaitingParty(String subject, Remedy remedy) {
        String detail = subject + " being added to the card. Nothing was stored yet. Try again shortly.";
        return new DependencyPendingException(
                detail, Optional.of(Problems.unavailable(detail).problem()), Optional.of(remedy));
    }
}
