package health.countersign.validator.lane;

import health.countersign.domain.ChangeId;
import java.util.ArrayList;
import java.util.List;

/**
 * A persistent multimap from string keys to change ids. The first {@link #MAX_LISTED} ids of a key are stored together
 * as one list, which must fit into one Kafka changelog record. Each further id is stored as a separate entry.
 */
final class ChangeIdMultimap {
    /**
     * The maximum number of change ids that are stored as one list under a key. A full list takes 670 KB, which is well
     * below the 1.4 MB limit for a Kafka record.
     */
    static final int MAX_LISTED = 10_000;

    private static final String OVERFLOW = "more|";
    private static final String COUNT = "count|";

    private final LaneStateKeyValueStore table;

    /** The number of separately stored ids for each key that has any. Almost always empty. */
    private final WriteThroughTableCache overflowCounts;

    ChangeIdMultimap(LaneStateKeyValueStore table) {
        this.table = table;
        this.overflowCounts = new WriteThroughTableCache(table, COUNT);
    }

    /**
     * Returns the change ids under this key in insertion order. The order is unspecified once the key has had more than
     * {@link #MAX_LISTED} ids.
     */
    List<ChangeId> of(String key) {
        List<ChangeId> ids = new ArrayList<>();
        listed(key).forEach(hex -> ids.add(new ChangeId(hex)));
        if (overflowCount(key) > 0) {
            table.scan(OVERFLOW + key + "|", (entry, hex) -> ids.add(new ChangeId((String) hex)));
        }
        return ids;
    }

    void add(String key, ChangeId id) {
        List<String> listed = listed(key);
        if (listed.contains(id.hex()) || isInOverflow(key, id)) {
            return;
        }
        if (listed.size() < MAX_LISTED) {
            listed.add(id.hex());
            table.put(key, listed);
        } else {
            table.put(OVERFLOW + key + "|" + id, id.hex());
            setOverflowCount(key, overflowCount(key) + 1);
        }
    }

    void remove(String key, ChangeId id) {
        List<String> listed = listed(key);
        if (listed.remove(id.hex())) {
            if (listed.isEmpty()) {
                table.remove(key);
            } else {
                table.put(key, listed);
            }
        } else if (isInOverflow(key, id)) {
            table.remove(OVERFLOW + key + "|" + id);
            setOverflowCount(key, overflowCount(key) - 1);
        }
    }

    /** Removes the key and all changes under it. */
    void remove(String key) {
        if (overflowCount(key) > 0) {
            of(key).forEach(id -> remove(key, id));
        } else if (table.get(key).isPresent()) {
            table.remove(key);
        }
    }

    private List<String> listed(String key) {
        List<String> listed = new ArrayList<>();
        table.get(key).ifPresent(tree -> ((List<?>) tree).forEach(hex -> listed.add((String) hex)));
        return listed;
    }

    private boolean isInOverflow(String key, ChangeId id) {
        return overflowCount(key) > 0 && table.get(OVERFLOW + key + "|" + id).isPresent();
    }

    /**
     * Returns how many change ids overflowed the list that is stored under this key. Those ids are stored in separate
     * table entries, and scanning for them is expensive. The count is almost always zero, so reading it first usually
     * avoids the scan.
     */
    private long overflowCount(String key) {
        return overflowCounts
                .get(key)
                .map(count -> ((Number) count).longValue())
                .orElse(0L);
    }

    private void setOverflowCount(String key, long overflow) {
        if (overflow == 0) {
            overflowCounts.remove(key);
        } else {
            overflowCounts.put(key, overflow);
        }
    }
}
