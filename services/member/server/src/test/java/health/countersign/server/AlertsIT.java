package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import health.countersign.server.PrometheusScraperFixture.Target;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a service keeps running while a dependency is unavailable, and that a real Prometheus raises the alerts.
 */
@LongRunning
class AlertsIT {

    @TempDir
    private Path directory;

    private EmbeddedConsortium consortium;
    private PrometheusScraperFixture prometheus;

    @BeforeEach
    void start() throws Exception {
        consortium = new EmbeddedConsortium(directory);
        consortium.start("clinic");
        Path dataDirectory = Files.createDirectory(directory.resolve("prometheus"));
        List<Target> targets = List.of(new Target(consortium.managementPort("clinic"), "clinic", "medical"));
        prometheus = TestPrerequisiteCheck.require(
                () -> Uncheck.get(() -> new PrometheusScraperFixture(dataDirectory, targets)));
    }

    @AfterEach
    void stop() throws Exception {
        if (prometheus != null) {
            prometheus.close();
        }
        consortium.close();
    }

    @Test
    void alertsFireWhileServiceStaysReady() throws Exception {
        until(() -> prometheus.value("countersign_available{part=\"log\"}").equals("1"));
        assertThat(prometheus.value("sum(countersign_log_parked_total)")).isEqualTo("0");
        until(() -> Collections.disjoint(prometheus.firing(), Set.of("CountersignKafkaAway", "CountersignLedgerAway")));

        consortium.broker.close();

        until(() -> prometheus.firing().contains("CountersignKafkaAway"));
        HttpResponse<Buffer> health = consortium.health("clinic");
        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(health.bodyAsString()).contains("\"log\":\"down\"", "Kafka is unavailable");

        HttpResponse<Buffer> timedOut =
                await(consortium.post("clinic", "/v1/cards", MemberApiTestBase.change(MemberApiTestBase.patient("p"))));
        assertThat(timedOut.bodyAsString()).contains("Kafka is unavailable");

        await(consortium.node.close());

        until(() -> prometheus.firing().contains("CountersignLedgerAway"));
        assertThat(consortium.readiness("clinic")).isEqualTo(200);
    }
}
