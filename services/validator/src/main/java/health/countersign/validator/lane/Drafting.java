package health.countersign.validator.lane;

import health.countersign.domain.Amendment;
import health.countersign.domain.Answer.Refusal;
import health.countersign.domain.Batch;
import health.countersign.domain.BatchCondition;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardNumber;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.Form;
import health.countersign.domain.Header;
import health.countersign.domain.LaneOverlay;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Rejection;
import health.countersign.ledger.LaneTransactions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the next batch of what waits: the first endorsed first, but nothing before what it needs. */
final class Drafting {
    /** No number takes more, nor does the name of their list. */
    private static final int NUMBER_BYTES = 96;

    private final LaneBook.Parts parts;
    private final Epoch epoch;
    private final LaneTransactions transactions;
    private final String laneId;

    Drafting(LaneBook.Parts parts, String laneId) {
        this.parts = parts;
        this.epoch = parts.rules().epoch();
        this.transactions = parts.rules().transactions();
        this.laneId = laneId;
    }

    /** Drafts the epoch that is asked for, else a batch if anything can go into one; the lane must be idle. */
    Optional<InFlight> draft(int maxChanges, Reaction reaction) {
        return parts.asked().map(this::epoch).or(() -> changes(maxChanges, reaction));
    }

    private InFlight epoch(Amendment amendment) {
        int attempt = parts.flight().attempts(parts.ledger().seq() + 1) + 1;
        Batch batch = Batch.epoch(epoch.document().version(), parts.ledger(), attempt, amendment);
        return new InFlight(transactions.draft(laneId, batch), List.of());
    }

    private Optional<InFlight> changes(int maxChanges, Reaction reaction) {
        Map<String, Refusal> late = parts.late().next();
        Load load = new Load(maxChanges, List.copyOf(late.values()));
        for (ChangeId id : parts.waiting().queue()) {
            if (load.full) {
                break;
            }
            parts.changes().open(id).ifPresent(change -> load.consider(change));
        }
        load.impossible.forEach((id, condition) ->
                parts.conclusions().reject(id, new Rejection.Unsealable(condition, List.of()), reaction));
        return load.changes.isEmpty()
                ? Optional.empty()
                : Optional.of(new InFlight(transactions.draft(laneId, load.batch()), List.copyOf(late.keySet())));
    }

    /** What waits for something that no open change brings, and for what. */
    Map<ChangeId, String> stuck() {
        Map<ChangeId, String> stuck = new LinkedHashMap<>();
        for (ChangeId id : parts.waiting().queue()) {
            parts.changes().open(id).flatMap(this::lacking).ifPresent(lacking -> stuck.put(id, lacking));
        }
        return stuck;
    }

    private Optional<String> lacking(OpenChange change) {
        boolean unmet = change.header().needs().stream()
                .anyMatch(need -> !parts.ledger().committed(need));
        if (unmet) {
            return parts.conclusions()
                    .unheardOf(change)
                    .map(need -> "change " + need + ", which is neither committed nor proposed");
        }
        return parts.check()
                .continuityViolation(change.inBatch(), parts.ledger())
                .map(condition -> "a different state of its card on the ledger: " + condition.wire());
    }

    /** A batch while it is being filled. */
    private final class Load {
        private final CommittedLane ledger = parts.ledger();
        private final LaneOverlay overlay = new LaneOverlay(ledger);
        private final List<EndorsedChange> changes = new ArrayList<>();
        private final List<CardNumber> numbers = new ArrayList<>();
        private final boolean numbered = epoch.allows(Form.NUMBERS);
        private final Map<ChangeId, List<OpenChange>> missing = new HashMap<>();
        private final Map<ChangeId, BatchCondition> impossible = new HashMap<>();
        private final int maxChanges;
        private final List<Refusal> late;
        private int bytes;
        private boolean full;

        Load(int maxChanges, List<Refusal> late) {
            this.maxChanges = maxChanges;
            this.late = late;
            this.bytes = CanonicalJson.bytes(batch().tree()).length + (numbered ? NUMBER_BYTES : 0);
        }

