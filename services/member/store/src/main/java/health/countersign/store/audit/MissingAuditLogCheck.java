package health.countersign.store.audit;

import health.countersign.domain.EndorsedChange;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.PostgresConnections;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import health.countersign.store.engine.StoreMetadata;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Detects that an organization's access audit log has gone missing, for example because the service was started with a
 * different disk, path or database. Unlike the read model, the audit log cannot be rebuilt. The service is therefore
 * not allowed to start a new log unless its settings permit this.
 */
public record MissingAuditLogCheck(SqlSession session) {
    /**
     * The metadata key of a flag that means "this audit log is new, and an earlier log may have been lost". The flag is
     * removed if the ledger shows no past activity by the organization, because there was then no earlier log.
     */
    private static final String UNCONFIRMED_KEY = "record of reads may not be the first";

    /**
     * The name of a table whose presence shows that a separate audit log should exist. This table is created only by
     * newer releases, which store the audit log separately from the read model.
     */
    private static final String MARKER_TABLE = "repeats";

    /**
     * The number of committed changes that are sampled to find out whether this organization was active before. The
     * check assumes that an active organization authored or approved at least one of the sampled changes.
     */
    private static final int SAMPLE_SIZE = 5_000;

    /**
     * The parts of an organization's database that exist before the service opens it.
     *
     * @param hasReadModel whether a read model exists
     * @param hadSeparateLog whether the read model was written by a release that stores the audit log separately
     * @param hasAuditLog whether an audit log exists
     * @param location the actual or expected location of the audit log
     */
    public record StoreState(boolean hasReadModel, boolean hadSeparateLog, boolean hasAuditLog, String location) {}

    /**
     * Finds out whether the read model and the audit log exist. Call this at startup, before either is created.
     *
     * @throws StoreException if an audit log once existed but is now missing, unless the settings allow a new log
     */
    public static StoreState inspect(ReadModelDatabaseSettings settings, Duration lockTimeout) throws SQLException {
        StoreState state = settings.sqlite().isPresent()
                ? readState(settings.sqlite().get())
                : readState(settings.postgres().orElseThrow(), lockTimeout);
        if (state.hadSeparateLog() && !state.hasAuditLog() && !settings.allowsNewAuditLog()) {
            throw missingLogError(state.location());
        }
        return state;
    }

    private static StoreState readState(ReadModelDatabaseSettings.File settings) throws SQLException {
        Path auditFile = settings.auditLogFile();
        boolean hasAuditLog = isNonEmpty(auditFile);
        if (!isNonEmpty(settings.file())) {
            return new StoreState(false, false, hasAuditLog, auditFile.toString());
        }
        try (SqlSession hasReadModel = new SqlSession(DriverManager.getConnection("jdbc:sqlite:" + settings.file()))) {
            return new StoreState(
                    hasReadModel.hasTable("meta"),
                    hasReadModel.hasTable(MARKER_TABLE),
                    hasAuditLog,
                    auditFile.toString());
        }
    }

    private static boolean isNonEmpty(Path file) {
        return file.toFile().length() > 0;
    }

    private static StoreState readState(PostgresSettings settings, Duration lockTimeout) throws SQLException {
        PostgresConnections connections = new PostgresConnections(settings, lockTimeout);
        connections.awaitServer();
        try (SqlSession server = new SqlSession(connections.migrator().getConnection())) {
            return new StoreState(
                    hasTable(server, settings.schema(), "meta"),
                    hasTable(server, settings.schema(), MARKER_TABLE),
                    hasTable(server, settings.auditSchema(), "read_records"),
                    "the schema " + settings.auditSchema());
        }
    }

    private static boolean hasTable(SqlSession server, String schema, String table) {
        return server.exists("SELECT 1 FROM pg_tables WHERE schemaname = ? AND tablename = ?", schema, table);
    }

    /**
     * Records that an earlier audit log may have been lost, if neither the audit log nor the read model existed at
     * startup. Such an organization is either new or has lost all its data. {@link #confirm} later determines which is
     * the case.
     *
     * @param allowNewLog whether the settings explicitly allow a new audit log; if true, any recorded suspicion of a
     *     loss is cleared instead
     */
    public void begin(StoreState state, boolean allowNewLog) {
        if (allowNewLog) {
            new StoreMetadata(session).remove(UNCONFIRMED_KEY);
        } else if (!state.hasReadModel() && !state.hasAuditLog()) {
            new StoreMetadata(session).put(UNCONFIRMED_KEY, state.location());
        }
    }

    /**
     * Checks the ledger for signs that the organization has lost an earlier audit log. Call this after the read model
     * has caught up with the ledger, but before this organization signs another batch or writes more data.
     *
     * @return an error if the organization was active before its current audit log was started; the service must then
     *     stop working
     */
    public Optional<StoreException> confirm(OrganizationId self) {
        Optional<String> location = new StoreMetadata(session).get(UNCONFIRMED_KEY);
        if (location.isPresent() && (hasSealed(self) || hasWritten(self))) {
            return location.map(MissingAuditLogCheck::missingLogError);
        }
        new StoreMetadata(session).remove(UNCONFIRMED_KEY);
        return Optional.empty();
    }

    /** Returns whether the check for a lost audit log is still outstanding. {@link #confirm} performs that check. */
    public boolean isUnconfirmed() {
        return new StoreMetadata(session).get(UNCONFIRMED_KEY).isPresent();
    }

    private boolean hasSealed(OrganizationId self) {
        return session.list("SELECT DISTINCT sealed_by FROM transactions", row -> row.getBytes(1)).stream()
                .anyMatch(organizations -> ((List<?>) JsonColumnCodec.read(organizations)).contains(self.value()));
    }

    /**
     * Returns whether a sample of the committed changes contains one that the organization authored or approved.
     * Searching for the organization's seals would be unreliable: a batch needs seals from only some members, so a slow
     * member's seals may never reach the ledger.
     */
    private boolean hasWritten(OrganizationId self) {
        return session
                .list(
                        "SELECT evidence FROM changes ORDER BY change_id LIMIT ?",
                        row -> EndorsedChange.of(JsonColumnCodec.read(row.getBytes(1))),
                        SAMPLE_SIZE)
                .stream()
                .anyMatch(change -> change.header().author().equals(self)
                        || change.approvals().stream()
                                .anyMatch(approval -> approval.organization().equals(self)));
    }

    private static StoreException missingLogError(String location) {
        return new StoreException(
                "the access audit log is missing: this organization's existing log was not found in " + location
                        + ". Restore it, or correct the store settings. If it is permanently lost, you can"
                        + " start an empty audit log instead. To confirm that, enter today's date"
                        + " in the setting 'store.new-record'",
                null);
    }
}
