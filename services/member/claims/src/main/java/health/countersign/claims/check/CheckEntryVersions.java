package health.countersign.claims.check;

import health.countersign.domain.CardId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.check.CheckCardEntries;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The committed and the proposed versions of one entry of a check's card.
 *
 * @param position the line whose assignment the entry is, or 0 for the check itself
 */
record CheckEntryVersions(SqlSession session, CardId card, int position) {
    /** The time that the other parties have to review a change. */
    static final Duration DEADLINE = Duration.ofHours(1);

    /**
     * The period in which a repeated request gets the outcome of a failed attempt, instead of starting another attempt.
     */
    static final Duration FAILURE_RETENTION = Duration.ofMinutes(1);

    /** The refusals that a concurrent change causes. Another attempt can succeed. */
    private static final Set<String> CONFLICTS = Stream.of(
                    MandatoryRefusalReason.STALE_BASE,
                    MandatoryRefusalReason.UNKNOWN_BASE,
                    MandatoryRefusalReason.REQUIREMENT_REJECTED)
            .map(reason -> reason.finding().code())
            .collect(Collectors.toUnmodifiableSet());

    Optional<EntryVersion> current() {
        return CheckCardEntries.current(session, card, position);
    }

    /** Returns whether a version is undecided, or is committed but not yet applied to the stored lines. */
    boolean isChanging() {
        return new CheckTaskQueue(session).find(card, position, TaskKind.INDEX).isPresent()
                || new EntryTable(session)
                        .liveVersions(card, CheckCardEntries.id(card, position), true).stream()
                                .anyMatch(EntryTable.LiveVersion::proposed);
    }

    /** Throws a 422 problem if the other side has just refused the latest version. */
    void requireNotRefused(Instant now) {
        List<String> reasons = new EntryTable(session)
                .lastProposal(card, CheckCardEntries.id(card, position)).stream()
                        .flatMap(change -> new ProposalTable(session).find(change).stream())
                        .filter(last -> last.appended()
                                .orElse(now)
                                .plus(FAILURE_RETENTION)
                                .isAfter(now))
                        .flatMap(last -> refusals(session, last).stream())
                        .toList();
        if (!reasons.isEmpty()) {
            throw new ProblemException(
                    422,
                    "check-refused",
                    "Change to the check refused",
                    "The other parties of the check have refused the change: " + String.join(", ", reasons) + ".");
        }
    }

    /** Returns the codes for which a change was refused, except those that a concurrent change causes. */
    static List<String> refusals(SqlSession session, StoredProposal proposal) {
        return new ReviewResponseTable(session)
                .of(proposal.change()).stream()
                        .filter(response -> proposal.isRefused())
                        .flatMap(response -> response.<Stream<ReviewFinding>>fold(
                                approval -> Stream.empty(), refusal -> refusal.reasons().stream()))
                        .map(ReviewFinding::code)
                        .filter(code -> !CONFLICTS.contains(code))
                        .distinct()
                        .toList();
    }

    /**
     * Returns the submission that replaces the committed version.
     *
     * @param opens the parties, if the change creates the card
     */
    Submission replaceWith(Content.Entry entry, String reason, Optional<Parties> opens) {
        return new Submission(
                card,
                opens,
                Section.IDENTITY,
                reason,
                List.of(entry),
                List.of(entry.resource()),
                Set.of(),
                BilledCare.NONE,
                Map.of(entry.name(), current().map(EntryVersion::change)),
                Set.of(),
                DEADLINE,
                Optional.empty());
    }
}
