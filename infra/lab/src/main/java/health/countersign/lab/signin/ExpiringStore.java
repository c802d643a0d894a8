package health.countersign.lab.signin;

import health.countersign.domain.BoundedMap;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Stores values in memory under unguessable keys for a limited time. When it is full, it evicts the oldest value. */
final class ExpiringStore<T> {
    private static final int MAX_SIZE = 10_000;

    private record Stored<T>(T value, Instant expiry) {}

    private final Map<String, Stored<T>> values = BoundedMap.fifo(MAX_SIZE);
    private final InstantSource clock;
    private final Duration lifetime;

    ExpiringStore(InstantSource clock, Duration lifetime) {
        this.clock = clock;
        this.lifetime = lifetime;
    }

    /** Stores a value and returns its key. */
    synchronized String add(T value) {
        String key = UUID.randomUUID().toString();
        values.put(key, new Stored<>(value, clock.instant().plus(lifetime)));
        return key;
    }

    synchronized Optional<T> find(String key) {
        return Optional.ofNullable(values.get(key))
                .filter(stored -> clock.instant().isBefore(stored.expiry()))
                .map(Stored::value);
    }

    /** Returns a value and removes it, so that its key works only once. */
    synchronized Optional<T> take(String key) {
        Optional<T> value = find(key);
        values.remove(key);
        return value;
    }
}
