package health.countersign.domain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A lane state that applies changes in memory, on top of an underlying state that stays unmodified. It is used to
 * validate each change of a batch against the preceding changes, and to replay a whole lane from its first transaction.
 */
public final class MutableLaneState implements LaneState {
    private record CardKey(CardId card, TouchKey key) {}

    /** The number of changes that were applied to one card in memory, and the id of the last one. */
    private record PendingChanges(long count, ChangeId last) {}

    private final LaneState base;
    private final Map<CardId, PendingChanges> added = new HashMap<>();
    private final Map<ChangeId, ChangeOrigin> committed = new HashMap<>();
    private final Map<CardKey, ChangeId> current = new HashMap<>();
    private final Map<CardId, Parties> parties = new HashMap<>();
    private String head;
    private long seq;
    private long version;

    public MutableLaneState(LaneState base) {
        this.base = base;
        this.head = base.head();
        this.seq = base.seq();
        this.version = base.version();
    }

    /** Creates the state of a lane that contains only its genesis transaction. */
    public static MutableLaneState genesis(int lane, String transaction) {
        return new MutableLaneState(new Genesis(lane, transaction));
    }

    /** Records a change as the latest change of every item that it modifies. */
    public void apply(Proposal change) {
        Header header = change.header();
        committed.put(change.id(), ChangeOrigin.of(header));
        added.merge(
                header.card(),
                new PendingChanges(1, change.id()),
                (all, one) -> new PendingChanges(all.count() + 1, one.last()));
        header.touches().forEach(touch -> current.put(new CardKey(header.card(), touch.key()), change.id()));
        header.newParties().ifPresent(next -> parties.put(header.card(), next));
    }

    /** Switches the lane to the given version of the consortium document, starting with the next transaction. */
    public void enter(long next) {
        version = next;
    }

    /** Makes the given transaction the lane's latest, and increments the sequence number. */
    public void advance(String transaction) {
        head = transaction;
        seq++;
    }

    @Override
    public int lane() {
        return base.lane();
    }

    @Override
    public String head() {
        return head;
    }

    @Override
    public long seq() {
        return seq;
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public boolean committed(ChangeId change) {
        return committed.containsKey(change) || base.committed(change);
    }

    @Override
    public Optional<ChangeOrigin> origin(ChangeId change) {
        return Optional.ofNullable(committed.get(change)).or(() -> base.origin(change));
    }

    @Override
    public Optional<ChangeId> current(CardId card, TouchKey key) {
        return Optional.ofNullable(current.get(new CardKey(card, key))).or(() -> base.current(card, key));
    }

    @Override
    public void prefetch(CardId card, List<Touch> touches) {
        base.prefetch(card, touches);
    }

    @Override
    public Optional<Parties> parties(CardId card) {
        return Optional.ofNullable(parties.get(card)).or(() -> base.parties(card));
    }

    @Override
    public CardSequenceNumber next(CardId card) {
        CardSequenceNumber below = base.next(card);
        PendingChanges above = added.get(card);
        return above == null
                ? below
                : new CardSequenceNumber(below.number() + above.count(), Optional.of(above.last()));
    }

    private record Genesis(int lane, String head) implements LaneState {
        @Override
        public long seq() {
            return 0;
        }

        @Override
        public long version() {
            return 1;
        }

        @Override
        public CardSequenceNumber next(CardId card) {
            return CardSequenceNumber.FIRST;
        }

        @Override
        public boolean committed(ChangeId change) {
            return false;
        }

        @Override
        public Optional<ChangeId> current(CardId card, TouchKey key) {
            return Optional.empty();
        }

        @Override
        public Optional<Parties> parties(CardId card) {
            return Optional.empty();
        }
    }
}
