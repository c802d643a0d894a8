package health.countersign.platform.auth;

import static health.countersign.platform.http.JsonTemplates.objectAt;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.platform.auth.TokenException.Reason;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JwksCacheTest extends TokenFixture {

    @Test
    void fetchesKeysFromUrl() throws Exception {
        byte[] published = Files.readAllBytes(jwks);
        JwksCache keys = keysAt(serve(response -> response.setChunked(true).end(Buffer.buffer(published))));

        await(keys.read());

        assertThat(await(keys.find(key.id()))).isPresent();
    }

    @Test
    void concurrentLookupsShareOneFetchAfterKeyRotation() throws Exception {
        byte[] before = Files.readAllBytes(jwks);
        JsonObject next = new JsonObject(
                IssuerKeyPair.loadOrCreate(directory.resolve("next.key")).jwk());
        AtomicInteger fetches = new AtomicInteger();
        JwksCache keys = keysAt(serve(response -> response.end(
                fetches.incrementAndGet() == 1
                        ? Buffer.buffer(before)
                        : new JsonObject()
                                .put("keys", new JsonArray().add(next))
                                .toBuffer())));
        await(keys.read());

        List<Future<Optional<VerificationKey>>> found = Stream.generate(() -> keys.find(next.getString("kid")))
                .limit(10)
                .toList();

        assertThat(found).allSatisfy(each -> assertThat(await(each)).isPresent());
        assertThat(fetches).hasValue(2);
    }

    @Test
    void redirectsAreNotFollowed() {
        JwksCache keys = keysAt(serve(response ->
                response.setStatusCode(302).putHeader("location", "/elsewhere").end()));

        assertThatThrownBy(() -> await(keys.read()))
                .rootCause()
                .hasMessageMatching(
                        "cannot fetch the token issuer's keys from http.*: HTTP status 302 redirects to .*");
    }

    @Test
    void rejectsOversizedResponse() {
        JwksCache keys = keysAt(serve(response -> response.setChunked(true).end("x".repeat(300_000))));

        assertThatThrownBy(() -> await(keys.read())).rootCause().hasMessageContaining("exceeds the limit of");
    }

    @Test
    void timesOutOnIncompleteResponse() {
        String address = serve(response -> response.setChunked(true).write("{\"keys\":"));

        assertThatThrownBy(() -> await(JwksFetcher.get(vertx, address, Duration.ofSeconds(1))))
                .hasStackTraceContaining("no response from " + address + " within");
    }

    @Test
    void ignoresUnsupportedAndNonSigningKeys() throws Exception {
        JsonObject good = objectAt(new JsonObject(Buffer.buffer(Files.readAllBytes(jwks))), "/keys/0");
        Path file = directory.resolve("others.json");
        JsonArray others = new JsonArray()
                .add(good.copy().put("use", "enc"))
                .add(good.copy().put("alg", "HS256"))
                .add(good.copy().put("crv", "P-384"))
                .add(new JsonObject().put("kty", "oct").put("kid", "s").put("k", "c2VjcmV0"));
        others.add(without(good.copy(), "kid"));
        Files.write(file, new JsonObject().put("keys", others).toBuffer().getBytes());
        JwksCache keys = new JwksCache(vertx, InstantSource.system(), file.toString(), Duration.ZERO);

        assertThatThrownBy(() -> await(keys.read())).rootCause().hasMessageContaining("no usable RS256, ES256");
    }

    @Test
    void missingKeyFileFailsStartup() {
        AuthSettings settings = SingleIssuerSettingsFactory.auth("api", "i", directory.resolve("none.json"));

        Future<Authenticator> opened = Authenticator.open(vertx, settings, InstantSource.system());

        assertThatThrownBy(() -> await(opened)).rootCause().hasMessageContaining("none.json");
    }

    /**
     * While one token issuer is unavailable, requests that carry a token from that issuer fail with an error that
     * reports the outage. Tokens from other issuers still work.
     */
    @Test
    void unavailableIssuerBlocksNeitherStartupNorOtherIssuers() throws Exception {
        AtomicReference<Buffer> published = new AtomicReference<>();
        String address = serve(response -> Optional.ofNullable(published.get())
                .ifPresentOrElse(
                        response::end, () -> response.setStatusCode(503).end()));
        String silent = serve(response -> {});
        Map<String, Object> issuers = Map.of(
                "ours", Map.of("issuer", ISSUER, "jwks", jwks.toString(), "organization", "lab"),
                "away", Map.of("issuer", "https://away.example", "jwks-uri", address, "organization", "lab"),
                "silent", Map.of("issuer", "https://silent.example", "jwks-uri", silent, "organization", "lab"));
        AuthSettings settings = Settings.of(AuthSettings.class, Map.of("audience", AUDIENCE, "issuers", issuers));

        Future<Authenticator> opened = Authenticator.open(vertx, settings, clock);

        Authenticator authenticator = await(opened);
        assertThat(await(authenticator.authenticate(validToken()))).isNotNull();
        String theirs = signed(claims("iss", "https://away.example"));
        assertThat(refusal(authenticator, theirs)).isEqualTo(Reason.KEYS_AWAY);
        assertThat(authenticator.available().isComplete()).isFalse();

        published.set(Buffer.buffer(Files.readAllBytes(jwks)));

        assertThat(await(authenticator.authenticate(theirs))).isNotNull();
    }

    private static JsonObject without(JsonObject object, String name) {
        object.remove(name);
        return object;
    }

    private String serve(Handler<HttpServerResponse> responder) {
        var server = vertx.createHttpServer().requestHandler(request -> responder.handle(request.response()));
        int port = await(server.listen(0, "127.0.0.1")).actualPort();
        return "http://127.0.0.1:" + port + "/jwks.json";
    }

    private JwksCache keysAt(String address) {
        return new JwksCache(vertx, InstantSource.system(), address, Duration.ofHours(1));
    }
}
