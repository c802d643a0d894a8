package health.countersign.store.proposal;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks which changes have modified each touch key. For each key, it stores the latest committed change, and the
 * undecided proposals that would modify the key next.
 */
public record TouchVersionTable(SqlSession session) {
    private record Pending(ChangeId change, String base) {}

    /** Returns the latest committed change that modified the touch key. */
    public Optional<ChangeId> current(CardId card, TouchKey key) {
        return session.one(
                "SELECT change_id FROM current_touches WHERE card = ? AND touch = ?",
                row -> new ChangeId(row.getString(1)),
                card.value(),
                key.hex());
    }

    /** Returns whether any committed change has modified the touch key. */
    public boolean exists(CardId card, TouchKey key) {
        return session.existsCached(
                "SELECT 1 FROM current_touches WHERE card = ? AND touch = ?", card.value(), key.hex());
    }

    /**
     * Returns the id of the change that a new change to this touch key should build on. The search starts at the key's
     * committed version and follows the undecided proposals that build on one another. The last one is returned. If two
     * proposals build on the same version, the earlier one is followed.
     */
    public Optional<ChangeId> latest(CardId card, TouchKey key) {
        return latest(card, key, any -> true);
    }

    /**
     * Returns the version of a touch key that a new change should build on. Undecided proposals are considered only if
     * they match the predicate.
     */
    public Optional<ChangeId> latest(CardId card, TouchKey key, Predicate<ChangeId> filter) {
        Optional<ChangeId> latest = current(card, key);
        List<Pending> pending = session
                .list(
                        "SELECT change_id, base FROM pending_touches WHERE card = ? AND touch = ? ORDER BY ord",
                        row -> new Pending(new ChangeId(row.getString(1)), row.getString(2)),
                        card.value(),
                        key.hex())
                .stream()
                .filter(each -> filter.test(each.change()))
                .toList();
        for (Optional<ChangeId> next = successor(latest, pending);
                next.isPresent();
                next = successor(latest, pending)) {
            latest = next;
        }
        return latest;
    }

    /** Returns whether the given change is undecided and touches the key. */
    public boolean isPending(CardId card, TouchKey key, ChangeId change) {
        return session.exists(
                "SELECT 1 FROM pending_touches WHERE card = ? AND touch = ? AND change_id = ?",
                card.value(),
                key.hex(),
                change.hex());
    }

    void addPending(Proposal proposal, long ord) {
        Header header = proposal.header();
        for (Touch touch : header.touches()) {
            session.update(
                    "INSERT INTO pending_touches (card, touch, change_id, base, ord) VALUES (?, ?, ?, ?, ?)"
                            + " ON CONFLICT DO NOTHING",
                    header.card().value(),
                    touch.key().hex(),
                    proposal.id().hex(),
                    touch.base().map(ChangeId::hex).orElse(null),
                    ord);
        }
    }

    public void removePending(ChangeId change) {
        session.update(
                "DELETE FROM pending_touches WHERE change_id = ? AND card ="
                        + " (SELECT card FROM proposals WHERE change_id = ?)",
                change.hex(),
                change.hex());
    }

    /** Records a committed change as the current version of each touch key that it modifies. */
    public void commit(Proposal proposal) {
        Header header = proposal.header();
        for (Touch touch : header.touches()) {
            session.update(
                    "INSERT INTO current_touches (card, touch, change_id) VALUES (?, ?, ?)"
                            + " ON CONFLICT (card, touch) DO UPDATE SET change_id = excluded.change_id",
                    header.card().value(),
                    touch.key().hex(),
                    proposal.id().hex());
            session.update(
                    "DELETE FROM pending_touches WHERE card = ? AND touch = ? AND change_id = ?",
                    header.card().value(),
                    touch.key().hex(),
                    proposal.id().hex());
        }
    }

    private static Optional<ChangeId> successor(Optional<ChangeId> version, List<Pending> pending) {
        String base = version.map(ChangeId::hex).orElse(null);
        return pending.stream()
                .filter(each -> Objects.equals(each.base(), base))
                .findFirst()
                .map(Pending::change);
    }
}
