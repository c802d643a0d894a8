package health.countersign.member.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.MemberUrlAndTokenKeyRegistry;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.auth.PeerServiceCallSettings;
import health.countersign.platform.auth.PeerServiceCallSettings.Oauth;
import health.countersign.platform.auth.SampleEpochs;
import health.countersign.platform.settings.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how the client handles each possible response when it fetches an access audit log from another organization.
 */
class RemoteAuditLogClientTest {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final CardId CARD = new CardId("6b1ed2a4-9c1d-4f6c-9d6f-0a1b2c3d4e5f");

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final List<String> requests = new ArrayList<>();
    private HttpServer server;
    private int status = 200;
    private String responseBody = "";

    @BeforeEach
    void start() {
        server = vertx.createHttpServer()
                .requestHandler(this::respond)
                .listen(0, "127.0.0.1")
                .await();
    }

    private void respond(HttpServerRequest request) {
        if (request.path().equals("/token")) {
            request.response().end("{\"access_token\":\"t\",\"expires_in\":600}");
            return;
        }
        requests.add(
                request.uri() + " " + request.getHeader("authorization") + " " + request.getHeader("x-purpose-of-use"));
        request.response().setStatusCode(status).end(responseBody);
    }

    private RedactedAccessLogPage ask(OrganizationId service) {
        URI baseUri = URI.create("http://127.0.0.1:" + server.actualPort());
        PeerServiceCallSettings settings = new PeerServiceCallSettings(
                Map.of("clinic", baseUri),
                Optional.empty(),
                Optional.of(new Oauth(baseUri.resolve("/token"), "client", new Secret("secret"), "{scope}", Map.of())),
                Optional.empty(),
                Duration.ofSeconds(3));
        MemberUrlAndTokenKeyRegistry endpoints =
                new MemberUrlAndTokenKeyRegistry(HOSPITAL, () -> SampleEpochs.first(HOSPITAL.value(), CLINIC.value()));
        return new RemoteAuditLogClient(
                        vertx,
                        Optional.of(new PeerServiceCallDependencies(settings, endpoints, InstantSource.system())),
                        "reads:read")
                .fetch(service, CARD, new RedactedAccessLogPage.Page(Optional.of(7L), 5))
                .await();
    }

    @Test
    void requestsOnBehalfOfPatientAndRedactsResponse() {
        responseBody =
                "{\"reads\":[{\"at\":1,\"organization\":\"insurer\",\"purpose\":\"Dr Miller\",\"subject\":\"Miller\"}],"
                        + "\"earlier\":2,\"more\":{}}";

        assertThat(ask(CLINIC))
                .isEqualTo(new RedactedAccessLogPage(
                        List.of(new RedactedAccessRecord(
                                1,
                                new OrganizationId("insurer"),
                                Optional.of("other"),
                                Optional.empty(),
                                Optional.empty())),
                        2));
        assertThat(requests).containsExactly("/v1/cards/" + CARD + "/reads/clinic?limit=5&earlier=7 Bearer t PATRQT");
    }

    @Test
    void failsIfTheServiceDoesNotKnowTheCard() {
        status = 404;
        responseBody = "{\"code\":\"not-found\"}";

        assertThatThrownBy(() -> ask(CLINIC)).hasMessageContaining("HTTP status 404");
    }

    @Test
    void malformedResponseIsNotTreatedAsEmptyLog() {
        for (String malformed : List.of(
                "",
                "{}",
                "[]",
                "{\"reads\":[]}",
                "{\"reads\":[{}],\"earlier\":0}",
                "{\"reads\":[],\"earlier\":-1}",
                "{\"reads\":[{\"at\":1,\"organization\":\"<b>\"}],\"earlier\":0}")) {
            responseBody = malformed;
            assertThatThrownBy(() -> ask(CLINIC))
                    .as(malformed)
                    .hasMessageContaining("returned a malformed audit log page");
        }
    }

    @Test
    void failsForOrganizationWithoutAddress() {
        assertThatThrownBy(() -> ask(new OrganizationId("insurer"))).hasMessageContaining("auth.outbound.services");
    }

    @Test
    void failsIfServiceIsUnavailable() {
        server.close().await();

        assertThatThrownBy(() -> ask(CLINIC)).hasMessageContaining("cannot get an access token");
    }
}
