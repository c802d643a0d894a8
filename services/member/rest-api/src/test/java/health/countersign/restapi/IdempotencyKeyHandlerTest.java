package health.countersign.restapi;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.http.Problems;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdempotencyKeyHandlerTest {
    private static final ChangeId CHANGE = new ChangeId("ab".repeat(32));

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final AtomicInteger submitted = new AtomicInteger();

    /** Holds back the submissions, if a test replaces it with an incomplete future. */
    private volatile Future<Void> released = Future.succeededFuture();

    private Database database;
    private int port;

    @TempDir
    Path directory;

    @BeforeEach
    void serve() throws Exception {
        database = Database.open(TestStoreFactory.in(directory));
        StoreExecutor store = new StoreExecutor(vertx, "clinic", database);
        IdempotencyKeyHandler idempotency =
                new IdempotencyKeyHandler(store, InstantSource.fixed(Instant.parse("2026-03-01T12:00:00Z")));
        Caller caller = new Caller(new OrganizationId("clinic"), Set.of(), "dr-who", Instant.now());
        HttpSettings settings = new HttpSettings(
                "127.0.0.1",
                0,
                2_000,
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                Optional.empty(),
                Optional.empty());
        Router router = HttpServerFactory.router(vertx, settings);
        router.post("/changes")
                .handler(context -> idempotency
                        .submitOnce(context, caller, responseRecorder -> submit(store, responseRecorder))
                        .onSuccess(response -> response.send(context))
                        .onFailure(context::fail));
        port = await(HttpServerFactory.serve(vertx, router, settings)).actualPort();
    }

    /** Simulates a submission that fails on the first call. */
    private Future<ApiResponse> submit(StoreExecutor store, IdempotencyKeyHandler.ResponseRecorder responseRecorder) {
        int number = submitted.incrementAndGet();
        if (number == 1) {
            return Future.failedFuture(Problems.unavailable("not yet"));
        }
        ApiResponse response = ApiResponse.json(
                        202, new JsonObject().put("number", number).toBuffer())
                .with("location", "/v1/proposals/" + number);
        return released.compose(v -> store.write(session -> {
            responseRecorder.store(session, CHANGE, response);
            return response;
        }));
    }

    @AfterEach
    void close() {
        await(vertx.close());
        database.close();
    }

    @Test
    void failedRequestCanBeRetriedWithSameKey() {
        assertThat(code(send("a", "k"))).isEqualTo("503 unavailable");
        assertThat(send("a", "k").statusCode()).isEqualTo(202);
    }

    @Test
    void repeatedRequestIsSubmittedOnceAndGetsSameResponse() {
        submitted.set(1);

        HttpResponse<Buffer> first = send("a", "k");
        HttpResponse<Buffer> again = send("a", "k");

        assertThat(first.getHeader("location")).isEqualTo("/v1/proposals/2");
        assertThat(again.getHeader("location")).isEqualTo("/v1/proposals/2");
        assertThat(again.bodyAsString()).isEqualTo(first.bodyAsString());
        assertThat(submitted).hasValue(2);
    }

    @Test
    void rejectsConcurrentRepeatAndKeyReuse() {
        submitted.set(1);
        Promise<Void> release = Promise.promise();
        released = release.future();
        List<Future<HttpResponse<Buffer>>> concurrent = List.of(request("a", "k"), request("a", "k"));
        until(() -> submitted.get() == 3);
        release.complete();

        assertThat(concurrent.stream().map(response -> code(await(response))))
                .containsExactlyInAnyOrder("202 null", "409 idempotency-running");
        assertThat(code(send("b", "k"))).isEqualTo("422 idempotency-mismatch");
        assertThat(code(send("a", "é"))).isEqualTo("400 malformed");
    }

    @Test
    void aRequestIsInProgressUntilTheLogHasItsProposal() {
        submitted.set(1);
        send("a", "k");
        OutboxRecord outboxRecord = new OutboxRecord(CHANGE, 0, CardId.random(), Bytes.of(new byte[1]));
        database.write(session -> {
                    new ProposalOutbox(session).add(outboxRecord);
                    return true;
                })
                .join();

        assertThat(code(send("a", "k"))).isEqualTo("409 idempotency-running");
    }

    private HttpResponse<Buffer> send(String body, String key) {
        return await(request(body, key));
    }

    private Future<HttpResponse<Buffer>> request(String body, String key) {
        return client.post(port, "127.0.0.1", "/changes")
                .putHeader("idempotency-key", key)
                .sendBuffer(Buffer.buffer(body));
    }

    private static String code(HttpResponse<Buffer> response) {
        return response.statusCode() + " " + response.bodyAsJsonObject().getString("code");
    }
}
