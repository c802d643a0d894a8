package health.countersign.store.engine;

import java.util.Optional;
import java.util.UUID;

/**
 * A database row that shows whether a COMMIT succeeded. The writer updates the row in every transaction, and reads it
 * back if the database's response to the COMMIT is lost. A killed process leaves its row behind.
 */
final class CommitOutcomeMarker {
    private final String name = "writer " + UUID.randomUUID();
    private long transactions;

    /** Writes the marker. Call this as the last statement of a transaction. */
    void write(SqlSession writer) {
        new StoreMetadata(writer).put(name, ++transactions);
    }

    /**
     * Returns whether the last transaction was committed. Call this only when that transaction can no longer be in
     * progress.
     */
    boolean isCommitted(SqlSession session) {
        return new StoreMetadata(session).get(name).equals(Optional.of(String.valueOf(transactions)));
    }

    /** Deletes the marker when it is no longer needed. */
    void remove(SqlSession writer) {
        new StoreMetadata(writer).remove(name);
    }
}
