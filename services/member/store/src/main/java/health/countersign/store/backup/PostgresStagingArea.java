package health.countersign.store.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Digest;
import health.countersign.store.engine.PostgresConnections;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StorePart;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;

/** Builds each PostgreSQL schema under a temporary name, and renames the schemas in the transaction that fills them. */
final class PostgresStagingArea implements StagingArea {

    private final PostgresSettings settings;
    private final DataSource migrator;
    private final Connection connection;
    private final Set<StorePart> created = EnumSet.noneOf(StorePart.class);

    PostgresStagingArea(PostgresSettings settings) throws SQLException {
        this.settings = settings;
        this.migrator = new PostgresConnections(settings, settings.timeouts().lock()).migrator();
        this.connection = migrator.getConnection();
        connection.setAutoCommit(false);
    }

    @Override
    public Optional<String> findExisting(StorePart part) {
        String schema = part.schema(settings);
        return new SqlSession(connection)
                .one("SELECT 1 FROM pg_tables WHERE schemaname = ?", row -> "the schema " + schema, schema);
    }

    @Override
    public void create(StorePart part, int version) throws SQLException {
        drop(part);
        created.add(part);
        part.createInPostgres(migrator, staged(part), version);
    }

    @Override
    public Connection connection(StorePart part) throws SQLException {
        connection.setSchema(staged(part));
        return connection;
    }

    @Override
    public void publish() throws SQLException {
        for (StorePart part : created) {
            // Without CASCADE, this statement fails unless the schema is empty.
            execute("DROP SCHEMA IF EXISTS \"%s\"".formatted(part.schema(settings)));
            execute("ALTER SCHEMA %s RENAME TO \"%s\"".formatted(staged(part), part.schema(settings)));
        }
        connection.commit();
        created.clear();
    }

    @Override
    public void discard() throws SQLException {
        try (connection) {
            connection.rollback();
            for (StorePart part : created) {
                drop(part);
            }
        }
    }

    private void drop(StorePart part) throws SQLException {
        execute("DROP SCHEMA IF EXISTS " + staged(part) + " CASCADE");
        connection.commit();
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the temporary name. A suffix could exceed PostgreSQL's limit for names, so the name is a hash. */
    private String staged(StorePart part) {
        return "countersign_restoring_"
                + Digest.of(part.schema(settings).getBytes(UTF_8)).hex().substring(0, 16);
    }
}
