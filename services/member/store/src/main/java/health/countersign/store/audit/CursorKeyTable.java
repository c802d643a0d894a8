package health.countersign.store.audit;

import health.countersign.domain.Bytes;
import health.countersign.store.engine.SqlSession;
import java.util.Optional;

/** Stores the key that encrypts paging cursors. It is kept beside the audit log, where a rebuild does not delete it. */
public record CursorKeyTable(SqlSession session) {
    private static final int KEY_BYTES = 32;

    /** Returns the key, or empty if none has been created yet. */
    public Optional<byte[]> find() {
        return session.one("SELECT secret FROM cursor_key WHERE id = 1", row -> row.getBytes(1));
    }

    /** Returns the key, and creates it if no replica has done so yet. Must run in a write transaction. */
    public byte[] findOrCreate() {
        session.update(
                "INSERT INTO cursor_key (id, secret) VALUES (1, ?) ON CONFLICT DO NOTHING",
                Bytes.random(KEY_BYTES).array());
        return find().orElseThrow();
    }
}
