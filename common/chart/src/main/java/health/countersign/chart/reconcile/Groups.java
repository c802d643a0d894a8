package health.countersign.chart.reconcile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Groups items by a key. */
final class Groups {
    private Groups() {}

    /** Returns the groups in the order of their first items. */
    static <T> List<List<T>> by(List<T> items, Function<? super T, ?> keyOf) {
        Map<Object, List<T>> groups = new LinkedHashMap<>();
        items.forEach(item -> groups.computeIfAbsent(keyOf.apply(item), key -> new ArrayList<>())
                .add(item));
        return List.copyOf(groups.values());
    }

    /** Returns the first item of each group. */
    static <T> List<T> firstOfEach(List<T> items, Function<? super T, ?> keyOf) {
        return by(items, keyOf).stream().map(group -> group.get(0)).toList();
    }
}
