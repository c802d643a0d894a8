package health.countersign.domain;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that never holds more than so many entries. For one thread at a time. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

    private final int most;

    private BoundedMap(int most, boolean byUse) {
        super(16, 0.75f, byUse);
        this.most = most;
    }

    /** When it is full, it forgets what was used longest ago. */
    public static <K, V> Map<K, V> lru(int most) {
        return new BoundedMap<>(most, true);
    }

    /** When it is full, it forgets what was added first. */
    public static <K, V> Map<K, V> fifo(int most) {
        return new BoundedMap<>(most, false);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > most;
    }
}
