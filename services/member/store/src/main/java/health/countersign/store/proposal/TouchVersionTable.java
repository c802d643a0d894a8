package health.countersign.store.proposal;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.store.engine.SqlSession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the versions of the items that changes modify, such as entries. Each item is identified by its {@link
 * TouchKey}. The table stores the item's latest committed change and its pending proposals.
 */
public record TouchVersionTable(SqlSession session) {
    private record Pending(TouchKey key, ChangeId change, String base) {}

    /** Returns the latest committed change that modified the item, such as an entry, that this key identifies. */
    public Optional<ChangeId> current(CardId card, TouchKey key) {
        return session.one(
                "SELECT change_id FROM current_touches WHERE card = ? AND touch = ?",
                row -> new ChangeId(row.getString(1)),
                card.value(),
                key.hex());
    }

    /** Works like {@link #current(CardId, TouchKey)} for many distinct keys. Keys without a version are omitted. */
    public Map<TouchKey, ChangeId> current(CardId card, List<TouchKey> keys) {
        return session
                .listIn(
                        "SELECT touch, change_id FROM current_touches WHERE card = ? AND touch IN (%s)",
                        row -> Map.entry(new TouchKey(row.getString(1)), new ChangeId(row.getString(2))),
                        hex(keys),
                        card.value())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns whether any committed change has modified the item, such as an entry, that this key identifies. */
    public boolean exists(CardId card, TouchKey key) {
        return session.existsCached(
                "SELECT 1 FROM current_touches WHERE card = ? AND touch = ?", card.value(), key.hex());
    }

    /**
     * Returns the id of the latest committed or pending change that modifies the item with this key. A new change to
     * the item should use that id as its base version.
     *
     * <p>Each pending proposal builds on an earlier change, so the proposals form a chain that starts at the committed
     * version. The result is the end of that chain. If several proposals build on the same change, this method follows
     * the one that arrived first.
     */
    public Optional<ChangeId> latest(CardId card, TouchKey key) {
        return latest(card, key, any -> true);
    }

    /** Works like {@link #latest(CardId, TouchKey)}, but considers only the pending proposals that match the filter. */
    public Optional<ChangeId> latest(CardId card, TouchKey key, Predicate<ChangeId> filter) {
        return Optional.ofNullable(latest(card, List.of(key), filter).get(key));
    }

    /** Works like {@link #latest(CardId, TouchKey)} for many distinct keys. Keys without a version are omitted. */
    public Map<TouchKey, ChangeId> latest(CardId card, List<TouchKey> keys) {
        return latest(card, keys, any -> true);
    }

    private Map<TouchKey, ChangeId> latest(CardId card, List<TouchKey> keys, Predicate<ChangeId> filter) {
        Map<TouchKey, ChangeId> latest = new HashMap<>(current(card, keys));
        Map<TouchKey, List<Pending>> pending = session
                .listIn(
                        "SELECT touch, change_id, base FROM pending_touches WHERE card = ? AND touch IN (%s)"
                                + " ORDER BY ord",
                        row -> new Pending(
                                new TouchKey(row.getString(1)), new ChangeId(row.getString(2)), row.getString(3)),
                        hex(keys),
                        card.value())
                .stream()
                .filter(each -> filter.test(each.change()))
                .collect(Collectors.groupingBy(Pending::key));
        pending.forEach((key, proposals) -> {
            for (Optional<ChangeId> next = successor(Optional.ofNullable(latest.get(key)), proposals);
                    next.isPresent();
                    next = successor(next, proposals)) {
                latest.put(key, next.get());
            }
        });
        return latest;
    }

    private static List<String> hex(List<TouchKey> keys) {
        return keys.stream().map(TouchKey::hex).toList();
    }

    /** Returns the undecided changes to a section of a card. */
    public List<ChangeId> pending(CardId card, Section section) {
        return session.list(
                "SELECT change_id FROM proposals WHERE ord IN (SELECT ord FROM pending_touches WHERE card = ?)"
                        + " AND section = ?",
                row -> new ChangeId(row.getString(1)),
                card.value(),
                section.wire());
    }

    /** Returns whether the given change is undecided and modifies the item with this key. */
    public boolean isPending(CardId card, TouchKey key, ChangeId change) {
        return session.exists(
                "SELECT 1 FROM pending_touches WHERE card = ? AND touch = ? AND change_id = ?",
                card.value(),
                key.hex(),
                change.hex());
    }

    /** Records the touches of a change that has no pending ones. */
    void addPending(Proposal proposal, long ord) {
        String card = proposal.header().card().value();
        String change = proposal.id().hex();
        session.insertAll(
                "INSERT INTO pending_touches (card, touch, change_id, base, ord) VALUES (?, ?, ?, ?, ?)",
                proposal.header().touches().stream()
                        .map(touch -> new Object[] {
                            card,
                            touch.key().hex(),
                            change,
                            touch.base().map(ChangeId::hex).orElse(null),
                            ord
                        })
                        .toList());
    }

    public void removePending(ChangeId change) {
        session.queueUpdate(
                "DELETE FROM pending_touches WHERE change_id = ? AND card ="
                        + " (SELECT card FROM proposals WHERE change_id = ?)",
                change.hex(),
                change.hex());
    }

    /** Records a committed change as the current version of each item, such as an entry, that it modifies. */
    public void commit(Proposal proposal) {
        String card = proposal.header().card().value();
        String change = proposal.id().hex();
        List<Object[]> created = new ArrayList<>();
        List<Object[]> updated = new ArrayList<>();
        for (Touch touch : proposal.header().touches()) {
            (touch.base().isEmpty() ? created : updated)
                    .add(new Object[] {card, touch.key().hex(), change});
        }
        String insert = "INSERT INTO current_touches (card, touch, change_id) VALUES (?, ?, ?)";
        String orReplace = " ON CONFLICT (card, touch) DO UPDATE SET change_id = excluded.change_id";
        // A change is valid only if each item without a base has no row here.
        session.insertNew(insert, orReplace, created);
        session.insertAll(insert + orReplace, updated);
        session.queueUpdate("DELETE FROM pending_touches WHERE card = ? AND change_id = ?", card, change);
    }

    private static Optional<ChangeId> successor(Optional<ChangeId> version, List<Pending> pending) {
        String base = version.map(ChangeId::hex).orElse(null);
        return pending.stream()
                .filter(each -> Objects.equals(each.base(), base))
                .findFirst()
                .map(Pending::change);
    }
}
