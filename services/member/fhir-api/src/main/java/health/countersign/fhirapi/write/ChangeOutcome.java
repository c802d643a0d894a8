package health.countersign.fhirapi.write;

import health.countersign.domain.ChangeId;
import health.countersign.platform.http.Problem;

/** The outcome of a change, as far as this organization knows. */
public sealed interface ChangeOutcome {
    /** The change is on the ledger and in this organization's read model. */
    record Committed(ChangeId change) implements ChangeOutcome {}

    /**
     * The change will never be committed.
     *
     * @param followers if several changes were submitted as an atomic group, the number of changes after the one that
     *     caused the problem. The count starts at the end, because the service can put changes before the caller's.
     */
    record Failed(Problem problem, int followers) implements ChangeOutcome {}

    /** The change was superseded. Its author resubmitted the same content as a new change with a different id. */
    record Replaced(ChangeId by) implements ChangeOutcome {}

    /** The change is neither committed nor rejected yet. */
    record Undecided(ChangeId change) implements ChangeOutcome {}
}
