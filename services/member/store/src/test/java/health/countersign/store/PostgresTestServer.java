package health.countersign.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.domain.Sha256;
import health.countersign.platform.settings.Secret;
import health.countersign.platform.settings.Settings;
import health.countersign.postgres.PostgresServer;
import health.countersign.processes.TestPrerequisiteCheck;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.PostgresSettings.Login;
import health.countersign.store.engine.PostgresSettings.Timeouts;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.FilenameUtils;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * A PostgreSQL server for tests. It has one database, a service role, a migrator role, and a schema for each read
 * model.
 */
public final class PostgresTestServer implements AutoCloseable {
    public static final String DATABASE = "views";

    private static final Secret PASSWORD = new Secret("a word for tests");
    private static final String SERVICE = "service";
    private static final String MIGRATOR = "maker";
    private static final String TEMPLATE = "migrated";
    private static final String COPY_SCHEMA = "view";
    private static final int READERS = 4;

    private final PostgresServer server;
    private final Path directory;
    private int schemaCount;
    private int copyCount;

    private PostgresTestServer(PostgresServer server, Path directory) {
        this.server = server;
        this.directory = directory;
    }

    /**
     * Starts a new server. If PostgreSQL is not available on this machine, the calling test is skipped. In a build that
     * requires all external dependencies, the test fails instead.
     */
    public static PostgresTestServer start() {
        Path directory = Uncheck.get(() -> Files.createTempDirectory("countersign-views-"));
        // The server's account must reach the directory, or the data goes to another file system.
        directory.toFile().setExecutable(true, false);
        PostgresServer server = TestPrerequisiteCheck.require(() -> PostgresServer.start(directory));
        server.createRole(SERVICE, passwordVerifier());
        server.createRole(MIGRATOR, passwordVerifier());
        server.createDatabase(DATABASE, MIGRATOR, List.of(SERVICE));
        return new PostgresTestServer(server, directory);
    }

    public PostgresServer server() {
        return server;
    }

    /** Runs SQL statements as the superuser in the database of a store, and returns the rows. */
    public String execute(PostgresSettings store, String sql) {
        return server.execute(FilenameUtils.getName(store.url()), sql);
    }

    /** Returns the settings for a new, unused read model on this PostgreSQL server. */
    public PostgresSettings fresh() {
        return fresh(Settings.of(Timeouts.class, Map.of()), READERS);
    }

    public PostgresSettings fresh(Timeouts timeouts, int readers) {
        schemaCount++;
        return settings(DATABASE, "view" + schemaCount, timeouts, readers);
    }

    /**
     * Returns the settings of an empty store in its own database, whose schema is already current. Copying a database
     * takes a fraction of the work of running all migrations.
     */
    public PostgresSettings migrated() {
        Timeouts timeouts = Settings.of(Timeouts.class, Map.of());
        if (copyCount == 0) {
            server.createDatabase(TEMPLATE, MIGRATOR, List.of(SERVICE));
            ReadModelDatabaseSettings template =
                    ReadModelDatabaseSettings.postgres(settings(TEMPLATE, COPY_SCHEMA, timeouts, READERS));
            assertDoesNotThrow(() -> Database.open(template).close());
        }
        copyCount++;
        String database = "copy" + copyCount;
        // A copy has the privileges on the template's tables, but not those on the database itself.
        server.execute("postgres", """
                CREATE DATABASE %1$s OWNER %2$s TEMPLATE %3$s;
                REVOKE ALL ON DATABASE %1$s FROM PUBLIC;
                GRANT CONNECT ON DATABASE %1$s TO %4$s;
                """.formatted(database, MIGRATOR, TEMPLATE, SERVICE));
        return settings(database, COPY_SCHEMA, timeouts, READERS);
    }

    private PostgresSettings settings(String database, String schema, Timeouts timeouts, int readers) {
        return new PostgresSettings(
                server.url(database),
                SERVICE,
                Optional.of(PASSWORD),
                schema,
                Optional.of(new Login(MIGRATOR, Optional.of(PASSWORD))),
                readers,
                timeouts);
    }

    /** Returns the same settings without the role that can create the tables. */
    public static PostgresSettings withoutMigrator(PostgresSettings settings) {
        return new PostgresSettings(
                settings.url(),
                settings.user(),
                settings.password(),
                settings.schema(),
                Optional.empty(),
                settings.readers(),
                settings.timeouts());
    }

    @Override
    public void close() {
        server.delete();
        Uncheck.run(() -> PathUtils.deleteDirectory(directory));
    }

    /** Returns a SCRAM verifier (RFC 5803) with one iteration, because the default 4,096 slow down every connection. */
    private static String passwordVerifier() {
        byte[] salt = new byte[16];
        byte[] salted = Sha256.hmac(PASSWORD.reveal().getBytes(UTF_8), salt, new byte[] {0, 0, 0, 1});
        Base64.Encoder base64 = Base64.getEncoder();
        return "SCRAM-SHA-256$1:%s$%s:%s"
                .formatted(
                        base64.encodeToString(salt),
                        base64.encodeToString(Sha256.of(Sha256.hmac(salted, "Client Key".getBytes(UTF_8)))),
                        base64.encodeToString(Sha256.hmac(salted, "Server Key".getBytes(UTF_8))));
    }
}
