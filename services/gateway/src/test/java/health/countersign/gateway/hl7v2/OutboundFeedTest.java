package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.hl7v2.feed.VersionedServer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a feed follows the committed changes, with stubs of the notification and the organization's service. */
class OutboundFeedTest {
    private static final String PENDING = "{'changes': [{'final': false}]}";

    /** The JSON responses of the organization's service, by path. */
    private final Map<String, String> responses = new ConcurrentHashMap<>();

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> cursors = new CopyOnWriteArrayList<>();

    /** The authors of the changes {@code c1}, {@code c2} and so on. */
    private final List<String> authors = new CopyOnWriteArrayList<>();

    private GatewayFixture fixture;
    private MllpReceiverStub ward;
    private Map<String, Object> settings;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
        fixture.stop();
        ward = new MllpReceiverStub(fixture.vertx);
        String address = "http://127.0.0.1:"
                + fixture.vertx
                        .createHttpServer()
                        .requestHandler(this::respond)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        settings = Map.of(
                "service",
                address,
                "feeds",
                Map.of("ward", Map.of("host", "127.0.0.1", "port", ward.port, "events", address)));
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    @Test
    void skipsOwnAndHiddenChangesWithoutRetrying() {
        authors.addAll(List.of("hospital-a", "hospital-b", "hospital-b", "hospital-b"));
        publish("c1");
        responses.put("/v1/trace/c2", "{'settled': true, 'changes': []}");
        responses.put("/v1/trace/c3", "{'changes': [{'final': true, 'content': 'closed'}]}");
        publish("c4");

        fixture.start(settings);

        assertThat(ward.await(1)).singleElement().asString().contains("|hospital-b|", "PID|1||c4^");
        assertThat(requests).containsOnlyOnce("/v1/trace/c2", "/v1/trace/c3").doesNotContain("/fhir/Provenance/c1");
    }

    @Test
    void waitsForAChangeThatTheServiceStillExpectsAndKeepsTheOrder() {
        authors.addAll(List.of("hospital-b", "hospital-b"));
        responses.put("/v1/trace/c1", PENDING);
        publish("c2");

        fixture.start(settings);
        GatewayFixture.await()
                .atMost(GatewayFixture.TIMEOUT)
                .until(() -> Collections.frequency(requests, "/v1/trace/c1") > 1);
        assertThat(requests).doesNotContain("/fhir/Provenance/c2");
        publish("c1");

        assertThat(String.join("", ward.await(2))).containsSubsequence("PID|1||c1^", "PID|1||c2^");
    }

    @Test
    void resumesAfterTheLastQueuedChangeWhenRestarted() {
        authors.add("hospital-b");
        publish("c1");
        fixture.start(settings);
        GatewayFixture.await().atMost(GatewayFixture.TIMEOUT).until(() -> cursors.contains("1"));
        fixture.stop();
        authors.add("hospital-b");
        publish("c2");

        fixture.start(settings);

        GatewayFixture.await().atMost(GatewayFixture.TIMEOUT).until(() -> cursors.contains("2"));
        assertThat(requests).containsOnlyOnce("/fhir/Provenance/c1", "/fhir/Provenance/c2");
    }

    /** Makes a change readable. The change registers a Patient whose identifier is the id of the change. */
    private void publish(String change) {
        responses.put("/fhir/Patient/" + change, VersionedServer.patient(change, ""));
        responses.put(
                "/fhir/Provenance/" + change,
                "{'resourceType': 'Provenance', 'id': '%s', 'target': [{'reference': 'Patient/%s'}]}"
                        .formatted(change, change));
    }

    private void respond(HttpServerRequest request) {
        if (request.path().equals("/v1/events")) {
            stream(request);
            return;
        }
        requests.add(request.path());
        request.response()
                .setStatusCode(responses.containsKey(request.path()) ? 200 : 404)
                .end(responses.getOrDefault(request.path(), "{}").replace('\'', '"'));
    }

    private void stream(HttpServerRequest request) {
        String cursor = request.getParam("cursor");
        cursors.add(cursor);
        StringBuilder events = new StringBuilder(": open\n\n");
        for (int next = cursor.matches("\\d+") ? Integer.parseInt(cursor) + 1 : 1; next <= authors.size(); next++) {
            events.append("id: %d\nevent: notification\ndata: {\"data\": {\"change\": \"c%d\", \"author\": \"%s\"}}\n\n"
                    .formatted(next, next, authors.get(next - 1)));
        }
        request.response().setChunked(true).write(events.toString());
    }
}
