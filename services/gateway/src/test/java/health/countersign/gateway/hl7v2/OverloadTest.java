package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.cda.ExampleDocuments.document;
import static health.countersign.gateway.cda.ExampleDocuments.problem;
import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a slow service delays the gateway's deliveries, but neither starves them nor gets additional work. */
@Tag("campaign")
class OverloadTest {
    private static final int BACKLOG = 12;

    private GatewayFixture fixture;
    private StubProposals proposals;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
        proposals = fixture.service.proposals;
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    @Test
    void committedDocumentDoesNotWaitForTheBacklogOfNewDocuments() {
        fixture.stop();
        fixture.start(Map.of("delivery", Map.of("parallel", 1, "longest-pause", "100ms")));
        String slow = sendDocument("slow", "UNDECIDED");
        until(() -> report(slow).path("state").asText().equals("waiting"));
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Void> occupied = holdRequestsAbout("new0", released);
        List<String> backlog = IntStream.range(0, BACKLOG)
                .mapToObj(index -> sendDocument("new" + index, "Asthma"))
                .toList();
        until(occupied::isDone);

        proposals.changes.get(0).state().set("committed");
        fixture.advanceClock(Duration.ofSeconds(1));
        released.complete(null);

        backlog.forEach(this::awaitDelivered);
        awaitDelivered(slow);
        assertThat(patientsInOrderOfTheirConditions()).startsWith("new0", "slow", "new1");
    }

    @Test
    void asksForTheOutcomeOfAnUndecidedChangeInsteadOfWritingAgain() {
        String slow = sendDocument("slow", "UNDECIDED");
        until(() -> report(slow).path("state").asText().equals("waiting"));
        List<String> paths = new CopyOnWriteArrayList<>();
        fixture.service.interceptor.set(context -> {
            paths.add(context.request().path());
            context.next();
        });

        until(() ->
                paths.stream().filter(path -> !path.startsWith("/v1/message-")).count() >= 2);

        assertThat(paths).noneMatch(path -> path.startsWith("/fhir"));
        assertThat(report(slow).path("reason").asText())
                .startsWith("undecided: ")
                .contains("hospital-b");
        proposals.changes.get(0).state().set("committed");
        awaitDelivered(slow);
        assertThat(proposals.changes).hasSize(1);
    }

    @Test
    void doesNotResendAWriteAtOnceThatTheServiceIsStillProcessing() throws IOException {
        failFirstWrite(context -> context.response().setStatusCode(504).end(issue("timeout")));
        String message = message("ADT^A31", "1");

        fixture.deliver(message);

        assertThat(fixture.report(message).path("tries").asInt()).isEqualTo(2);
    }

    @Test
    void startsNoDeliveryBeforeTheTimeInRetryAfter() throws IOException {
        failFirstWrite(context -> context.response()
                .setStatusCode(503)
                .putHeader("retry-after", "240")
                .end(issue("too-many-changes")));
        String first = message("ADT^A31", "1");
        String second = message("ADT^A31", "2");
        fixture.send(first);
        fixture.await(first, "waiting");

        fixture.send(second);

        GatewayFixture.await()
                .during(Duration.ofSeconds(1))
                .atMost(Duration.ofSeconds(30))
                .until(() -> fixture.service.writes.get() == 0);
        fixture.advanceClock(Duration.ofMinutes(4));
        fixture.await(first, "delivered");
        fixture.await(second, "delivered");
    }

    @Test
    void outageOfAnotherOrganizationDoesNotPauseOtherMessages() throws IOException {
        failFirstWrite(context -> context.response()
                .setStatusCode(503)
                .putHeader("retry-after", "240")
                .end(issue("citation-missing")));
        fixture.send(message("ADT^A31", "1"));

        fixture.deliver(message("ADT^A31", "2"));

        assertThat(fixture.service.writes).hasPositiveValue();
    }

    @Test
    void sendsNoFurtherSearchesOfAnAttemptThatHasFailed() throws IOException {
        fixture.deliver(message("ADT^A31", "1"));
        AtomicInteger searches = new AtomicInteger();
        fixture.service.interceptor.set(context -> {
            if (context.request().path().equals("/fhir/Observation/_search")) {
                searches.incrementAndGet();
                context.response()
                        .setStatusCode(503)
                        .putHeader("retry-after", "240")
                        .end(issue("unavailable"));
            } else {
                context.next();
            }
        });
        String results = IntStream.range(0, 300)
                .mapToObj(index -> "OBX|" + (index + 1) + "|ST|K" + index + "||fine||||||F")
                .collect(Collectors.joining("\r"));
        String message = message("ORU^R01", "1", "OBR|1||A|Panel", results);

        fixture.send(message);

        fixture.await(message, "waiting");
        assertThat(searches).hasValue(1);
    }

    /** Holds the requests that name a patient until their release. The result completes when the first is held. */
    private CompletableFuture<Void> holdRequestsAbout(String patient, CompletableFuture<Void> released) {
        CompletableFuture<Void> held = new CompletableFuture<>();
        fixture.service.interceptor.set(context -> {
            if (context.request().path().startsWith("/fhir")
                    && String.valueOf(context.body().asString()).contains(patient)) {
                Future.fromCompletionStage(released, Vertx.currentContext()).onSuccess(v -> context.next());
                held.complete(null);
            } else {
                context.next();
            }
        });
        return held;
    }

    private void failFirstWrite(Handler<RoutingContext> failure) {
        AtomicInteger writes = new AtomicInteger();
        fixture.service.interceptor.set(context -> {
            if (context.request().path().equals("/fhir") && writes.getAndIncrement() == 0) {
                failure.handle(context);
            } else {
                context.next();
            }
        });
    }

    private static String issue(String code) {
        return "{\"issue\":[{\"details\":{\"coding\":[{\"code\":\"" + code + "\"}]}}]}";
    }

    private List<String> patientsInOrderOfTheirConditions() {
        return List.copyOf(fixture.service.resources.values()).stream()
                .filter(resource -> resource.path("resourceType").asText().equals("Condition"))
                .map(condition -> fixture.service.resources.get(
                        condition.at("/subject/reference").asText()))
                .map(patient -> patient.at("/identifier/0/value").asText())
                .toList();
    }

    /** Sends a document with one problem, and returns the path of its message. */
    private String sendDocument(String patient, String problem) {
        String xml = document("", problem("", "195967001", problem)).replace("P1", patient);
        String accepted = fixture.http("POST", "/v1/documents", xml).body();
        return "/v1/messages/" + StubService.json(accepted).path("message").asText();
    }

    private JsonNode report(String path) {
        return StubService.json(fixture.http("GET", path, "").body());
    }

    private void awaitDelivered(String path) {
        until(() -> report(path).path("state").asText().equals("delivered"));
    }

    private static void until(Callable<Boolean> condition) {
        GatewayFixture.await()
                .pollInterval(Duration.ofMillis(20))
                .atMost(GatewayFixture.TIMEOUT)
                .until(condition);
    }
}
