package health.countersign.store.engine;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import health.countersign.platform.settings.Secret;
import health.countersign.store.engine.PostgresSettings.Login;
import health.countersign.store.engine.PostgresSettings.Timeouts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.PGProperty;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates PostgreSQL connections according to the settings.
 *
 * @param maxLockWait the longest time to wait for a lock, even if the settings specify a longer timeout
 */
public record PostgresConnections(PostgresSettings settings, Duration maxLockWait) {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresConnections.class);
    private static final String SEARCH_PATH = "search_path";
    private static final int CACHED_STATEMENTS = 512;
    private static final long RETRY_NANOS = 500_000_000;

    /**
     * Returns the writer's connection pool, which holds a single connection. The pool waits for the server, and
     * reconnects after an outage.
     */
    HikariDataSource writer(PostgresSessionSource source) {
        return new HikariDataSource(pool("store writer", source, 1));
    }

    /** Returns the pool of read-only connections. Each transaction sees a consistent snapshot. */
    HikariDataSource readers() {
        HikariConfig config = pool("store readers", serviceSource(), settings.readers());
        config.setReadOnly(true);
        config.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
        return new HikariDataSource(config);
    }

    /**
     * Returns a data source for the role that creates the tables. It has no statement timeout, because a migration may
     * take long.
     */
    public PGSimpleDataSource migrator() {
        return migratorSource();
    }

    /**
     * Returns a data source for the access audit log. It is meant for tools that read the log directly instead of
     * through the service.
     */
    public static PGSimpleDataSource auditLogSource(PostgresSettings settings) {
        PostgresConnections connections =
                new PostgresConnections(settings, settings.timeouts().lock());
        return connections.source(connections.serviceLogin(), Map.of(SEARCH_PATH, settings.auditSchema()));
    }

    /**
     * Waits until the server accepts connections, and checks the mode of a connection pooler. A pooler can have a
     * different mode for each role.
     *
     * @throws SQLException if the start timeout expires, or immediately if the server rejects the connection
     * @throws IllegalStateException if a pooler does not use session pooling
     */
    public void awaitServer() throws SQLException {
        long start = System.nanoTime();
        while (true) {
            try {
                migratorSource().requireSessionPooling();
                serviceSource().requireSessionPooling();
                LOG.atDebug().addKeyValue("schema", settings.schema()).log("connected to the database");
                return;
            } catch (SQLException e) {
                Duration waited = Duration.ofNanos(System.nanoTime() - start);
                if (!StoreUnavailableException.isUnreachable(e)
                        || waited.compareTo(settings.timeouts().start()) > 0) {
                    throw e;
                }
                LOG.atWarn().addKeyValue("state", e.getSQLState()).log("the database is not available yet; retrying");
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    private Login serviceLogin() {
        return new Login(settings.user(), settings.password());
    }

    private PostgresSessionSource migratorSource() {
        return source(settings.migrator().orElseGet(this::serviceLogin), Map.of(SEARCH_PATH, settings.schema()));
    }

    /** Returns a data source for the service's role, whose sessions have the configured timeouts. */
    PostgresSessionSource serviceSource() {
        Timeouts timeouts = settings.timeouts();
        long lockMillis = Math.min(timeouts.lock().toMillis(), maxLockWait.toMillis());
        PostgresSessionSource source = source(
                serviceLogin(),
                Map.of(
                        SEARCH_PATH,
                        settings.schema() + "," + settings.auditSchema(),
                        // The queries need no merge joins, and planning one costs several index lookups.
                        "enable_mergejoin",
                        "off",
                        "statement_timeout",
                        String.valueOf(timeouts.statement().toMillis()),
                        "lock_timeout",
                        String.valueOf(lockMillis),
                        "idle_in_transaction_session_timeout",
                        String.valueOf(timeouts.idleInTransaction().toMillis())));
        source.setSocketTimeout(seconds(timeouts.socket()));
        return source;
    }

    private HikariConfig pool(String name, PostgresSessionSource source, int size) {
        Timeouts timeouts = settings.timeouts();
        HikariConfig config = new HikariConfig();
        config.setPoolName(name);
        config.setDataSource(source);
        config.setMaximumPoolSize(size);
        config.setConnectionTimeout(timeouts.connection().toMillis());
        config.setValidationTimeout(timeouts.connection().toMillis());
        return config;
    }

    private PostgresSessionSource source(Login login, Map<String, String> parameters) {
        PostgresSessionSource source = new PostgresSessionSource(parameters);
        // Each combination of statements that share a round trip takes an entry of the driver's cache.
        source.setPreparedStatementCacheQueries(CACHED_STATEMENTS);
        applyUrl(source);
        source.setUser(login.user());
        source.setPassword(login.password().map(Secret::reveal).orElse(null));
        source.setApplicationName("countersign");
        source.setConnectTimeout(seconds(settings.timeouts().connection()));
        source.setLoginTimeout(seconds(settings.timeouts().connection()));
        source.setTcpKeepAlive(true);
        // Disable the server's error details, because they quote rows, and rows hold data that must not be logged.
        source.setLogServerErrorDetail(false);
        return source;
    }

    /**
     * Sets only the properties that the URL states. {@code setUrl} would add all defaults to the connection's URL, on
     * which Flyway then spends time that is quadratic in its length.
     */
    private void applyUrl(PGSimpleDataSource source) {
        Properties stated = new PostgresUrl(settings.url()).properties();
        for (PGProperty property : PGProperty.values()) {
            if (property.isPresent(stated)) {
                source.setProperty(property, property.getOrDefault(stated));
            }
        }
    }

    private static int seconds(Duration duration) {
        return Math.toIntExact(duration.plusMillis(999).toSeconds());
    }
}
