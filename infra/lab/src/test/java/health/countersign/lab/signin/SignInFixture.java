package health.countersign.lab.signin;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.SignedJWT;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.settings.Secret;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Serves the sign-in endpoints and canned FHIR search results from one loopback server, with a manual clock. */
final class SignInFixture implements AutoCloseable {
    static final OrganizationId CLINIC = new OrganizationId("clinic");
    static final String APP = "http://localhost:3000/ready";

    private final Vertx vertx = Vertx.vertx();
    private final HttpServer server;
    private final String cookie;
    private volatile Instant now = Instant.parse("2026-03-01T08:00:00Z");

    /** Registers the public client {@code app}, and the client {@code confidential} with the given keys. */
    SignInFixture(Path directory, JWKSet keys) throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample());
        List<URI> redirects = List.of(URI.create(APP));
        SmartClients clients =
                new SmartClients(Map.of("app", redirects, "confidential", redirects), Map.of("confidential", keys));
        SignInRoutes routes = new SignInRoutes(
                vertx, LocalKeyTokenIssuer.of(files), new Secret("test"), clients, this::address, () -> now);
        HttpSettings settings = Settings.of(HttpSettings.class, Map.of("port", 0));
        Router router = HttpServerFactory.router(vertx, settings);
        routes.mount(router);
        router.get("/fhir/:type")
                .handler(context -> context.json(json(
                        "{entry: [{resource: {resourceType: ?, id: 'amy', name: [{text: 'Amy <Baxter>'}]}}]}",
                        context.pathParam("type"))));
        server = await(HttpServerFactory.serve(vertx, router, settings));
        routes.register(Map.of(CLINIC, address()), address());
        cookie = ConsortiumFixtures.send(HttpRequest.newBuilder(routes.link(CLINIC, Map.of())))
                .headers()
                .firstValue("set-cookie")
                .orElseThrow()
                .replaceFirst(";.*", "");
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.actualPort());
    }

    Instant now() {
        return now;
    }

    synchronized void advance(Duration time) {
        now = now.plus(time);
    }

    /** Sends a GET request from the signed-in browser. */
    HttpResponse<String> get(String path, Map<String, String> query) throws Exception {
        URI uri = URI.create(BrowserResponses.withQuery(address() + path, query));
        return ConsortiumFixtures.send(HttpRequest.newBuilder(uri).header("cookie", cookie));
    }

    /** Posts a form from the signed-in browser. */
    HttpResponse<String> post(String path, Map<String, String> form) throws Exception {
        return ConsortiumFixtures.send(HttpRequest.newBuilder(address().resolve(path))
                .header("cookie", cookie)
                .header("content-type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(
                        BrowserResponses.withQuery("", form).substring(1))));
    }

    JsonObject token(Map<String, String> form) throws Exception {
        return new JsonObject(post("/token/clinic", form).body());
    }

    static Map<String, Object> claims(JsonObject response, String token) throws ParseException {
        return SignedJWT.parse(response.getString(token)).getPayload().toJSONObject();
    }

    @Override
    public void close() {
        await(vertx.close());
    }
}
