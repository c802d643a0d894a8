package health.countersign.store.backup;

import health.countersign.domain.Digest;
import health.countersign.store.audit.MissingAuditLogCheck;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.PostgresConnections;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StorePart;
import health.countersign.store.entry.MissingDataRepository;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.sqlite.SQLiteConfig;

/**
 * A consistent, read-only view of the read model and the audit log, which can be taken while the service is running.
 * With SQLite, the audit log can be slightly newer than the read model. Not thread-safe.
 */
public final class StoreSnapshot implements Closeable {

    private static final int BUSY_TIMEOUT_MILLIS = 30_000;
    private static final int ROWS_PER_CHECK = 100;

    /** The first version of the read model that tracks its lost changes and files. */
    private static final int MISSING_DATA_VERSION = 44;

    private final ReadModelDatabaseSettings settings;
    private final Map<StorePart, Connection> connections = new EnumMap<>(StorePart.class);

    /** For each SQLite file, a second connection that sees the present state, and the file's version at the start. */
    private final List<RewriteDetector> detectors = new ArrayList<>();

    private long rows;

    private record RewriteDetector(SqlSession present, long initialVersion) {}

    private StoreSnapshot(ReadModelDatabaseSettings settings) {
        this.settings = settings;
    }

    /** Takes a snapshot. Fails if the read model or the audit log does not exist. */
    public static StoreSnapshot open(ReadModelDatabaseSettings settings) throws IOException {
        StoreSnapshot snapshot = new StoreSnapshot(settings);
        boolean opened = false;
        try {
            if (settings.sqlite().isPresent()) {
                snapshot.openSqlite(settings.sqlite().get());
            } else {
                snapshot.openPostgres(settings.postgres().orElseThrow());
            }
            opened = true;
            return snapshot;
        } catch (SQLException e) {
            throw SqlFailures.of("open the database", e);
        } finally {
            if (!opened) {
                snapshot.close();
            }
        }
    }

