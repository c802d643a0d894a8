package health.countersign.platform.http;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeId;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.tracing.LoopbackCollector;
import health.countersign.platform.tracing.LoopbackCollector.ReceivedSpan;
import health.countersign.platform.tracing.SpanAttribute;
import health.countersign.platform.tracing.Tracer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.WebClient;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class RequestSpanTest {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CALLER = "b7ad6b7169203331";
    private static final String SAMPLED = "00-" + TRACE + "-" + CALLER + "-01";
    private static final String NOT_SAMPLED = "00-" + TRACE + "-" + CALLER + "-00";
    private static final ChangeId CHANGE = new ChangeId("0123456789abcdef".repeat(4));

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final LoopbackCollector collector = new LoopbackCollector(vertx);
    private final Tracer tracer =
            Tracer.open(collector.settings(100), "clinic", InstantSource.system(), new SimpleMeterRegistry());
    private int port;

    @BeforeEach
    void startApi() {
        HttpSettings settings = Settings.of(HttpSettings.class, Map.of("host", "127.0.0.1", "port", 0));
        Router router = HttpServerFactory.router(vertx, settings);
        RequestSpan.mount(router, tracer);
        router.get("/Patient/:id").handler(context -> context.response().end());
        router.post("/Patient").handler(context -> {
            RequestSpan.of(context).linkChange(CHANGE);
            context.response().end();
        });
        router.get("/files/*").handler(context -> context.response().end());
        router.get("/broken").handler(context -> context.fail(new IllegalStateException("Weber")));
        port = await(HttpServerFactory.serve(vertx, router, settings)).actualPort();
    }

    @AfterEach
    void stop() {
        await(tracer.close(vertx.getOrCreateContext()));
        await(vertx.close());
    }

    @Test
    void continuesTheCallersTraceAndLinksItWithTheChange() {
        send("POST", "/Patient", SAMPLED);

        ReceivedSpan request = collector.awaitSpan("POST /Patient", span -> true);
        ReceivedSpan submit = collector.awaitSpan("submit", span -> true);
        assertThat(request.traceId() + request.parentId()).isEqualTo(TRACE + CALLER);
        assertThat(CHANGE.hex()).startsWith(submit.traceId() + submit.parentId());
        assertThat(request.links()).containsExactly(submit.id());
        assertThat(submit.links()).containsExactly(request.id());
    }

    @Test
    void startsATraceWithTheIdOfTheResponseIfTheHeaderIsInvalid() {
        String traceId = send("GET", "/Patient/17", "Weber");

        ReceivedSpan request = collector.awaitSpan("GET /Patient/:id", span -> true);
        assertThat(request.traceId()).isEqualTo(traceId);
        assertThat(request.parentId()).isEmpty();
        assertThat(request.get(SpanAttribute.HTTP_STATUS)).isEqualTo("200");
    }

    @Test
    void recordsARequestThatTheCallerDoesNotSampleOnlyIfAChangeLinksToIt() {
        send("GET", "/Patient/17", NOT_SAMPLED);
        send("POST", "/Patient", NOT_SAMPLED);

        collector.awaitSpan("POST /Patient", span -> true);
        assertThat(collector.spans()).extracting(ReceivedSpan::name).containsExactly("submit", "POST /Patient");
    }

    @Test
    void exportsNoTextOfARequestOrAnException() {
        send("GET", "/Patient/Weber?name=Weber", SAMPLED);
        send("GET", "/Weber", SAMPLED);
        send("GET", "/Patient/Weber%zz", SAMPLED);
        send("Weber", "/Patient/17", SAMPLED);
        send("GET", "/broken", SAMPLED);
        send("GET", "/files/Weber/scan", SAMPLED);

        until(() -> collector.spans().size() == 6);
        assertThat(collector.spans())
                .extracting(span ->
                        span.name() + " " + span.get(SpanAttribute.HTTP_STATUS) + (span.failed() ? " failed" : ""))
                .containsExactlyInAnyOrder(
                        "GET /Patient/:id 200",
                        "GET 404",
                        "GET /Patient/:id 400",
                        "HTTP 405",
                        "GET /broken 500 failed",
                        "GET /files/* 200");
        assertThat(collector.everything()).doesNotContainIgnoringCase("Weber");
    }

    /** Sends a request and returns the trace id of the response. */
    private String send(String method, String path, String traceParent) {
        return await(client.request(HttpMethod.valueOf(method), port, "127.0.0.1", path)
                        .putHeader("traceparent", traceParent)
                        .putHeader("tracestate", "patient=Weber")
                        .putHeader("user-agent", "Weber")
                        .send())
                .getHeader("x-trace-id");
    }
}
