package health.countersign.platform.client;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoundedHttpClientTest {
    private static final int CONNECTIONS = 32;

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final List<HttpServerRequest> received = new CopyOnWriteArrayList<>();
    private final BoundedHttpClient client = new BoundedHttpClient(vertx, Duration.ofMinutes(1), 1_000);
    private final String server = "http://127.0.0.1:"
            + await(vertx.createHttpServer().requestHandler(received::add).listen(0, "127.0.0.1"))
                    .actualPort();

    @Test
    void saysWhyACertificateWasRejected(@TempDir Path folder) throws Exception {
        HttpServer untrusted = vertx.createHttpServer(
                TestCertificate.create(folder, "localhost").serverOptions());
        String url = "https://localhost:"
                + await(untrusted.requestHandler(received::add).listen(0, "127.0.0.1"))
                        .actualPort();

        for (Future<?> request : List.of(
                client.get(url, Map.of()),
                client.download(url, Map.of(), status -> {}, body -> Future.succeededFuture()))) {
            until(request::isComplete);
            assertThat(request.cause())
                    .hasMessageContainingAll("certificate was rejected", "certification path", "network.trust");
        }
    }

    @Test
    void requestThatTimesOutWhileWaitingForAConnectionIsNeverSent() {
        IntStream.range(0, CONNECTIONS).forEach(i -> client.get(server + "/held", Map.of()));
        until(() -> received.size() == CONNECTIONS);

        Future<BoundedHttpClient.Reply> abandoned =
                client.withTimeout(Duration.ofMillis(50)).get(server + "/abandoned", Map.of());
        until(abandoned::isComplete);
        client.get(server + "/wanted", Map.of());
        received.get(0).response().end();
        until(() -> received.size() > CONNECTIONS);

        assertThat(abandoned.cause()).isInstanceOf(TimeoutException.class);
        assertThat(received.get(CONNECTIONS).path()).isEqualTo("/wanted");
    }
}
