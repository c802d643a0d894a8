package health.countersign.platform.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.platform.auth.PeerServiceCallSettings.Oauth;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class OutboundTokenProviderTest {
    private static final OrganizationId BILLING = new OrganizationId("billing-office");
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-03-01T12:00:00Z"));
    private final List<String> requests = new ArrayList<>();
    private final List<String> paths = new ArrayList<>();
    private String errorBody;
    private HttpServer provider;
    private int status = 200;
    private OutboundTokenProvider tokens;

    @BeforeEach
    void start() {
        provider = vertx.createHttpServer()
                .requestHandler(this::respond)
                .listen(0, "127.0.0.1")
                .await();
        tokens = tokens(Map.of());
    }

    private PeerServiceCallSettings settings(Map<String, ?> moreSettings) {
        URI uri = URI.create("http://127.0.0.1:%d/token".formatted(provider.actualPort()));
        Map<String, Object> oauth = new HashMap<>(moreSettings);
        oauth.putAll(Map.of("token-uri", uri.toString(), "client-id", "billing", "client-secret", "a:b c"));
        return new PeerServiceCallSettings(
                Map.of("hospital-a", URI.create("https://hospital-a.example")),
                Optional.empty(),
                Optional.of(Settings.of(Oauth.class, oauth)),
                Optional.empty(),
                Duration.ofSeconds(3));
    }

    private OutboundTokenProvider tokens(Map<String, ?> moreSettings) {
        MemberUrlAndTokenKeyRegistry endpoints =
                new MemberUrlAndTokenKeyRegistry(BILLING, () -> SampleEpochs.first(BILLING.value(), HOSPITAL.value()));
        return new OutboundTokenProvider(
                vertx, new PeerServiceCallDependencies(settings(moreSettings), endpoints, now::get), "citations:read");
    }

    private void respond(HttpServerRequest request) {
        String credentials = request.getHeader("authorization").substring("Basic ".length());
        request.body().onSuccess(body -> {
            requests.add(new String(Base64.getDecoder().decode(credentials), UTF_8) + " " + body);
            paths.add(request.path());
            request.response()
                    .setStatusCode(status)
                    .end(
                            errorBody != null
                                    ? errorBody
                                    : "{\"access_token\":\"token-%d\",\"token_type\":\"Bearer\",\"expires_in\":600}"
                                            .formatted(requests.size()));
        });
    }

    @Test
    void usesTheTokenEndpointOfTheCalledOrganization() {
        String uri = "http://127.0.0.1:%d/for-hospital".formatted(provider.actualPort());
        tokens = tokens(Map.of("token-uris", Map.of("hospital-a", uri)));

        tokens.tokenFor(HOSPITAL).await();
        tokens.tokenFor(BILLING).await();

        assertThat(paths).containsExactly("/for-hospital", "/token");
    }

    @Test
    void logsTheProvidersErrorOncePerMinuteWithoutTheSecret() {
        status = 400;
        errorBody = JsonObject.of("error", "invalid_dpop_proof", "error_description", "No proof\nfor a:b c")
                .encode();
        String expected = "400: invalid_dpop_proof: No proof for ***";
        Logger logger = (Logger) LoggerFactory.getLogger(OutboundTokenProvider.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(log);
        try {
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> tokens.tokenFor(HOSPITAL).await()).hasMessageEndingWith(expected);
                now.set(now.get().plusSeconds(30));
            }
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        assertThat(log.list)
                .hasSize(2)
                .allSatisfy(
                        event -> assertThat(event.getKeyValuePairs().toString()).contains(expected));
    }

    @Test
    void reportsOnlyTheStatusOfAnErrorPage() {
        status = 502;
        errorBody = "<html>Bad gateway</html>";

        assertThatThrownBy(() -> tokens.tokenFor(HOSPITAL).await()).hasMessageEndingWith("HTTP status 502");
    }

    @Test
    void reusesTokenForHalfItsLifetime() {
        assertThat(tokens.tokenFor(HOSPITAL).await()).isEqualTo("token-1");
        now.set(now.get().plusSeconds(299));
        assertThat(tokens.tokenFor(HOSPITAL).await()).isEqualTo("token-1");
        now.set(now.get().plusSeconds(2));

        assertThat(tokens.tokenFor(HOSPITAL).await()).isEqualTo("token-2");

        assertThat(requests.get(0))
                .isEqualTo("billing:a%3Ab+c"
                        + " grant_type=client_credentials&scope=citations%3Aread&audience=hospital-a");
    }

    @Test
    void requestsTheConfiguredScopeWithItsPlaceholdersFilledIn() {
        tokens(Map.of("scope", "api://tenant/{audience}/.default"))
                .tokenFor(HOSPITAL)
                .await();
        tokens(Map.of("scope", "{scope} for-{audience}")).tokenFor(HOSPITAL).await();

        assertThat(requests.get(0)).contains("&scope=api%3A%2F%2Ftenant%2Fhospital-a%2F.default&");
        assertThat(requests.get(1)).contains("&scope=citations%3Aread+for-hospital-a&");
    }

    @Test
    void rejectsAScopeWithAnUnknownPlaceholder() {
        assertThatThrownBy(() -> tokens(Map.of("scope", "api://{organization}/.default")))
                .hasMessageContaining("only allowed placeholders are {scope} and {audience}");
    }

    @Test
    void doesNotCacheFailedTokenRequest() {
        status = 401;
        assertThatThrownBy(() -> tokens.tokenFor(HOSPITAL).await()).hasMessageContaining("401");
        status = 200;

        assertThat(tokens.tokenFor(HOSPITAL).await()).isEqualTo("token-2");
    }

    @Test
    void siteUsesOnlyATokenThatNamesIt(@TempDir Path directory) throws IOException {
        LocalTokenIssuer issuer = LocalTokenIssuer.loadOrCreate(directory.resolve("key"), "idp", now::get);
        tokens = new OutboundTokenProvider(
                vertx, settings(Map.of()), Participant.parse("hospital-a/south"), now::get, "site:read");
        Function<Map<String, String>, Future<String>> fetch = claims -> {
            errorBody = JsonObject.of(
                            "access_token", issuer.withUserClaims(claims).issue("a", HOSPITAL, "gateway", Set.of()))
                    .encode();
            return tokens.tokenFor(HOSPITAL);
        };

        assertThatThrownBy(() -> fetch.apply(Map.of()).await()).hasMessageContaining(SiteScopes.CLAIM);
        assertThatThrownBy(() -> fetch.apply(Map.of(SiteScopes.CLAIM, "east")).await())
                .hasMessageContaining(SiteScopes.CLAIM);
        assertThat(fetch.apply(Map.of(SiteScopes.CLAIM, "south")).await()).isNotEmpty();
    }
}
