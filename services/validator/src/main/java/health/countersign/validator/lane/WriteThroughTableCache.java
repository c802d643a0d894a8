package health.countersign.validator.lane;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A write-through cache of the table entries under one prefix, for a small number of frequently read entries. */
final class WriteThroughTableCache {
    private final LaneStateKeyValueStore table;
    private final String prefix;
    private final Map<String, Object> entries = new TreeMap<>();

    WriteThroughTableCache(LaneStateKeyValueStore table, String prefix) {
        this.table = table;
        this.prefix = prefix;
        table.scan(prefix, entries::put);
    }

    void put(String name, Object tree) {
        table.put(prefix + name, tree);
        entries.put(prefix + name, table.get(prefix + name).orElseThrow());
    }

    Optional<Object> get(String name) {
        return Optional.ofNullable(entries.get(prefix + name));
    }

    boolean has(String name) {
        return entries.containsKey(prefix + name);
    }

    /** Returns all cached entries in key order. Each is keyed by its full key in the underlying table. */
    Map<String, Object> all() {
        return entries;
    }

    void remove(String name) {
        removeKey(prefix + name);
    }

    void removeKey(String key) {
        if (entries.remove(key) != null) {
            table.remove(key);
        }
    }

    void clear() {
        List.copyOf(entries.keySet()).forEach(this::removeKey);
    }
}
