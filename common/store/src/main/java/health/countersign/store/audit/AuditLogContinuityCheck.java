package health.countersign.store.audit;

import health.countersign.domain.EndorsedChange;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.PostgresConnections;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import health.countersign.store.engine.StoreMetadata;
import health.countersign.store.engine.StoreSettings;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Detects that an organization's access audit log has gone missing. Unlike the read model, the log cannot be rebuilt. A
 * service that starts on a different disk, path or database must therefore not start a second log unless it is
 * configured to.
 */
public record AuditLogContinuityCheck(SqlSession session) {
    /**
     * The metadata key that marks a new audit log as unconfirmed. It is removed once the ledger shows that the
     * organization had no earlier audit log.
     */
    private static final String UNCONFIRMED_KEY = "record of reads may not be the first";

    /** A table that exists in every version that stores the audit log separately from the read model. */
    private static final String MARKER_TABLE = "repeats";

    /**
     * The number of committed changes to sample for earlier activity. An active member has authored or approved at
     * least one change in a sample of this size.
     */
    private static final int SAMPLE_SIZE = 5_000;

    /**
     * The state of a store before it is opened.
     *
     * @param hasReadModel whether a read model exists
     * @param hadSeparateLog whether that read model had a separate audit log
     * @param hasAuditLog whether an audit log exists
     * @param location the actual or expected location of the audit log
     */
    public record StoreState(boolean hasReadModel, boolean hadSeparateLog, boolean hasAuditLog, String location) {}

    /**
     * Inspects the store. Call this before anything is created.
     *
     * @throws StoreException if the read model's audit log is missing and the settings do not allow a new one
     */
    public static StoreState inspect(StoreSettings settings, Duration lockTimeout) throws SQLException {
        StoreState state = settings.sqlite().isPresent()
                ? readState(settings.sqlite().get())
                : readState(settings.postgres().orElseThrow(), lockTimeout);
        if (state.hadSeparateLog() && !state.hasAuditLog() && !settings.allowsNewAuditLog()) {
            throw missingLogError(state.location());
        }
        return state;
    }

    private static StoreState readState(StoreSettings.File settings) throws SQLException {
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
     * Records that a new audit log may not be the organization's first. If the read model is new too, then either the
     * organization is new or both were lost.
     *
     * @param allowNewLog whether the settings explicitly allow a new audit log
     */
    public void begin(StoreState state, boolean allowNewLog) {
        if (allowNewLog) {
            new StoreMetadata(session).remove(UNCONFIRMED_KEY);
        } else if (!state.hasReadModel() && !state.hasAuditLog()) {
            new StoreMetadata(session).put(UNCONFIRMED_KEY, state.location());
        }
    }

    /**
     * Confirms that no earlier audit log existed. Call this when the read model has caught up with the ledger, and
     * before this organization seals or writes anything more.
     *
     * @return an error if the organization was active before its current audit log was started; the service must then
     *     stop working
     */
    public Optional<StoreException> confirm(OrganizationId self) {
        Optional<String> location = new StoreMetadata(session).get(UNCONFIRMED_KEY);
        if (location.isPresent() && (hasSealed(self) || hasWritten(self))) {
            return location.map(AuditLogContinuityCheck::missingLogError);
        }
        new StoreMetadata(session).remove(UNCONFIRMED_KEY);
        return Optional.empty();
    }

    /** Returns whether the audit log is new and {@link #confirm} has not yet ruled out that an earlier log existed. */
    public boolean isUnconfirmed() {
        return new StoreMetadata(session).get(UNCONFIRMED_KEY).isPresent();
    }

    private boolean hasSealed(OrganizationId self) {
        return session.list("SELECT DISTINCT sealed_by FROM transactions", row -> row.getBytes(1)).stream()
                .anyMatch(organizations -> ((List<?>) JsonColumnCodec.read(organizations)).contains(self.value()));
    }

    /**
     * Returns whether the organization authored or approved any change in a sample of the committed changes. Checking
     * seals alone would miss an active member, because other members may always have sealed first.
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
                "the access audit log is missing: this organization had one, but it was not found in " + location
                        + ". Restore it, or correct the store settings. Only if it is permanently lost, set"
                        + " 'store.new-record' to today's date to start a new audit log",
                null);
    }
}
