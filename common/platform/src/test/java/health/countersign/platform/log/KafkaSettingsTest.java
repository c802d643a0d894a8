package health.countersign.platform.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaSettingsTest {
    private static final String PASSWORD = "canary-4711";

    @TempDir
    private Path directory;

    /** The settings of a service that uses the log. */
    record Service(KafkaSettings log) {}

    @Test
    void passesPasswordsToClientsButNeverPrintsThem() throws Exception {
        KafkaSettings settings = read("""
                log:
                  bootstrap-servers: broker:9093
                  client:
                    security.protocol: SSL
                    ssl.keystore.password: %s
                """.formatted(PASSWORD));

        assertThat(settings.common())
                .containsEntry("security.protocol", "SSL")
                .containsEntry("ssl.keystore.password", PASSWORD);
        assertThat(settings.toString()).doesNotContain(PASSWORD);
    }

    @Test
    void rejectsNonTransportPropertyWithoutPrintingItsValue() {
        assertThatThrownBy(() -> read("""
                        log:
                          bootstrap-servers: broker:9093
                          client:
                            acks: %s
                        """.formatted(PASSWORD)))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("transport and authentication")
                .hasMessageNotContaining(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bootstrap-servers: broker:9092",
                "bootstrap-servers: ['127.0.0.1:9092', '192.0.2.1:9092']",
                "bootstrap-servers: ['localhost:9092,broker:9092']",
                "bootstrap-servers: 127.0.0.1.example:9092",
                "bootstrap-servers: localhost.example:9092",
                "bootstrap-servers: 'SSL://broker:9093'",
                "bootstrap-servers: broker:9092, client: {security.protocol: PLAINTEXT}",
                "bootstrap-servers: broker:9092, client: {security.protocol: SASL_PLAINTEXT}",
                "bootstrap-servers: broker:9093, client: {ssl.truststore.type: PEM}"
            })
    void rejectsPlaintextBeyondLoopbackUnlessItIsAllowed(String settings) throws Exception {
        assertThatThrownBy(() -> read("log: {%s}".formatted(settings)))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("security.protocol: SSL", "kafka.allow-plaintext: true");
        assertThat(read("log: {%s, allow-plaintext: true}".formatted(settings)).allowPlaintext())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bootstrap-servers: ['LOCALHOST:9092', '127.0.0.2:9092, [::1]:9092', 'PLAINTEXT://127.0.0.1:9092']",
                "bootstrap-servers: broker:9093, client: {security.protocol: sasl_ssl}"
            })
    void acceptsLoopbackOrTls(String settings) throws Exception {
        assertThat(read("log: {%s}".formatted(settings)).allowPlaintext()).isFalse();
    }

    @Test
    void rejectsPlaintextClusterThatAdvertisesAnotherMachine() {
        Node local = new Node(1, "127.0.0.1", 9092);

        assertThat(Topics.requireLoopback(List.of(local)).succeeded()).isTrue();
        assertThat(Topics.requireLoopback(List.of(local, new Node(2, "k2.example", 9092)))
                        .cause())
                .hasMessageContainingAll("(k2.example)", "kafka.allow-plaintext: true");
    }

    private KafkaSettings read(String yaml) throws Exception {
        Path file = Files.writeString(directory.resolve("settings.yaml"), yaml);
        return Settings.read(Service.class, Optional.of(file), Map.of()).log();
    }
}
