package health.countersign.store;

import health.countersign.store.audit.LegacyAuditLogMigration;
import health.countersign.store.audit.MissingAuditLogCheck;
import health.countersign.store.engine.DatabaseDialect;
import health.countersign.store.engine.KeyColumn;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreMetadata;
import health.countersign.store.entry.LookupKeyIndex;
import health.countersign.store.entry.PatientIndex;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.receivable.StaleReceivableTable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Upgrades a store before its first use, regardless of which program version last wrote to it. */
record StoreUpgrader(DatabaseDialect engine) {
    private static final String GENERATION = "generation";

    /**
     * Upgrades the database, and returns the random id that the database was given when it was created (its generation
     * id).
     */
    String run(MissingAuditLogCheck.StoreState storeState, boolean allowNewAuditLog) throws IOException, SQLException {
        // Earlier releases stored the audit log in the read model's tables. Move those entries out before the schema
        // migration below. That migration may tell the operator to delete the read model, which would destroy them.
        Optional<String> next = Optional.of("")
                .filter(first ->
                        withSession(engine.reader(), session -> new LegacyAuditLogMigration(session).isPending()));
        while (next.isPresent()) {
            String after = next.get();
            next = inTransaction(session -> new LegacyAuditLogMigration(session).migrate(after));
        }
        engine.migrate();
        if (inTransaction(session -> new KeyEncryptionMigration(session).begin())) {
            encryptKeys();
        }
        boolean more = true;
        while (more) {
            more = inTransaction(session -> new PatientIndex(session).catchUp());
        }
        return inTransaction(session -> {
            new MissingAuditLogCheck(session).begin(storeState, allowNewAuditLog);
            new ErasureTombstoneWriter(session).catchUp();
            new ChangeContentEraser(session).reapplyOwnCopyErasures();
            new ErasureTombstoneWriter(session).completeHistory();
            new StaleReceivableTable(session).markUntrackedChanges();
            LookupKeyIndex.requestMissingKeys(session);
            new SiteCardTable(session).addMissingDirectories();
            StoreMetadata meta = new StoreMetadata(session);
            if (meta.get(GENERATION).isEmpty()) {
                new InitialSyncTracker(session).begin();
                meta.put(GENERATION, UUID.randomUUID());
            }
            return meta.get(GENERATION).orElseThrow();
        });
    }

    /** Runs at every start, because a replica that lacked the data key may have stored plain keys. */
    private void encryptKeys() {
        for (KeyColumn column : KeyColumn.values()) {
            Optional<List<String>> next =
                    Optional.of(Collections.nCopies(column.primaryKey().size(), ""));
            while (next.isPresent()) {
                List<String> after = next.get();
                next = inTransaction(session -> new KeyEncryptionMigration(session).encryptPage(column, after));
            }
        }
        if (inTransaction(session -> new KeyEncryptionMigration(session).needsScrub())) {
            engine.scrub();
            inTransaction(session -> {
                new KeyEncryptionMigration(session).markScrubbed();
                return null;
            });
        }
    }

    private <T> T inTransaction(Function<SqlSession, T> work) {
        return withSession(engine.writer(), session -> {
            engine.begin(session);
            T result = work.apply(session);
            engine.commit(session, () -> {});
            return result;
        });
    }

    private <T> T withSession(SqlSession session, Function<SqlSession, T> work) {
        try {
            return work.apply(session);
        } finally {
            engine.release(session);
        }
    }
}
