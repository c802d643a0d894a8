package health.countersign.clinical.warning.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds items by key. It keeps only the first items of each key, so that the time of a check stays linear. */
final class KeyIndex<V> {
    static final int MAX_ITEMS_PER_KEY = 64;

    private final Map<String, List<V>> items = new HashMap<>();

    /** Adds an item. Callers add the most important items first. */
    void add(Collection<String> keys, V item) {
        for (String key : Set.copyOf(keys)) {
            List<V> list = items.computeIfAbsent(key, any -> new ArrayList<>());
            if (list.size() < MAX_ITEMS_PER_KEY) {
                list.add(item);
            }
        }
    }

    Stream<V> find(String key) {
        return items.getOrDefault(key, List.of()).stream();
    }
}
