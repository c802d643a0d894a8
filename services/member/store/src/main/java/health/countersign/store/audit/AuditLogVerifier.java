package health.countersign.store.audit;

import health.countersign.domain.HashChainVerifier;
import health.countersign.domain.HashChainVerifier.AuditVerdict;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.PostgresConnections;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/** Verifies the integrity of an access audit log. It needs no running service and modifies nothing. */
public final class AuditLogVerifier {
    private static final int PAGE_SIZE = 10_000;

    private AuditLogVerifier() {}

    /**
     * Verifies the audit log of the service with the given settings.
     *
     * @param expectedHash a row's hash that was saved earlier; the log must still contain a row with this hash. See
     *     {@link HashChainVerifier}.
     */
    public static AuditVerdict of(ReadModelDatabaseSettings settings, Optional<String> expectedHash) {
        return settings.sqlite().isPresent()
                ? of(settings.sqlite().get().auditLogFile(), expectedHash)
                : of(PostgresConnections.auditLogSource(settings.postgres().orElseThrow()), expectedHash);
    }

    /** Verifies an audit log file or a copy of it. */
    public static AuditVerdict of(Path file, Optional<String> expectedHash) {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        SQLiteDataSource source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + file);
        return of(source, expectedHash);
    }

    private static AuditVerdict of(DataSource source, Optional<String> expectedHash) {

        try (SqlSession session = new SqlSession(source.getConnection())) {
            return session.inSnapshot(snapshot -> verifyChain(snapshot, new HashChainVerifier(expectedHash)));
        } catch (SQLException e) {
            throw new StoreException("cannot open the access audit log", e);
        }
    }

    private static AuditVerdict verifyChain(SqlSession session, HashChainVerifier verifier) {
        AuditLogTable auditLog = new AuditLogTable(session);
        Set<String> notices = new AuditLogRedactor(session).notices();
        List<LoggedAccess> page = auditLog.after(0, PAGE_SIZE);
        while (!page.isEmpty() && page.stream().allMatch(next -> next.verify(verifier, notices))) {
            page = auditLog.after(page.get(page.size() - 1).position().length(), PAGE_SIZE);
        }
        return verifier.verdict();
    }
}
