package health.countersign.gateway.hl7v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.GatewaySettings;
import health.countersign.gateway.GatewayVerticle;
import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.auth.Guardianship;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.SingleIssuerSettingsFactory;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * A test gateway with the HL7 v2 endpoints {@code care} and {@code bills}, connected to a stub of its organization's
 * FHIR server.
 */
public final class GatewayFixture {
    public static final Duration TIMEOUT = Duration.ofMinutes(2);
    public static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final OrganizationId SELF = new OrganizationId("hospital-a");
    private static final Map<String, Object> CARE = Map.of(
            "port", 0, "time-zone", "Europe/Berlin", "max-bytes", 100_000, "systems", Map.of("XYZ", "urn:oid:2.999.9"));
    private static final AtomicInteger CONTROL = new AtomicInteger();

    public final Vertx vertx = Vertx.vertx();
    final StubService service = new StubService(vertx);
    private final HttpClient client = HttpClient.newHttpClient();
    private final AtomicReference<Duration> clockOffset = new AtomicReference<>(Duration.ZERO);
    private final InstantSource clock = () -> WallClock.system().instant().plus(clockOffset.get());
    private final Path directory;
    private final LocalTokenIssuer issuer;
    private final Map<List<Object>, String> tokens = new ConcurrentHashMap<>();
    private GatewayVerticle gateway;
    private SimpleMeterRegistry metrics;
    private HealthCheckRegistry health;

    public GatewayFixture(Path directory) throws IOException {
        this.directory = directory;
        this.issuer = LocalTokenIssuer.loadOrCreate(directory.resolve("issuer.key"), "local", clock);
        issuer.publish(directory.resolve("jwks.json"));
        start(Map.of());
    }

    public void start(Map<String, Object> overrides) {
        Map<String, Object> issuer = Map.of(
                "issuer", "local", "jwks", "jwks.json", "organizations", SingleIssuerSettingsFactory.ORGANIZATIONS);
        Map<String, Object> settings = new HashMap<>(Map.of(
                "organization", SELF.value(),
                "service", "http://127.0.0.1:" + service.port,
                "http", Map.of("port", 0),
                "auth",
                        Map.of(
                                "audience",
                                "a",
                                "issuers",
                                Map.of("local", issuer),
                                "outbound",
                                Map.of("local", Map.of("issuer", "local", "key", "issuer.key"))),
                "journal", Map.of("directory", "journal", "key", KEY),
                "delivery", Map.of("longest-pause", "100ms"),
                "mllp", Map.of("care", CARE, "bills", Map.of("port", 0, "role", "billing", "time-zone", "UTC"))));
        settings.put("cda", Map.of("time-zone", "UTC"));
        settings.putAll(overrides);
        metrics = new SimpleMeterRegistry();
        health = new HealthCheckRegistry(metrics);
        gateway = new GatewayVerticle(
                Settings.read(GatewaySettings.class, directory, settings, Map.of()),
                new VerticleDependencies(clock, metrics, health));
        vertx.deployVerticle(gateway).await();
    }

    /** Returns the metrics of the gateway that was started last. */
    public SimpleMeterRegistry metrics() {
        return metrics;
    }

    /** Runs the health checks, and returns whether one of them succeeded. */
    boolean isUp(String check) {
        health.outages().await();
        return metrics.get("countersign.available").tag("part", check).gauge().value() == 1;
    }

    /** Moves the gateway's clock forward. */
    public void advanceClock(Duration time) {
        clockOffset.updateAndGet(time::plus);
    }

    public void stop() {
        vertx.undeploy(gateway.deploymentID()).await();
    }

    /**
     * Builds an HL7 v2 message about the test patient Anna Weber, using the given patient identifier. Each message gets
     * a unique control id.
     */
    public static String message(String type, String patient, String... segments) {
        return "MSH|^~\\&|LAB|HOSPA|CS|HOSPA|20261222083000||" + type + "|K" + CONTROL.incrementAndGet() + "|P|2.5.1\r"
                + "PID|1||" + patient + "^^^HOSPA&2.999.1&ISO^MR||Weber^Anna||19800203|F\r"
                + String.join("\r", segments);
    }

    /**
     * Returns an Awaitility builder that ignores uncaught exceptions in other threads. A worker thread of the previous
     * test can throw after its Vert.x instance has closed. By default, Awaitility would then fail the current test.
     */
    public static ConditionFactory await() {
        return Awaitility.await().dontCatchUncaughtExceptions();
    }

    static String controlId(String message) {
        return message.split("\\|", -1)[9];
    }

    Socket connect(String endpoint) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.mllpPort(endpoint));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    String send(String message) throws IOException {
        return send("care", message.getBytes(UTF_8));
    }

    String send(String endpoint, byte[] message) throws IOException {
        try (Socket socket = connect(endpoint)) {
            socket.getOutputStream()
                    .write(MllpFrameDecoder.encode(Buffer.buffer(message)).getBytes());
            return readAck(socket);
        }
    }

    static String readAck(Socket socket) throws IOException {
        ByteArrayOutputStream ack = new ByteArrayOutputStream();
        InputStream in = socket.getInputStream();
        assertThat(in.read()).isEqualTo(0x0B);
        for (int next = in.read(); next != 0x1C && next >= 0; next = in.read()) {
            ack.write(next);
        }
        assertThat(in.read()).isEqualTo('\r');
        return ack.toString(UTF_8);
    }

    /** Sends the messages and waits until they are delivered. */
    public void deliver(String... messages) throws IOException {
        for (String message : messages) {
            assertThat(send(message)).contains("MSA|AA|");
        }
        Stream.of(messages).forEach(message -> await(message, "delivered"));
    }

    JsonNode await(String message, String state) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(TIMEOUT)
                .until(() -> List.of(state, "refused")
                        .contains(report(message).path("state").asText()));
        JsonNode report = report(message);
        assertThat(report.path("state").asText()).as(report.toString()).isEqualTo(state);
        return report;
    }

    JsonNode report(String message) {
        return StubService.json(http("GET", "/v1/messages?number=" + controlId(message), "")
                        .body())
                .at("/messages/0");
    }

    HttpResponse<String> http(String method, String path, String body) {
        return http(method, path, body, token(SELF.value(), "cards:read", "cards:write"));
    }

    /** Returns the gateway's HTTP port. */
    public int port() {
        return gateway.port();
    }

    /** Passes each request for the organization's service to a handler first, and returns the service's URL. */
    public String intercept(Handler<RoutingContext> handler) {
        service.interceptor.set(handler);
        return "http://127.0.0.1:" + service.port;
    }

    /** Returns a token, which is reused for a minute because signing and verifying cost more than most requests. */
    public String token(String organization, String... scopes) {
        return tokens.computeIfAbsent(
                List.of(organization, Set.of(scopes), clock.instant().truncatedTo(ChronoUnit.MINUTES)),
                key -> issuer.issue("a", new OrganizationId(organization), "clerk", Set.of(scopes)));
    }

    /** Returns a token of the patient with the id {@code anna}. */
    public String patientToken(String scope) {
        return issuer.issueToPatient("a", SELF, "anna", Set.of(scope));
    }

    /** Returns a token of a guardian of the patient with the id {@code anna}. */
    public String guardianToken(String scope) {
        Guardianship guardianship = new Guardianship("anna", Instant.parse("2100-01-01T00:00:00Z"));
        return issuer.issueToGuardian("a", SELF, "father", List.of(guardianship), Set.of(scope));
    }

    HttpResponse<String> http(String method, String path, String body, String token) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.port() + path))
                .header("authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
