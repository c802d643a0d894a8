package health.countersign.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.member.store.engine.Durability;
import health.countersign.member.store.engine.StoreSettings;
import health.countersign.processes.LongCampaign;
import health.countersign.processes.RealPart;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that goes on without a part that is away, and a real Prometheus that notices. */
@LongCampaign
class AlertsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    private Path directory;

    private Laptop laptop;
    private PrometheusServer prometheus;

    @BeforeEach
    void start() throws Exception {
        laptop = new Laptop(directory, id -> StoreSettings.sqlite(Laptop.file(directory, id), Durability.PROCESS));
        laptop.start("clinic");
        Path place = Files.createDirectory(directory.resolve("prometheus"));
        prometheus = RealPart.require(() -> server(place));
    }

    @AfterEach
    void stop() throws Exception {
        if (prometheus != null) {
            prometheus.close();
        }
        laptop.close();
    }

    @Test
    void somebodyIsWokenWhileTheServiceStillAnswersThoseWhoRead() throws Exception {
        await().atMost(PATIENCE)
                .until(() ->
                        prometheus.value("countersign_available{part=\"log\"}").equals("1"));
        assertThat(prometheus.value("sum(countersign_log_parked_total)")).isEqualTo("0");
        await().atMost(PATIENCE)
                .until(() -> Collections.disjoint(
                        prometheus.firing(), Set.of("CountersignKafkaAway", "CountersignLedgerAway")));

        laptop.broker.close();

        await().atMost(PATIENCE).until(() -> prometheus.firing().contains("CountersignKafkaAway"));
        HttpResponse<Buffer> health = laptop.health("clinic");
        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(health.bodyAsString()).contains("\"log\":\"down\"", "Kafka does not respond");

        HttpResponse<Buffer> late = Laptop.await(laptop.post("clinic", "/v1/cards", Ward.change(Ward.patient("p"))));
        assertThat(late.bodyAsString()).contains("Kafka does not respond");

        Laptop.await(laptop.node.close());

        await().atMost(PATIENCE).until(() -> prometheus.firing().contains("CountersignLedgerAway"));
        assertThat(laptop.readiness("clinic")).isEqualTo(200);
    }

    private PrometheusServer server(Path place) {
        try {
            return new PrometheusServer(place, laptop.managementPort("clinic"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
