package health.countersign.store.backup;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The work that remains after a database was restored from a backup. The service can finish this work only after it has
 * caught up with Kafka and the ledger.
 */
public record PendingRestore(SqlSession session) {

    private static final String BACKUP_TIME = "restored from backup of";
    private static final String ERASED_COPY = "restored erased copy ";

    /**
     * Records a restore.
     *
     * @param erasedCopies the cards of which the organization erased its own copy after the backup was taken
     */
    public void begin(Instant backupTime, List<CardId> erasedCopies) {
        StoreMetadata meta = new StoreMetadata(session);
        meta.put(BACKUP_TIME, backupTime);
        erasedCopies.forEach(card -> meta.put(ERASED_COPY + card.value(), card.value()));
    }

    /** Returns the time of the restored backup, or empty if no restore is pending. */
    public Optional<Instant> backupTime() {
        return new StoreMetadata(session).get(BACKUP_TIME).map(Instant::parse);
    }

    /** Returns the cards whose local copies must be erased again. */
    public List<CardId> erasedCopies() {
        return session.list(
                "SELECT value FROM meta WHERE name LIKE ? ORDER BY name",
                row -> new CardId(row.getString(1)),
                ERASED_COPY + "%");
    }

    /** Records that the remaining work is done. */
    public void finish() {
        session.update("DELETE FROM meta WHERE name = ? OR name LIKE ?", BACKUP_TIME, ERASED_COPY + "%");
    }
}
