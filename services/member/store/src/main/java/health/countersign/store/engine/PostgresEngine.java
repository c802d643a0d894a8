package health.countersign.store.engine;

import com.zaxxer.hikari.HikariDataSource;
import health.countersign.platform.operations.WorkCounter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in a PostgreSQL database, which several replicas of one service may share. A lock lets only one replica write
 * at a time. Each writer therefore sees the previous writer's changes, just as it would with a SQLite file. An outage
 * of the server fails only the operations that run during the outage. Later operations reconnect.
 */
public final class PostgresEngine implements DatabaseDialect {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresEngine.class);
    private static final long RETRY_NANOS = 200_000_000;

    /**
     * The SQL statement that takes the write lock, a PostgreSQL advisory lock. The lock id is the OID of this schema's
     * {@code meta} table. Services that use different schemas of one database therefore do not block each other.
     * The statement returns no row on any server process but the given one. That case arises if a connection pooler
     * stops using session pooling while the service runs. The cast from text postpones the lookup of the table until
     * after that check, because another process may not have the schema on its search path.
     */
    private static final String ACQUIRE_LOCK =
            "SELECT pg_advisory_xact_lock('meta'::text::regclass::bigint) WHERE pg_backend_pid() = ?";

    /**
     * The SQL statements that grant the service access to the read model. Their format arguments are the read model's
     * schema (1), the audit log's schema (2) and the service's role (3).
     */
    private static final List<String> READ_MODEL_GRANTS = List.of(
            "GRANT USAGE ON SCHEMA %1$s TO %3$s",
            "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %1$s TO %3$s",
            "REVOKE INSERT, UPDATE, DELETE ON %1$s." + Migrations.HISTORY + " FROM %3$s",
            "REVOKE UPDATE, DELETE ON %1$s.reads FROM %3$s");

    private static final List<String> AUDIT_LOG_GRANTS = List.of(
            "GRANT USAGE ON SCHEMA %2$s TO %3$s",
            "GRANT SELECT, INSERT ON %2$s.read_records, %2$s.tombstones, %2$s.tombstone_key TO %3$s",
            "GRANT SELECT, INSERT ON %2$s.erased_copies, %2$s.erased_copy_changes TO %3$s",
            "GRANT SELECT, INSERT ON %2$s.erasure_history TO %3$s",
            "GRANT SELECT, INSERT, UPDATE, DELETE ON %2$s.patient_groups, %2$s.patient_group_members TO %3$s",
            "GRANT SELECT, INSERT, UPDATE, DELETE ON %2$s.import_gaps, %2$s.remote_matches TO %3$s",
            "GRANT SELECT, INSERT ON %2$s.cursor_key TO %3$s",
            "GRANT SELECT, INSERT, DELETE ON %2$s.removal_log_state, %2$s.removed_resources TO %3$s",
            "GRANT UPDATE (what, reason) ON %2$s.read_records TO %3$s",
            "GRANT SELECT ON %2$s." + Migrations.HISTORY + " TO %3$s");

    private static final String ACQUIRE_GRANT_LOCK = "SELECT pg_advisory_xact_lock(hashtext('countersign grants'))";

    private final PostgresSettings settings;
    private final KeyCipher keyCipher;
    private final PGSimpleDataSource migrator;
    private final PostgresSessionSource writerSource;
    private final HikariDataSource writer;
    private final HikariDataSource readers;
    private final SqlCommitMarkerRow mark = new SqlCommitMarkerRow();
    private volatile boolean aborted;

    private PostgresEngine(PostgresSettings settings, PostgresConnections connections, KeyCipher keyCipher) {
        this.keyCipher = keyCipher;
        this.settings = settings;
        this.migrator = connections.migrator();
        this.writerSource = connections.serviceSource();
        this.writer = connections.writer(writerSource);
        this.readers = connections.readers();
    }

    public static PostgresEngine open(PostgresSettings settings, Duration lockTimeout, KeyCipher keyCipher)
            throws SQLException {
        PostgresConnections connections = new PostgresConnections(settings, lockTimeout);
        connections.awaitServer();
        Migrations.run(Migrations.POSTGRES.auditLog(connections.migrator()).defaultSchema(settings.auditSchema()));
        grant(settings, connections.migrator(), AUDIT_LOG_GRANTS);
        return new PostgresEngine(settings, connections, keyCipher);
    }

    /**
     * Migrates the read model, and grants privileges to the service's database role. The role can use the tables but
     * cannot alter them. It can redact audit log entries but cannot delete them.
     */
    @Override
    public void migrate() throws SQLException {
        Migrations.run(Migrations.POSTGRES.readModel(migrator).defaultSchema(settings.schema()));
        grant(settings, migrator, READ_MODEL_GRANTS);
    }

    @Override
    public SqlSession writer() {
        return session(writer);
    }

    @Override
    public SqlSession reader() {
        return session(readers);
    }

    @Override
    public void release(SqlSession session) {
        session.close();
    }

    @Override
    public void begin(SqlSession session) {
        WorkCounter.DATABASE_TRANSACTIONS.increment();
        session.queueControl("BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE");
        if (!session.exists(ACQUIRE_LOCK, writerSource.latestProcess())) {
            throw new StoreUnavailableException(PostgresSessionSource.NEEDS_SESSION_POOLING, null);
        }
    }

    @Override
    public void commit(SqlSession session, Runnable onUnknown) {
        mark.write(session);
        WorkCounter.DATABASE_SYNCS.increment();
        try {
            session.control("COMMIT");
        } catch (StoreException noResponse) {
            rollback(session);
            if (!wasCommitted(onUnknown)) {
                throw noResponse;
            }
        }
    }

    /** Rolls back by closing the connection. Closing works regardless of the state that the connection is in. */
    @Override
    public void rollback(SqlSession session) {
        writer.evictConnection(session.connection());
        session.close();
    }

    @Override
    public void scrub() {
        // Do nothing: the service cannot purge deleted rows from PostgreSQL's data files. Only the schema's owner can
        // make the server rewrite those files.
    }

    @Override
    public void abortWaits() {
        aborted = true;
    }

    @Override
    public void close() {
        try {
            SqlSession session = writer();
            mark.remove(session);
            release(session);
        } catch (StoreException unavailable) {
            LOG.atInfo().log("failed to delete a bookkeeping row (the commit marker) while closing the store:"
                    + " the database is unavailable");
        }
        writer.close();
        readers.close();
    }

    /** Returns whether the last transaction was committed. Retries until the database responds. */
    private boolean wasCommitted(Runnable onUnknown) {
        LOG.atWarn().log("the database did not confirm a commit; checking whether the commit succeeded");
        while (!aborted) {
            try {
                return checkCommitMark();
            } catch (StoreException unavailable) {
                onUnknown.run();
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
        throw new StoreException(
                "the outcome of the last database commit is unknown: the connection was closed before the"
                        + " database responded",
                null);
    }

    /**
     * Returns whether the previous database transaction was committed. That transaction wrote a marker row, which is
     * visible only if the commit succeeded. This method takes the write lock before it looks for the row, to be sure
     * that the transaction has ended.
     */
    private boolean checkCommitMark() {
        SqlSession session = writer();
        try {
            begin(session);
            return mark.isCommitted(session);
        } finally {
            rollback(session);
        }
    }

    private SqlSession session(HikariDataSource pool) {
        try {
            return SqlSession.onPostgres(pool.getConnection(), keyCipher);
        } catch (SQLException e) {
            throw new StoreUnavailableException("cannot connect to the database: SQL state " + e.getSQLState(), e);
        }
    }

    /**
     * Grants privileges. Only one replica does this at a time, because PostgreSQL rejects concurrent changes to the
     * same privilege.
     */
    private static void grant(PostgresSettings settings, PGSimpleDataSource source, List<String> grants)
            throws SQLException {
        if (settings.migrator().isEmpty()) {
            return;
        }
        String user = '"' + settings.user().replace("\"", "\"\"") + '"';
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(ACQUIRE_GRANT_LOCK);
            for (String each : grants) {
                statement.execute(each.formatted(settings.schema(), settings.auditSchema(), user));
            }
            connection.commit();
        }
    }
}
