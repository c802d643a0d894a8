package health.countersign.store.engine;

import java.util.Optional;
import java.util.UUID;

/**
 * A database row that shows whether an SQL COMMIT succeeded. The writer thread updates the row in every transaction. If
 * the database's response to a COMMIT is lost, the writer reads the row to learn the result. Each writer has its own
 * row. If the writer's process is killed, that row remains in the database.
 */
final class SqlCommitMarkerRow {
    private final String name = "writer " + UUID.randomUUID();
    private long transactions;

    /**
     * Writes the marker row that later shows whether this database transaction was committed. Call this method as the
     * transaction's last statement.
     */
    void write(SqlSession writer) {
        new StoreMetadata(writer).put(name, ++transactions);
    }

    /**
     * Returns whether the writer's most recent SQL transaction was committed. Do not call this method while that
     * transaction may still be running in the database.
     */
    boolean isCommitted(SqlSession session) {
        return new StoreMetadata(session).get(name).equals(Optional.of(String.valueOf(transactions)));
    }

    /** Deletes the commit marker from the store's metadata once the marker is no longer needed. */
    void remove(SqlSession writer) {
        new StoreMetadata(writer).remove(name);
    }
}
