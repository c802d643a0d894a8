package health.countersign.member.submit;

import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import java.util.Optional;

/** Thrown when a dependency of a change has not appeared in the event log yet. A later retry may succeed. */
final class DependencyPendingException extends RuntimeException {
    private final transient Optional<Problem> problem;

    private DependencyPendingException(String message, Optional<Problem> problem) {
        super(message, null, false, false);
        this.problem = problem;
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
}
