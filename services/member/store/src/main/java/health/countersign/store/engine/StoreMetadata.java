package health.countersign.store.engine;

import java.util.Optional;

/** Named values that a store records about itself. */
public record StoreMetadata(SqlSession session) {
    public Optional<String> get(String name) {
        return session.oneRepeated("SELECT value FROM meta WHERE name = ?", row -> row.getString(1), name);
    }

    /** Returns a numeric value, or 0 if it is not set. */
    public long number(String name) {
        return get(name).map(Long::parseLong).orElse(0L);
    }

    public void put(String name, Object value) {
        session.queueUpdate(
                "INSERT INTO meta (name, value) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value",
                name,
                value.toString());
    }

    public void remove(String name) {
        session.update("DELETE FROM meta WHERE name = ?", name);
    }
}
