package health.countersign.platform.tracing;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import health.countersign.platform.tracing.LoopbackCollector.ReceivedSpan;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

@Tag("campaign")
class TracerTest {
    private static final ChangeId CHANGE = change(0);

    private final Vertx vertx = Vertx.vertx();
    private final LoopbackCollector collector = new LoopbackCollector(vertx);
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final Logger logger = (Logger) LoggerFactory.getLogger(CollectorExporter.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void captureLog() {
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(log);
        logger.setLevel(null);
        await(vertx.close());
    }

    @Test
    void programsInOneJvmAddToTheSameTraceAndExportToTheirOwnCollectors() {
        LoopbackCollector other = new LoopbackCollector(vertx);
        Tracer author = open(collector.settings(100), "hospital-a");
        Tracer reviewer = open(other.settings(100), "clinic");

        author.start(SpanType.PROPOSE, CHANGE).set(SpanAttribute.LANE, 3).end();
        reviewer.start(SpanType.REVIEW, CHANGE).fail("kafka-unavailable").end();
        close(author);
        close(reviewer);
        until(() -> !collector.requests().isEmpty() && !other.requests().isEmpty());

        String trace = CHANGE.hex().substring(0, 32);
        String root = CHANGE.hex().substring(32, 48);
        Map<String, String> attributes = Map.of("countersign.change", CHANGE.hex(), "countersign.lane", "3");
        assertThat(collector.spans())
                .containsExactly(
                        new ReceivedSpan("hospital-a", "propose", trace, root, "", attributes, List.of(), false));
        assertThat(other.spans())
                .singleElement()
                .extracting(ReceivedSpan::service, ReceivedSpan::traceId, ReceivedSpan::parentId, ReceivedSpan::failed)
                .containsExactly("clinic", trace, root, true);
        assertThat(collector.requests().get(0).path()).isEqualTo("/v1/traces");
    }

    @Test
    void usesTheConfiguredPathAndAuthorization() {
        Map<String, String> settings =
                Map.of("endpoint", collector.endpoint() + "/otlp", "authorization", "Bearer abc");
        Tracer tracer = open(Settings.of(TracingSettings.class, settings), "clinic");

        tracer.start(SpanType.APPLY, CHANGE).end();
        close(tracer);
        until(() -> !collector.requests().isEmpty());

        assertThat(collector.requests().get(0).path()).isEqualTo("/otlp");
        assertThat(collector.requests().get(0).getHeader("authorization")).isEqualTo("Bearer abc");
    }

    @Test
    void higherPercentageSamplesEveryChangeThatALowerOneSamples() {
        Tracer few = open(collector.settings(10), "few");
        Tracer many = open(collector.settings(50), "many");

        IntStream.range(0, 1_000).mapToObj(TracerTest::change).forEach(change -> {
            few.start(SpanType.REVIEW, change).end();
            many.start(SpanType.REVIEW, change).end();
        });
        close(few);
        close(many);

        eventually(() -> {
            assertThat(traces("few")).hasSizeBetween(70, 130);
            assertThat(traces("many")).hasSizeBetween(450, 550).containsAll(traces("few"));
        });
    }

    @Test
    void reportsRefusedSpansOnceAndRecovers() {
        Tracer tracer = open(collector.settings(100), "clinic");
        collector.respondWith(401);
        for (int lost = 1; lost <= 2; lost++) {
            double expected = lost;
            tracer.start(SpanType.REVIEW, CHANGE).end();
            until(() -> dropped() == expected);
        }

        collector.respondWith(200);
        tracer.start(SpanType.APPLY, CHANGE).end();
        close(tracer);

        eventually(() ->
                assertThat(collector.spans()).extracting(ReceivedSpan::name).containsExactly("apply"));
        assertThat(log.list)
                .filteredOn(event -> event.getMessage().startsWith("failed to export"))
                .flatExtracting(ILoggingEvent::getKeyValuePairs)
                .extracting(pair -> pair.value)
                .containsOnlyOnce("HTTP 401");
    }

    @Test
    void dropsSpansInsteadOfWaitingForACollectorThatDoesNotRespond() {
        Tracer tracer = open(collector.settings(100), "clinic");
        collector.hang();
        tracer.start(SpanType.PROPOSE, CHANGE).end();
        until(() -> !collector.requests().isEmpty());

        IntStream.range(0, CollectorExporter.MAX_QUEUED + 1_000)
                .forEach(index -> tracer.start(SpanType.REVIEW, CHANGE).end());

        assertThat(dropped()).isPositive();
        close(tracer);
    }

    @Test
    void loadsNoOpenTelemetryClassWhileOff() throws Exception {
        URL[] classes = {location(Tracer.class), location(TracerTest.class)};
        try (URLClassLoader loader = new WithoutOpenTelemetry(classes)) {
            ((Runnable) loader.loadClass(TraceWhileOff.class.getName())
                            .getConstructor()
                            .newInstance())
                    .run();
        }
    }

    /** Uses a tracer with the default settings. */
    public static final class TraceWhileOff implements Runnable {
        @Override
        public void run() {
            TracingSettings defaults = Settings.of(TracingSettings.class, Map.of());
            Tracer tracer = Tracer.open(defaults, "clinic", InstantSource.system(), new SimpleMeterRegistry());
            Span span = tracer.start(SpanType.REVIEW, new ChangeId("ab".repeat(32)));
            span.since(tracer.now()).set(SpanAttribute.LANE, 1).end();
            assertThat(span.headers()).isEmpty();
            assertThat(Tracer.class.getClassLoader()).isInstanceOf(URLClassLoader.class);
        }
    }

    /** Loads the tracing package again, and refuses to load OpenTelemetry for it. */
    private static final class WithoutOpenTelemetry extends URLClassLoader {
        WithoutOpenTelemetry(URL[] classes) {
            super(classes, TracerTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            assertThat(name).doesNotStartWith("io.opentelemetry");
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            return name.startsWith(Tracer.class.getPackageName()) ? findClass(name) : super.loadClass(name, resolve);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "endpoint, collector:4318, http or https URL",
        "endpoint, http://user:password@127.0.0.1, without credentials",
        "authorization, Bearer ä, ASCII",
        "sample-percent, 0, between 1 and 100",
        "sample-percent, 101, between 1 and 100"
    })
    void rejectsAnInvalidSetting(String name, String value, String message) {
        assertThatExceptionOfType(SettingsException.class)
                .isThrownBy(() -> Settings.of(TracingSettings.class, Map.of(name, value)))
                .withMessageContainingAll(name, message);
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static ChangeId change(int number) {
        return new ChangeId(Digest.of(String.valueOf(number).getBytes(StandardCharsets.UTF_8))
                .hex());
    }

    private Tracer open(TracingSettings settings, String service) {
        return Tracer.open(settings, service, InstantSource.system(), metrics);
    }

    private void close(Tracer tracer) {
        await(tracer.close(vertx.getOrCreateContext()));
    }

    private double dropped() {
        return metrics.get("countersign.tracing.dropped").counter().count();
    }

    private List<String> traces(String service) {
        return collector.spans().stream()
                .filter(span -> span.service().equals(service))
                .map(ReceivedSpan::traceId)
                .toList();
    }
}