    private void openSqlite(ReadModelDatabaseSettings.File files) throws IOException, SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        // The read model comes first, so that the audit log covers everything that the read model contains.
        for (StorePart part : StorePart.values()) {
            Path file = part.file(files);
            if (!Files.exists(file)) {
                throw new IOException("the database file " + file + " does not exist or is not accessible");
            }
            Connection connection = config.createConnection("jdbc:sqlite:" + file);
            connections.put(part, connection);
            connection.setAutoCommit(false);
            long version = fileVersion(new SqlSession(connection));
            detectors.add(new RewriteDetector(new SqlSession(config.createConnection("jdbc:sqlite:" + file)), version));
        }
    }

    private void openPostgres(PostgresSettings server) throws IOException, SQLException {
        Connection connection = PostgresConnections.auditLogSource(server).getConnection();
        Stream.of(StorePart.values()).forEach(part -> connections.put(part, connection));
        connection.setAutoCommit(false);
        connection.setReadOnly(true);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        for (StorePart part : StorePart.values()) {
            if (tables(part).isEmpty()) {
                throw new IOException(
                        "the schema " + part.schema(server) + " has no tables that " + server.user() + " may read");
            }
        }
    }

    /**
     * Describes the snapshot.
     *
     * @throws IOException if the database is new and the service has not confirmed that it replaces no lost database.
     *     Backups of such a database would in time displace the backups that can repair the loss.
     */
    public SnapshotDescription describe() throws IOException {
        SqlSession readModel = session(StorePart.READ_MODEL);
        if (new MissingAuditLogCheck(readModel).isUnconfirmed()) {
            throw new IOException("the database is new, and its service has never started successfully."
                    + " If the earlier database was lost, restore it");
        }
        int readModelVersion = StorePart.version(readModel);
        SqlSession auditLog = session(StorePart.AUDIT_LOG);
        int auditLogVersion = StorePart.version(auditLog);
        return auditLog.one(
                        "SELECT number, hash FROM read_records ORDER BY number DESC LIMIT 1",
                        row -> new SnapshotDescription(
                                readModelVersion, auditLogVersion, row.getLong(1), row.getString(2)))
                .orElseGet(() -> new SnapshotDescription(readModelVersion, auditLogVersion, 0, ""));
    }

    /** Returns the names of a part's tables. */
    public List<String> tables(StorePart part) throws IOException {
        String all = settings.sqlite().isPresent()
                ? "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
                : "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()";
        return session(part).list(all, row -> row.getString(1)).stream()
                .filter(table -> !table.equals(StorePart.MIGRATION_TABLE))
                .sorted()
                .toList();
    }

    /**
     * Writes the rows of a table as JSON lines, with secret keys decrypted. The stream stays open.
     *
     * @throws SnapshotObsoleteException if the service is waiting for this snapshot to be closed
     */
    public void writeTable(StorePart part, String table, KeyCipher keyCipher, OutputStream out) throws IOException {
        try {
            RowCodec.write(connection(part), table, keyCipher, out, () -> {
                if (++rows % ROWS_PER_CHECK == 0) {
                    requireNotRewritten();
                }
            });
            requireNotRewritten();
        } catch (SQLException e) {
            throw SqlFailures.of("read the table " + table, e);
        }
    }

    /** Returns the attachment files that the organization should have, in ascending order, after the given one. */
    public List<Digest> attachmentFiles(String organization, Optional<Digest> after, int limit) throws IOException {
        String from = after.map(Digest::hex).orElse("");
        String query = "SELECT file FROM (SELECT DISTINCT file " + expectedReferences() + """
                    AND file > ? ORDER BY file LIMIT ?) AS referenced
                UNION SELECT file FROM (SELECT file FROM loose_files
                    WHERE file > ? AND attachment IS NOT NULL ORDER BY file LIMIT ?) AS uploaded
                ORDER BY file LIMIT ?""";
        return tables(StorePart.READ_MODEL).contains("attachments")
                ? session(StorePart.READ_MODEL)
                        .list(query, row -> new Digest(row.getString(1)), organization, from, limit, from, limit, limit)
                : List.of();
    }

    /** Returns whether committed changes are missing for longer than a recovery takes, without an acknowledgment. */
    public boolean hasOverdueChanges(Instant now) throws IOException {
        SqlSession session = session(StorePart.READ_MODEL);
        return StorePart.version(session) >= MISSING_DATA_VERSION
                && new MissingDataRepository(session, now).hasOverdueChanges();
    }

    /** Returns whether a file is among the {@link #attachmentFiles}. */
    public boolean expectsAttachmentFile(String organization, Digest file) throws IOException {
        String query = "SELECT file " + expectedReferences()
                + " AND file = ? UNION SELECT file FROM loose_files WHERE file = ? AND attachment IS NOT NULL";
        return session(StorePart.READ_MODEL)
                .one(query, row -> row.getString(1), organization, file.hex(), file.hex())
                .isPresent();
    }

    /**
     * Selects the references to files that the organization should have. The state "wanted" covers both files that are
     * not fetched yet and files that have disappeared, of which an older backup may have the last copy. An author had
     * its files from the start.
     */
    private String expectedReferences() throws IOException {
        boolean recorded = StorePart.version(session(StorePart.READ_MODEL)) >= MISSING_DATA_VERSION;
        return """
                FROM attachments a WHERE (a.state = 'held' OR (a.state = 'wanted' AND EXISTS (SELECT 1 FROM proposals p
                    WHERE p.ord = a.ord AND p.state = 'committed' AND (p.author = ?%s))))
                """.formatted(recorded ? " OR a.held_before = 1" : "");
    }

    private void requireNotRewritten() throws SnapshotObsoleteException {
        if (detectors.stream().anyMatch(each -> fileVersion(each.present()) != each.initialVersion())) {
            throw new SnapshotObsoleteException();
        }
    }

    /** Returns a counter that SQLite increments with each {@code VACUUM} and each change of the schema. */
    private static long fileVersion(SqlSession session) {
        return session.one("PRAGMA schema_version", row -> row.getLong(1)).orElseThrow();
    }

    private SqlSession session(StorePart part) throws IOException {
        try {
            return new SqlSession(connection(part));
        } catch (SQLException e) {
            throw SqlFailures.of("read the database", e);
        }
    }

    private Connection connection(StorePart part) throws SQLException {
        Connection connection = connections.get(part);
        if (settings.postgres().isPresent()) {
            connection.setSchema(part.schema(settings.postgres().get()));
        }
        return connection;
    }

    @Override
    public void close() {
        detectors.forEach(detector -> detector.present().close());
        connections.values().forEach(connection -> new SqlSession(connection).close());
    }
}
