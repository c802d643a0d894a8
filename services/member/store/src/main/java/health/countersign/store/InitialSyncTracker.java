package health.countersign.store;

import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;

/**
 * Tracks whether a new local database has completed its initial sync. The sync is complete once the database has
 * everything that Kafka and the ledger held when the database was created.
 */
public record InitialSyncTracker(SqlSession session) {
    private static final String NAME = "filling";

    void begin() {
        new StoreMetadata(session).put(NAME, "");
    }

    /** Records that the initial sync is complete. */
    public void markComplete() {
        new StoreMetadata(session).remove(NAME);
    }

    public boolean isComplete() {
        return new StoreMetadata(session).get(NAME).isEmpty();
    }
}
