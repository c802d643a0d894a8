package health.countersign.store.backup;

import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.HashChainVerifier.AuditVerdict;
import health.countersign.store.audit.AuditLogVerifier;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import health.countersign.store.engine.StorePart;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.IOUtils;

/**
 * Builds a database from the tables of a {@link StoreSnapshot}. The snapshot can come from either kind of database.
 * Nothing is visible to the service before {@link #publish}, and nothing is overwritten. Not thread-safe.
 */
public final class StoreRestore implements Closeable {

    private final StagingArea staging;
    private boolean keepsAuditLog;

    private StoreRestore(StagingArea staging) {
        this.staging = staging;
    }

    /**
     * Begins a restore. An existing audit log is kept if it continues the audit log of the snapshot.
     *
     * @throws RestoreConflictException if a read model exists, or an audit log that does not continue the snapshot's
     */
    public static StoreRestore begin(ReadModelDatabaseSettings settings, SnapshotDescription snapshot)
            throws IOException {
        try {
            StoreRestore restore = new StoreRestore(
                    settings.sqlite().isPresent()
                            ? new SqliteStagingArea(settings.sqlite().get())
                            : new PostgresStagingArea(settings.postgres().orElseThrow()));
            restore.prepareOrClose(settings, snapshot);
            return restore;
        } catch (SQLException e) {
            throw SqlFailures.of("prepare the database", e);
        }
    }

    private void prepareOrClose(ReadModelDatabaseSettings settings, SnapshotDescription snapshot)
            throws IOException, SQLException {
        try {
            Optional<String> readModel = staging.findExisting(StorePart.READ_MODEL);
            if (readModel.isPresent()) {
                throw new RestoreConflictException("a read model already exists (" + readModel.get() + ")."
                        + " To replace it, stop the service and move the read model away. Leave the audit log");
            }
            Optional<String> auditLog = staging.findExisting(StorePart.AUDIT_LOG);
            keepsAuditLog = auditLog.isPresent();
            if (keepsAuditLog) {
                requireContinuation(settings, snapshot, auditLog.get());
            } else {
                staging.create(StorePart.AUDIT_LOG, snapshot.version(StorePart.AUDIT_LOG));
            }
            staging.create(StorePart.READ_MODEL, snapshot.version(StorePart.READ_MODEL));
        } catch (IOException | SQLException | RuntimeException failure) {
            IOUtils.closeQuietly(this, failure::addSuppressed);
            throw failure;
        }
    }

    private static void requireContinuation(
            ReadModelDatabaseSettings settings, SnapshotDescription snapshot, String location)
            throws RestoreConflictException {
        String problem;
        try {
            AuditVerdict verdict = AuditLogVerifier.of(
                    settings, Optional.of(snapshot.auditHash()).filter(hash -> !hash.isEmpty()));
            if (verdict.isIntact() && verdict.hasCheckpoint()) {
                return;
            }
            problem = "has %,d intact rows and does not continue the %,d rows of the backup"
                    .formatted(verdict.end().length(), snapshot.auditRows());
        } catch (StoreException unreadable) {
            problem = "cannot be read (" + unreadable.getMessage() + ")";
        }
        throw new RestoreConflictException("an access audit log already exists (" + location + "), but it " + problem
                + ". Move it away and keep it, and then restore again");
    }

    /** Returns whether the existing audit log is kept instead of the snapshot's. */
    public boolean keepsAuditLog() {
        return keepsAuditLog;
    }

    /** Inserts the rows that {@link StoreSnapshot#writeTable} wrote. The stream stays open. */
    public void readTable(StorePart part, String table, InputStream in) throws IOException {
        try {
            if (part == StorePart.READ_MODEL || !keepsAuditLog) {
                RowCodec.read(staging.connection(part), table, in);
            }
        } catch (SQLException e) {
            throw SqlFailures.of("restore the table " + table, e);
        }
    }

    /** Returns whether the restored rows refer to an attachment file. An erasure deletes only such files. */
    public boolean references(Digest file) throws IOException {
        try (PreparedStatement query = staging.connection(StorePart.READ_MODEL)
                .prepareStatement("SELECT 1 FROM attachments WHERE file = ?"
                        + " UNION ALL SELECT 1 FROM loose_files WHERE file = ?")) {
            query.setString(1, file.hex());
            query.setString(2, file.hex());
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        } catch (SQLException e) {
            throw SqlFailures.of("look up an attachment file", e);
        }
    }

    /**
     * Hands the database to the service, which will treat it as out of date.
     *
     * @param erasedCopies the cards of which the organization erased its own copy after the snapshot
     */
    public void publish(Instant backupTime, List<CardId> erasedCopies) throws IOException {
        try {
            SqlSession session = new SqlSession(staging.connection(StorePart.READ_MODEL));
            // Without a generation, the service starts as after a rebuild: it reads Kafka from the beginning, and
            // serves nothing until it has caught up. The other rows describe the writers of the original database.
            session.update("DELETE FROM meta WHERE name IN ('generation', 'commits') OR name LIKE 'writer %'");
            // A proposal may have been resubmitted or withdrawn since the snapshot, so it must not be signed again.
            session.update("DELETE FROM repeats");
            session.update("UPDATE proposals SET made_here = 0 WHERE made_here = 1 AND state <> 'committed'");
            new PendingRestore(session).begin(backupTime, erasedCopies);
            staging.publish();
        } catch (SQLException e) {
            throw SqlFailures.of("complete the database", e);
        }
    }

    /** Removes everything that has not been published. */
    @Override
    public void close() throws IOException {
        try {
            staging.discard();
        } catch (SQLException e) {
            throw SqlFailures.of("remove the incomplete database", e);
        }
    }
}
