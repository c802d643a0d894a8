package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.auth.GatewayLocation;
import health.countersign.platform.auth.Guardianship;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.SingleIssuerSettingsFactory;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the forwarding of subscription requests, with a stub of the gateway on loopback. */
class SubscriptionApiTest {
    private static final OrganizationId SELF = new OrganizationId("hospital-a");
    private static final Set<String> SCOPES = Set.of("cards:read", "subscriptions:write");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Vertx vertx = Vertx.vertx();
    private final List<String> forwarded = new CopyOnWriteArrayList<>();
    private volatile MultiMap forwardedHeaders;
    private volatile int gatewayStatus = 200;
    private LocalTokenIssuer issuer;
    private Path addressFile;
    private String baseUrl;
    private String token;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        issuer = LocalTokenIssuer.loadOrCreate(directory.resolve("issuer.key"), "local", InstantSource.system());
        issuer.publish(directory.resolve("jwks.json"));
        token = issuer.issue("api", SELF, "app", SCOPES);
        int gatewayPort = vertx.createHttpServer()
                .requestHandler(this::respond)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        addressFile = Files.writeString(directory.resolve("address"), "http://127.0.0.1:" + gatewayPort);
        AuthSettings auth = SingleIssuerSettingsFactory.auth("api", "local", directory.resolve("jwks.json"));
        HttpSettings http = Settings.of(HttpSettings.class, Map.of("host", "127.0.0.1", "port", 0));
        Router router = HttpServerFactory.router(
                vertx,
                http,
                Map.of("/fhir", new OperationOutcomeFormatter()),
                () -> Future.succeededFuture(List.of()),
                FhirApi::body);
        router.route()
                .handler(new BearerAuthHandler(
                        Authenticator.open(vertx, auth, InstantSource.system()).await()));
        FhirSettings settings = Settings.of(FhirSettings.class, Map.of());
        new SubscriptionApi(
                        new FhirCallerAndParameterParser(SELF, settings, InstantSource.system(), null),
                        new GatewayClient(vertx, new GatewayLocation(Optional.empty(), Optional.of(addressFile))))
                .mount(router);
        baseUrl = "http://127.0.0.1:"
                + HttpServerFactory.serve(vertx, router, http).await().actualPort() + "/fhir";
    }

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void forwardsEachInteractionWithTheCallersToken() {
        assertThat(send("POST", "", "{}").headers().firstValue("location")).contains("Subscription/s");
        send("PUT", "/s", "{}");
        send("DELETE", "/s", "");
        send("POST", "/_search?_count=1", "url=a%26b");
        send("GET", "/%24status", "");
        send("GET", "/s/$events?eventsSinceNumber=2", "");

        assertThat(forwarded)
                .containsExactly(
                        "POST /fhir/Subscription {}",
                        "PUT /fhir/Subscription/s {}",
                        "DELETE /fhir/Subscription/s ",
                        "GET /fhir/Subscription?_count=1&url=a%26b ",
                        "GET /fhir/Subscription/$status ",
                        "GET /fhir/Subscription/s/$events?eventsSinceNumber=2 ");
        assertThat(forwardedHeaders.get("authorization")).isEqualTo("Bearer " + token);
        assertThat(forwardedHeaders.get("x-fhir-base")).isEqualTo(baseUrl);
    }

    @Test
    void refusesPatientsGuardiansOtherOrganizationsAndMissingScopes() {
        Set<String> personal = Set.of("patient/*.read", "subscriptions:write");
        Guardianship guardianship = new Guardianship("anna", Instant.parse("2100-01-01T00:00:00Z"));
        for (String refused : List.of(
                issuer.issueToPatient("api", SELF, "anna", personal),
                issuer.issueToGuardian("api", SELF, "father", List.of(guardianship), personal),
                issuer.issue("api", new OrganizationId("hospital-b"), "app", SCOPES),
                issuer.issue("api", SELF, "app", Set.of("cards:read", "cards:write")))) {
            token = refused;
            assertOutcome(send("POST", "", "{}"), 403, "forbidden");
        }
        assertThat(forwarded).isEmpty();
    }

    @Test
    void doesNotForwardAnInvalidIdOrAnOversizedBody() {
        assertOutcome(send("GET", "/a%2Fb", ""), 404, "not-found");
        assertOutcome(send("POST", "", " ".repeat(65_537)), 413, "at most 65536 bytes");
        assertThat(forwarded).isEmpty();
    }

    @Test
    void distinguishesAnUnknownIdFromAMissingGateway() throws IOException {
        gatewayStatus = 404;
        assertThat(send("GET", "/s", "").statusCode()).isEqualTo(404);
        Files.delete(addressFile);
        assertOutcome(send("GET", "/s", ""), 501, "No gateway has been started");
    }

    private static void assertOutcome(HttpResponse<String> response, int status, String text) {
        assertThat(response.body()).contains("OperationOutcome", text);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    private void respond(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            forwardedHeaders = request.headers();
            forwarded.add(request.method() + " " + request.uri() + " " + body);
            request.response()
                    .setStatusCode(gatewayStatus)
                    .putHeader("content-type", "application/fhir+json")
                    .putHeader("location", "Subscription/s")
                    .end("{}");
        });
    }

    private HttpResponse<String> send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(baseUrl + "/Subscription" + path))
                .header("authorization", "Bearer " + token)
                .header("content-type", body.contains("=") ? "application/x-www-form-urlencoded" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
