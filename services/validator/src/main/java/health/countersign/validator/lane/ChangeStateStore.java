package health.countersign.validator.lane;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.EventSerializer;
import health.countersign.domain.Header;
import health.countersign.domain.LaneState;
import health.countersign.domain.Proposal;
import health.countersign.domain.Signature;
import health.countersign.domain.StrictObjectReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Stores the state of each change. There are three states:
 *
 * <ul>
 *   <li>The change is pending.
 *   <li>The change has a final outcome.
 *   <li>Review responses for the change have arrived, but its proposal has not.
 * </ul>
 */
final class ChangeStateStore {
    private static final String PROPOSAL = "proposal|";
    private static final String PROGRESS = "progress|";
    private static final String ENDED = "ended|";
    private static final String OUTCOME = "outcome|";
    private static final String EARLY = "early|";
    private static final int MAX_DECODED = 4_096;

    private final LaneStateKeyValueStore table;
    private final LaneState ledger;
    private final Map<ChangeId, PendingChange> decoded = BoundedMap.lru(MAX_DECODED);

    ChangeStateStore(LaneStateKeyValueStore table, LaneState ledger) {
        this.table = table;
        this.ledger = ledger;
    }

    Optional<PendingChange> open(ChangeId id) {
        PendingChange change = decoded.get(id);
        if (change == null) {
            change = table.get(PROGRESS + id)
                    .map(progress -> read(proposal(id).orElseThrow(), progress))
                    .orElse(null);
            if (change != null) {
                decoded.put(id, change);
            }
        }
        return Optional.ofNullable(change);
    }

    /**
     * Returns the pending changes whose proposals are in the state store. A change whose proposal is missing is left
     * out. The approvals and refusals of such a change are kept until its author resends the proposal.
     */
    List<PendingChange> allOpen() {
        List<ChangeId> ids = new ArrayList<>();
        table.scan(PROGRESS, (key, progress) -> ids.add(new ChangeId(key.substring(PROGRESS.length()))));
        for (ChangeId id : ids) {
            if (table.get(PROPOSAL + id).isEmpty()) {
                table.put(
                        EARLY + id,
                        StrictObjectReader.of(table.get(PROGRESS + id).orElseThrow())
                                .raw("answers"));
                table.remove(PROGRESS + id);
            }
        }
        return ids.stream().flatMap(id -> open(id).stream()).toList();
    }

    /** Returns the proposal of a pending, rejected or expired change. */
    Optional<Proposal> proposal(ChangeId id) {
        return table.get(PROPOSAL + id).map(tree -> {
            StrictObjectReader fields = StrictObjectReader.of(tree);
            Proposal proposal =
                    new Proposal(fields.object("header", Header::of), fields.value("signature", Signature::new));
            if (!proposal.id().equals(id)) {
                throw new IllegalStateException(
                        "the lane's state holds change %s under the id %s".formatted(proposal.id(), id));
            }
            return proposal;
        });
    }

    void add(PendingChange change) {
        Proposal proposal = change.proposal();
        table.put(
                PROPOSAL + change.id(),
                Map.of(
                        "header",
                        proposal.header().tree(),
                        "signature",
                        proposal.signature().base64()));
        save(change);
    }

    void save(PendingChange change) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put(
                "answers",
                change.answers().stream().map(ReceivedReviewResponse::tree).toList());
        tree.put("endorsed", change.endorsed().orElse(-1));
        table.put(PROGRESS + change.id(), tree);
        decoded.put(change.id(), change);
    }

    /**
     * Records the final outcome of a change. Two precautions apply to a rejected or expired change:
     *
     * <ul>
     *   <li>The proposal is kept, in case the change appears on the ledger after all.
     *   <li>The outcome event is written to the state store again, in case the Kafka changelog lost the first write.
     * </ul>
     */
    void end(ChangeId id, FinalOutcome finalOutcome) {
        decoded.remove(id);
        table.remove(PROGRESS + id);
        if (finalOutcome.committed()) {
            table.remove(PROPOSAL + id);
        }
        table.put(ENDED + id, finalOutcome.tree());
        if (!finalOutcome.committed()) {
            table.get(OUTCOME + id).ifPresent(outcome -> table.put(OUTCOME + id, outcome));
        }
    }

    /** Stores the outcome event of a change, so that it can be republished for members that missed it. */
    void saveOutcomeEvent(ChangeId id, Event outcome) {
        table.put(OUTCOME + id, EventSerializer.of(outcome));
    }

    /** Returns the event that reported a change as rejected or expired. */
    Optional<Event> outcome(ChangeId id) {
        return table.get(OUTCOME + id).map(EventSerializer::read);
    }

    /**
     * Returns the final outcome of a change. If the change is on the ledger, the outcome is always "committed".
     * Otherwise the method returns the outcome that was reported in Kafka, if there is one.
     */
    Optional<FinalOutcome> finalOutcome(ChangeId id) {
        Optional<FinalOutcome> received = recordedOutcome(id);
        return received.filter(FinalOutcome::committed).isPresent() || !ledger.committed(id)
                ? received
                : Optional.of(new FinalOutcome(
                        FinalOutcome.Kind.COMMITTED,
                        received.map(FinalOutcome::answered).orElse(Set.of()),
                        false));
    }

    Optional<FinalOutcome> recordedOutcome(ChangeId id) {
        return table.get(ENDED + id).map(FinalOutcome::of);
    }

    /** Returns the review responses that arrived before their proposal. */
    List<ReceivedReviewResponse> early(ChangeId id) {
        return table.get(EARLY + id).map(ChangeStateStore::readAnswers).orElse(List.of());
    }

    void addEarly(ReceivedReviewResponse received) {
        List<ReceivedReviewResponse> all =
                new ArrayList<>(early(received.answer().change()));
        all.add(received);
        table.put(
                EARLY + received.answer().change(),
                all.stream().map(ReceivedReviewResponse::tree).toList());
    }

    List<ReceivedReviewResponse> takeEarly(ChangeId id) {
        List<ReceivedReviewResponse> early = early(id);
        if (!early.isEmpty()) {
            table.remove(EARLY + id);
        }
        return early;
    }

    private static PendingChange read(Proposal proposal, Object progress) {
        StrictObjectReader fields = StrictObjectReader.of(progress);
        long endorsed = fields.integer("endorsed");
        return new PendingChange(
                proposal,
                fields.list("answers", ReceivedReviewResponse::of),
                endorsed < 0 ? OptionalLong.empty() : OptionalLong.of(endorsed));
    }

    private static List<ReceivedReviewResponse> readAnswers(Object tree) {
        return ((List<?>) tree).stream().map(ReceivedReviewResponse::of).toList();
    }
}
