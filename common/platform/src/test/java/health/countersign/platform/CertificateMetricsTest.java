package health.countersign.platform;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.log.KafkaSettings;
import health.countersign.processes.CommandRunner;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("campaign")
class CertificateMetricsTest {
    private static final String PASSWORD = "password";

    private final Vertx vertx = Vertx.vertx();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final CertificateMetrics metrics = new CertificateMetrics(vertx, registry, Duration.ofMillis(50));

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void followsRenewedKafkaCertificateButNotRenewedServerCertificate() throws IOException {
        Path store = createStore("kafka.p12", 10);
        Path chain = directory.resolve("server.pem");
        keytool("-exportcert -rfc -keystore kafka.p12 -file server.pem");
        Optional<Instant> first = Optional.of(Instant.parse("2030-01-11T00:00:00Z"));

        metrics.addKafka(kafka(store));
        await(metrics.addServer("http", Optional.of(chain)));

        until(() -> expiration("kafka").equals(first));
        assertThat(expiration("http")).isEqualTo(first);

        Files.move(createStore("renewed.p12", 20), store, ATOMIC_MOVE);
        keytool("-exportcert -rfc -keystore kafka.p12 -file server.pem");

        until(() -> expiration("kafka").equals(Optional.of(Instant.parse("2030-01-21T00:00:00Z"))));
        assertThat(expiration("http")).isEqualTo(first);
    }

    @Test
    void publishesNothingWithoutCertificate() {
        metrics.addKafka(KafkaSettings.at("127.0.0.1:1"));
        await(metrics.addServer("http", Optional.empty()));
        await(metrics.addServer("mllp-ward", Optional.of(directory.resolve("missing.pem"))));

        assertThat(registry.getMeters()).isEmpty();
    }

    private Optional<Instant> expiration(String use) {
        return Optional.ofNullable(registry.find("countersign.certificate.expiration.seconds")
                        .tag("use", use)
                        .gauge())
                .map(Gauge::value)
                .map(seconds -> Instant.ofEpochSecond(seconds.longValue()));
    }

    private static KafkaSettings kafka(Path store) {
        return KafkaSettings.at("127.0.0.1:1")
                .as(Map.of(
                        "ssl.keystore.type",
                        "PKCS12",
                        "ssl.keystore.location",
                        store.toString(),
                        "ssl.keystore.password",
                        PASSWORD));
    }

    private Path createStore(String name, int days) {
        keytool(
                "-genkeypair -keyalg EC -dname CN=clinic -keystore %s -validity %d".formatted(name, days),
                "-startdate",
                "2030/01/01 00:00:00");
        return directory.resolve(name);
    }

    private void keytool(String options, String... optionsWithSpaces) {
        Path program = Path.of(System.getProperty("java.home"), "bin", "keytool");
        String[] common = {program.toString(), "-J-Duser.timezone=UTC", "-storepass", PASSWORD};
        CommandRunner.run(
                directory,
                Stream.of(common, options.split(" ", -1), optionsWithSpaces)
                        .flatMap(Stream::of)
                        .toArray(String[]::new));
    }
}