        Batch batch() {
            long seq = ledger.seq() + 1;
            return new Batch(
                    epoch.document().version(),
                    ledger.lane(),
                    seq,
                    ledger.head(),
                    parts.flight().attempts(seq) + 1,
                    changes,
                    late,
                    numbers,
                    Optional.empty());
        }

        /** Takes a change, and then those that waited for it, as long as there is room. */
        void consider(OpenChange first) {
            Deque<OpenChange> ready = new ArrayDeque<>(List.of(first));
            while (!ready.isEmpty() && !full) {
                OpenChange change = ready.remove();
                Optional<ChangeId> need = change.header().needs().stream()
                        .filter(each -> !overlay.committed(each))
                        .findFirst();
                if (need.isPresent()) {
                    missing.computeIfAbsent(need.get(), id -> new ArrayList<>()).add(change);
                } else if (mayFollow(change) && take(change)) {
                    ready.addAll(missing.getOrDefault(change.id(), List.of()));
                }
            }
        }

        private boolean mayFollow(OpenChange change) {
            if (parked(change)) {
                return false;
            }
            EndorsedChange endorsed = change.inBatch();
            Optional<BatchCondition> violation = parts.check().continuityViolation(endorsed, overlay);
            if (violation.equals(Optional.of(BatchCondition.PARTIES))
                    && parts.check().continuityViolation(endorsed, ledger).equals(violation)) {
                impossible.put(change.id(), BatchCondition.PARTIES);
            }
            return violation.isEmpty();
        }

        /**
         * Whether another one, whose quorum was complete before, stands on one of its bases. One that needs this change
         * cannot come first: if both waited, the card would stand still.
         */
        private boolean parked(OpenChange change) {
            Header header = change.header();
            return header.touches().stream()
                    .flatMap(touch -> parts.waiting().claimants(header.card(), touch).stream())
                    .filter(id -> !id.equals(change.id()))
                    .flatMap(id -> parts.changes().open(id).stream())
                    .anyMatch(other -> other.before(change) && !needs(other, change.id()));
        }

        /** Whether a change needs another one, or something that does. */
        private boolean needs(OpenChange change, ChangeId wanted) {
            Set<ChangeId> seen = new HashSet<>();
            Deque<OpenChange> left = new ArrayDeque<>(List.of(change));
            while (!left.isEmpty()) {
                for (ChangeId need : left.remove().header().needs()) {
                    if (need.equals(wanted)) {
                        return true;
                    }
                    if (seen.add(need)) {
                        parts.changes().open(need).ifPresent(left::add);
                    }
                }
            }
            return false;
        }

        private boolean take(OpenChange change) {
            EndorsedChange whole = change.inBatch();
            int size = size(whole);
            if (changes.isEmpty() && bytes + size > Batch.MAX_BYTES) {
                whole = change.inBatch(minimal(change));
                size = size(whole);
                if (bytes + size > Batch.MAX_BYTES) {
                    impossible.put(change.id(), BatchCondition.LIMITS);
                    return false;
                }
            }
            if (changes.size() == maxChanges || bytes + size > Batch.MAX_BYTES) {
                full = true;
                return false;
            }
            bytes += size;
            changes.add(whole);
            if (numbered) {
                numbers.add(overlay.next(change.header().card()));
            }
            overlay.apply(change.proposal());
            return true;
        }

        private Set<OrganizationId> minimal(OpenChange change) {
            Header header = change.header();
            Set<OrganizationId> approving = change.inBatch().approvals().stream()
                    .map(approval -> approval.organization())
                    .collect(Collectors.toSet());
            return epoch.resolve(header.section(), header.parties(), header.author())
                    .choose(approving)
                    .orElse(approving);
        }

        /** With the comma that follows it, and its number. */
        private int size(EndorsedChange change) {
            return CanonicalJson.bytes(change.tree()).length + 1 + (numbered ? NUMBER_BYTES : 0);
        }
    }
}
