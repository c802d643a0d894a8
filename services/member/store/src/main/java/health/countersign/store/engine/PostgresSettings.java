package health.countersign.store.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Digest;
import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Secret;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings of a read model in a PostgreSQL database.
 *
 * @param url the JDBC URL, such as {@code jdbc:postgresql://db.example:5432/hospital?sslmode=verify-full}; its query
 *     string holds the driver's TLS parameters; see {@link PostgresUrl#requireTlsChoice}
 * @param user the database role that the service uses. If {@code migrator} is set, this role needs no privilege to
 *     create or drop tables.
 * @param password the password of {@code user}; may be omitted if the server authenticates the role by its certificate
 * @param schema the schema that holds the tables
 * @param migrator the role that creates the tables and grants {@code user} access to them; if absent, {@code user}
 *     creates them
 * @param readers the number of read connections, 1 to 100; one more connection is used for writing
 */
public record PostgresSettings(
        String url,
        String user,
        Optional<Secret> password,
        @Default("countersign") String schema,
        Optional<Login> migrator,
        @Default("4") int readers,
        Timeouts timeouts) {
    private static final String PROTOCOL = "jdbc:postgresql://";
    private static final Pattern SCHEMA = Pattern.compile("[a-z_][a-z0-9_]{0,62}");
    private static final int MAX_NAME_LENGTH = 63;
    private static final int MAX_READERS = 100;

    public PostgresSettings {
        if (!url.startsWith(PROTOCOL)) {
            throw new IllegalArgumentException("'url' must begin with " + PROTOCOL);
        }
        if (url.matches(".*[?&](?i:password|user)=.*")) {
            throw new IllegalArgumentException("'url' must not contain a user or a password: set them separately");
        }
        new PostgresUrl(url).requireTlsChoice();
        if (!SCHEMA.matcher(schema).matches()) {
            throw new IllegalArgumentException("'schema' must contain only lowercase letters, digits and '_'");
        }
        if (readers < 1 || readers > MAX_READERS) {
            throw new IllegalArgumentException("'readers' must be between 1 and " + MAX_READERS);
        }
        if (migrator.filter(login -> login.user().equals(user)).isPresent()) {
            throw new IllegalArgumentException(
                    "'migrator' must be omitted, or name a different database user than 'user'");
        }
    }

    /**
     * Returns the name of the database schema for the access audit log. The log has its own schema, so that it survives
     * when the read model's schema is dropped.
     */
    public String auditSchema() {
        String suffix = "_reads";
        return schema.length() + suffix.length() <= MAX_NAME_LENGTH
                ? schema + suffix
                : schema.substring(0, 40) + "_"
                        + Digest.of(schema.getBytes(UTF_8)).hex().substring(0, 16) + suffix;
    }

    /** A PostgreSQL role and its password. */
    public record Login(String user, Optional<Secret> password) {}

    /**
     * Database timeouts, each at least one second.
     *
     * @param connection how long to wait for a free connection, or for a new one to open
     * @param statement how long a statement can run before the server cancels it
     * @param lock how long to wait for another replica's lock before the server cancels the wait
     * @param idleInTransaction how long a transaction can be idle before the server rolls it back
     * @param socket how long to wait for any response; must be longer than the statement and lock timeouts
     * @param start how long to wait for the server when the service starts
     */
    public record Timeouts(
            @Default("5s") Duration connection,
            @Default("30s") Duration statement,
            @Default("30s") Duration lock,
            @Default("1m") Duration idleInTransaction,
            @Default("90s") Duration socket,
            @Default("2m") Duration start) {
        private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

        public Timeouts {
            for (Duration each : new Duration[] {connection, statement, lock, idleInTransaction, socket, start}) {
                if (each.compareTo(MIN_TIMEOUT) < 0) {
                    throw new IllegalArgumentException("every database timeout must be at least 1s");
                }
            }
            if (socket.compareTo(statement) <= 0 || socket.compareTo(lock) <= 0) {
                throw new IllegalArgumentException(
                        "the 'socket' timeout must be longer than the 'statement' and 'lock' timeouts");
            }
        }
    }
}
