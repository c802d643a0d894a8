package health.countersign.validator.lane;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Touch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Indexes pending changes by what they are waiting for. Changes with enough approvals are in a queue for the next
 * batch. Changes that still need approvals are ordered by deadline. In addition, every change is indexed by its
 * dependencies and by the items that it modifies (its touches). The index of touches is used to find competing changes.
 */
final class PendingChangeIndex {
    private static final String QUEUE = "queue|";
    private static final String DUE = "due|";

    private static final String NEEDED = "needed|";

    private final LaneStateKeyValueStore table;
    private final ChangeIdMultimap lists;
    private final PendingTouchIndex touches;
    private final NavigableMap<Long, ChangeId> queue = new TreeMap<>();
    private final NavigableMap<Long, Set<ChangeId>> due = new TreeMap<>();

    PendingChangeIndex(LaneStateKeyValueStore table) {
        this.table = table;
        this.lists = new ChangeIdMultimap(table);
        this.touches = new PendingTouchIndex(table, lists);
        table.scan(QUEUE, (key, id) -> queue.put(number(key, QUEUE), new ChangeId((String) id)));
        table.scan(DUE, (key, id) -> dueAt(number(key, DUE)).add(new ChangeId((String) id)));
    }

    /**
     * Indexes a new proposal by its deadline, its touches and its dependencies.
     *
     * @param unmet the dependencies that are not yet committed
     */
    void add(PendingChange change, Collection<ChangeId> unmet) {
        Header header = change.header();
        long millis = header.deadline().toEpochMilli();
        if (change.endorsed().isEmpty() && dueAt(millis).add(change.id())) {
            table.put(dueKey(millis, change.id()), change.id().hex());
        }
        touches.add(change);
        unmet.forEach(need -> lists.add(NEEDED + need, change.id()));
    }

    /**
     * Returns the first free position in the queue of approved changes, starting at {@code order}. Two changes can ask
     * for the same position, because positions are derived from Kafka offsets, and offsets can repeat after a log
     * truncation.
     */
    long freePosition(long order) {
        long free = order;
        while (queue.containsKey(free)) {
            free++;
        }
        return free;
    }

    /** Queues a change for a batch once it has enough approvals, and stops tracking its deadline. */
    void endorsed(PendingChange change) {
        removeDue(change);
        long order = change.endorsed().orElseThrow();
        if (!change.id().equals(queue.put(order, change.id()))) {
            table.put(QUEUE + padded(order), change.id().hex());
        }
    }

    /**
     * Returns whether the change can take its position in the queue of approved changes. Returns false if another
     * change already occupies that position.
     */
    boolean isFreeFor(PendingChange change) {
        return queue.getOrDefault(change.endorsed().orElseThrow(), change.id()).equals(change.id());
    }

    /** Removes all changes except the given ones from the queue of approved changes and from the deadline index. */
    void retainOnly(Map<ChangeId, PendingChange> open) {
        Map.copyOf(queue).forEach((order, id) -> {
            if (!open.containsKey(id) || !open.get(id).endorsed().equals(OptionalLong.of(order))) {
                queue.remove(order);
                table.remove(QUEUE + padded(order));
            }
        });
        Map.copyOf(due)
                .forEach((millis, ids) -> List.copyOf(ids).stream()
                        .filter(id -> !open.containsKey(id))
                        .forEach(id -> removeDue(millis, id)));
    }

    /** Records that a change is committed, so that its dependents no longer wait for it. */
    void releaseDependents(ChangeId id) {
        lists.remove(NEEDED + id);
    }

    /**
     * Removes a committed, rejected or expired change from the indexes. The list of changes that depend on this change
     * is kept.
     */
    void remove(PendingChange change) {
        Header header = change.header();
        removeDue(change);
        change.endorsed().ifPresent(order -> {
            queue.remove(order);
            table.remove(QUEUE + padded(order));
        });
        touches.remove(change);
        header.dependencies().forEach(need -> lists.remove(NEEDED + need, change.id()));
    }

    /** Returns every change that is not yet committed, rejected or expired. */
    List<ChangeId> open() {
        List<ChangeId> ids = new ArrayList<>(queue.values());
        due.values().forEach(ids::addAll);
        return ids;
    }

    /** Returns the endorsed changes in the order in which their quorums were completed. */
    List<ChangeId> queue() {
        return List.copyOf(queue.values());
    }

    int endorsed() {
        return queue.size();
    }

    /** Returns the proposals whose deadline is before the given time and that do not have enough approvals yet. */
    List<ChangeId> dueBefore(Instant now) {
        List<ChangeId> ids = new ArrayList<>();
        due.headMap(now.toEpochMilli(), false).values().forEach(ids::addAll);
        return ids;
    }

    Optional<Instant> nextDeadline() {
        return due.isEmpty() ? Optional.empty() : Optional.of(Instant.ofEpochMilli(due.firstKey()));
    }

    /**
     * Returns the pending changes that contain the given touch. All of these changes modify the same version of the
     * same item on the card.
     */
    List<ChangeId> claimants(CardId card, Touch touch) {
        return touches.find(card, touch);
    }

    /** Returns the pending changes that depend on the given one. */
    List<ChangeId> dependents(ChangeId id) {
        return lists.of(NEEDED + id);
    }

    private void removeDue(PendingChange change) {
        removeDue(change.header().deadline().toEpochMilli(), change.id());
    }

    private void removeDue(long millis, ChangeId id) {
        Set<ChangeId> at = due.get(millis);
        if (at != null && at.remove(id)) {
            if (at.isEmpty()) {
                due.remove(millis);
            }
            table.remove(dueKey(millis, id));
        }
    }

    private Set<ChangeId> dueAt(long millis) {
        return due.computeIfAbsent(millis, key -> new TreeSet<>());
    }

    private static String dueKey(long millis, ChangeId id) {
        return DUE + padded(millis) + "|" + id;
    }

    private static String padded(long number) {
        return HexFormat.of().toHexDigits(number);
    }

    private static long number(String key, String prefix) {
        return Long.parseUnsignedLong(key.substring(prefix.length(), prefix.length() + 16), 16);
    }
}
