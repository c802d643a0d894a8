package health.countersign.member.fhir;

import health.countersign.domain.ChangeId;
import health.countersign.platform.http.Problem;

/** What became of a change, as far as this organization knows. */
sealed interface Fate {
    /** It is on the ledger and in this organization's view. */
    record Committed(ChangeId change) implements Fate {}

    /**
     * It will never be.
     *
     * @param part which change of its group the problem is of, from 0
     */
    record Ended(Problem problem, int part) implements Fate {}

    /** Its author proposes the same again under another id. */
    record Replaced(ChangeId by) implements Fate {}

    /**
     * Others have not all answered.
     *
     * @param answers how many have
     * @param awaited how many have not
     */
    record Undecided(ChangeId change, int answers, int awaited) implements Fate {}
}
