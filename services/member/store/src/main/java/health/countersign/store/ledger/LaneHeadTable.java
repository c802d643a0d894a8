package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.CardSequenceNumber;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeOrigin;
import health.countersign.domain.LaneState;
import health.countersign.domain.Parties;
import health.countersign.domain.TouchKey;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.Optional;

/** Stores the last applied transaction of each lane. */
public record LaneHeadTable(SqlSession session) {

    /** The last applied transaction of a lane. */
    public record Head(String transaction, long seq, long height) {}

    public Optional<Head> head(int lane) {
        return session.oneRepeated(
                "SELECT head, seq, height FROM lanes WHERE lane = ?",
                row -> new Head(row.getString(1), row.getLong(2), row.getLong(3)),
                lane);
    }

    /**
     * Updates the last applied transaction of a lane from {@code from} to {@code to}. Returns false and changes nothing
     * if the stored value is no longer {@code from}.
     */
    public boolean advance(int lane, Head from, Head to) {
        int moved = session.update(
                "UPDATE lanes SET head = ?, seq = ?, height = ? WHERE lane = ? AND head = ?",
                to.transaction(),
                to.seq(),
                to.height(),
                lane,
                from.transaction());
        return moved == 1;
    }

    public void begin(int lane, Head genesis) {
        session.update(
                "INSERT INTO lanes (lane, head, seq, height) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                lane,
                genesis.transaction(),
                genesis.seq(),
                genesis.height());
    }

    /**
     * Returns the state of a lane after the transactions that this organization has applied so far. The result becomes
     * invalid when the session moves to another database snapshot.
     */
    public LaneState state(int lane) {
        return new AppliedLaneState(session, lane, head(lane).orElseThrow());
    }

    private record AppliedLaneState(SqlSession session, int lane, Head applied) implements LaneState {
        @Override
        public String head() {
            return applied.transaction();
        }

        @Override
        public long seq() {
            return applied.seq();
        }

        @Override
        public long version() {
            return new EpochTable(session).version(lane);
        }

        @Override
        public CardSequenceNumber next(CardId card) {
            return new CommittedChangeTable(session).nextSequenceNumber(card, applied.seq());
        }

        @Override
        public boolean committed(ChangeId change) {
            return new CommittedChangeTable(session).isCommitted(change);
        }

        @Override
        public Optional<ChangeOrigin> origin(ChangeId change) {
            return new CommittedChangeTable(session)
                    .find(change)
                    .map(committed -> ChangeOrigin.of(committed.evidence().header()));
        }

        @Override
        public Optional<ChangeId> current(CardId card, TouchKey key) {
            return new TouchVersionTable(session).current(card, key);
        }

        @Override
        public Optional<Parties> parties(CardId card) {
            return new CardTable(session).parties(card);
        }
    }
}
