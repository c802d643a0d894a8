package health.countersign.app.consortium;

import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.PostgresUrl;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The connection settings for the infrastructure that the organizations' programs use: Kafka, the ledger and the
 * databases.
 *
 * @param brokers the Kafka addresses, as {@code host:port}
 * @param minBatchInterval the minimum interval between batches. The interval exists because a multi-node ledger works
 *     best with few, large transactions.
 * @param kafkaClient Kafka's transport and authentication properties. If a key ends in {@code -file}, its value names a
 *     file that contains the real value.
 * @param allowsKafkaPlaintext whether the programs may use brokers on other machines without TLS
 * @param store an organization's database settings, in the format that the organization's service expects in its
 *     settings file
 * @param isPlain whether the setup uses SQLite and no Kafka authentication. Only such a setup can use the embedded
 *     Kafka broker and ledger node.
 */
public record InfrastructureEndpoints(
        List<String> brokers,
        List<LedgerAddress> ledger,
        Duration minBatchInterval,
        BiFunction<OrganizationId, ProgramKind, Map<String, String>> kafkaClient,
        boolean allowsKafkaPlaintext,
        Function<OrganizationId, Map<String, Object>> store,
        boolean isPlain) {
    /** The database settings for a service that stores its data in a SQLite file in the organization's folder. */
    public static final Map<String, Object> SQLITE_STORE = Map.of("sqlite", Map.of("file", "view/view.db"));

    private static final Pattern POSTGRES_SERVER = Pattern.compile("(jdbc:postgresql://[^/?]*)(\\?.*|)");

    /** The addresses of a ledger node's API and event stream. */
    public record LedgerAddress(URI api, URI stream) {}

    /**
     * Returns the settings for a single machine: no authentication, and a SQLite file as each organization's database.
     */
    public static InfrastructureEndpoints plain(List<String> brokers, List<LedgerAddress> ledger) {
        return new InfrastructureEndpoints(
                brokers, ledger, Duration.ZERO, (id, program) -> Map.of(), false, id -> SQLITE_STORE, true);
    }

    /**
     * Returns a copy of these settings in which the organizations' databases are on the given PostgreSQL server. The
     * server is given as a URL such as {@code jdbc:postgresql://db.example:5432?sslmode=verify-full}.
     *
     * @throws IllegalArgumentException if the URL names a database, or if a service would reject it
     */
    public InfrastructureEndpoints onPostgres(String server) {
        Matcher parts = POSTGRES_SERVER.matcher(server);
        if (!parts.matches()) {
            throw new IllegalArgumentException("the PostgreSQL URL must have the form"
                    + " jdbc:postgresql://HOST:PORT?PARAMETERS, without a database name");
        }
        String databases = parts.group(1) + "/";
        String query = parts.group(2);
        new PostgresUrl(databases + query).requireTlsChoice();
        return new InfrastructureEndpoints(
                brokers,
                ledger,
                minBatchInterval,
                kafkaClient,
                allowsKafkaPlaintext,
                id -> PostgresProvisioning.settings(id, databases + id + query),
                false);
    }

    /**
     * Returns a copy of these settings in which each program connects to Kafka with TLS and its own certificate.
     *
     * @param directory contains {@code ca.pem}, and a PEM file named after each program's Kafka principal
     * @throws IllegalArgumentException if the directory has no {@code ca.pem}
     */
    public InfrastructureEndpoints withKafkaCertificates(Path directory) {
        Path authority = directory.toAbsolutePath().normalize().resolve("ca.pem");
        if (!Files.isRegularFile(authority)) {
            throw new IllegalArgumentException(
                    "the certificate of Kafka's certificate authority is missing: " + authority);
        }
        BiFunction<OrganizationId, ProgramKind, Map<String, String>> client = (id, program) -> new TreeMap<>(Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location",
                        authority.resolveSibling(program.principal(id) + ".pem").toString(),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", authority.toString()));
        return new InfrastructureEndpoints(brokers, ledger, minBatchInterval, client, false, store, false);
    }

    /** Returns a copy of these settings in which the programs may use brokers on other machines without TLS. */
    public InfrastructureEndpoints withKafkaPlaintext() {
        return new InfrastructureEndpoints(brokers, ledger, minBatchInterval, kafkaClient, true, store, isPlain);
    }

    /** Returns a copy with a different minimum interval between batches. */
    public InfrastructureEndpoints withMinBatchInterval(Duration interval) {
        return new InfrastructureEndpoints(
                brokers, ledger, interval, kafkaClient, allowsKafkaPlaintext, store, isPlain);
    }

    /** Returns a copy with different addresses for the ledger nodes. */
    public InfrastructureEndpoints withLedger(List<LedgerAddress> nodes) {
        return new InfrastructureEndpoints(
                brokers, nodes, minBatchInterval, kafkaClient, allowsKafkaPlaintext, store, isPlain);
    }
}
