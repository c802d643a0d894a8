package health.countersign.clinical.cds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ca.uhn.hapi.fhir.cdshooks.api.json.CdsServiceResponseCardJson;
import ca.uhn.hapi.fhir.cdshooks.api.json.CdsServiceResponseJson;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.clinical.warning.WarningService;
import health.countersign.domain.CardId;
import health.countersign.ledger.NativeCryptoProviderLoader;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.CdsClientAuthenticator;
import health.countersign.platform.auth.CdsClientFixture;
import health.countersign.platform.auth.CdsHooksSettings;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.settings.Settings;
import health.countersign.store.content.Content;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Serves the CDS Hooks service of hospital-b over HTTP, and calls it as an EHR does. HAPI FHIR's classes parse every
 * successful response, and fail on unknown fields.
 */
abstract class CdsHooksFixture extends InMemoryConsortiumTestBase {
    static final String A = "hospital-a";
    static final String B = "hospital-b";
    static final String RIVERA = "'name':[{'family':'Rivera','given':['Ana']}],'birthDate':'1980-02-03'";
    static final String IDENTIFIED = "'identifier':[{'system':'urn:mrn','value':'704211'}]," + RIVERA;
    static final ObjectMapper JSON = new ObjectMapper();

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    CdsClientFixture ehr;
    CardId card;
    Optional<Path> rxNorm = Optional.empty();

    private final Vertx vertx = Vertx.vertx();
    private String baseUrl;

    @BeforeEach
    final void registerPatient() throws Exception {
        card = consortium.openCard(B, InMemoryConsortium.entry("Patient", "p1", IDENTIFIED.replace('\'', '"')));
        ehr = new CdsClientFixture(directory);
        serve(B, "cards:read");
    }

    @AfterEach
    final void stopServers() {
        vertx.close().await();
    }

    /** Directs the following calls to a new service whose client has the given scopes. */
    final void serve(String organization, String... scopes) {
        InMemoryConsortium.MemberNode node = consortium.member(organization);
        InstantSource clock = InstantSource.system();
        StoreExecutor store = new StoreExecutor(vertx, organization, node.database());
        SharedApiDependencies member = new SharedApiDependencies(
                node.self(), store, null, null, clock, null, null, new AccessAuditor(store, clock));
        CdsHooksSettings settings = ehr.settings(Map.of("scopes", List.of(scopes)));
        CdsClientAuthenticator clients = CdsClientAuthenticator.open(
                        vertx,
                        settings,
                        node.self().id(),
                        clock,
                        NativeCryptoProviderLoader.of("Signature", "SHA384withECDSA"))
                .await();
        HttpSettings http = Settings.of(HttpSettings.class, Map.of("host", "127.0.0.1", "port", 0));
        Router router = HttpServerFactory.router(vertx, http);
        WarningService warnings = new WarningService(node.self());
        warnings.start(vertx, rxNorm).await();
        new CdsHooksApi(member, warnings, clients).mount(router, RoutingContext::next);
        baseUrl = "http://127.0.0.1:"
                + HttpServerFactory.serve(vertx, router, http).await().actualPort();
    }

    /** Writes an entry about the patient. */
    final void write(String author, String type, String id, String fields) {
        String subject = type.equals("AllergyIntolerance") ? "patient" : "subject";
        String all =
                type.equals("Medication") ? fields : "%s,'%s':{'reference':'Patient/p1'}".formatted(fields, subject);
        write(author, InMemoryConsortium.entry(type, id, all.replace('\'', '"')));
    }

    final void write(String author, Content.Entry entry) {
        consortium.write(author, InMemoryConsortium.change(card, entry));
    }

    /** Returns a call about the EHR's Patient 77. The orders are the entries of {@code draftOrders}. */
    static ObjectNode request(String hook, String demographics, String... orders) {
        ObjectNode request = tree("""
                {'hook':'%s','hookInstance':'%s','context':{'userId':'Practitioner/9','patientId':'77'},
                 'prefetch':{'patient':{'resourceType':'Patient','id':'77',%s}}}
                """.formatted(hook, UUID.randomUUID(), demographics));
        for (String order : orders) {
            request.withObject("/context/draftOrders")
                    .put("resourceType", "Bundle")
                    .withArrayProperty("entry")
                    .addObject()
                    .set("resource", tree(order));
        }
        return request;
    }

    static ObjectNode tree(String json) {
        return (ObjectNode) assertDoesNotThrow(() -> JSON.readTree(json.replace('\'', '"')));
    }

    final HttpResponse<String> send(String method, String path, String jwt, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(baseUrl + path))
                .header("authorization", "Bearer " + jwt)
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    final HttpResponse<String> post(JsonNode request) {
        String path = "/cds-services/" + request.path("hook").asText();
        return send("POST", path, ehr.jwt(path), request.toString());
    }

    /** Makes a call that must succeed, and checks what the specification requires of every card. */
    final List<CdsServiceResponseCardJson> cards(JsonNode request) {
        HttpResponse<String> response = post(request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).startsWith("{\"cards\":[").doesNotContain(":null", ":\"\"", "{}");
        List<CdsServiceResponseCardJson> cards = assertDoesNotThrow(
                        () -> JSON.readValue(response.body(), CdsServiceResponseJson.class))
                .getCards();
        assertThat(cards).allSatisfy(each -> {
            assertThat(each.getUuid()).isNotBlank();
            assertThat(each.getSummary()).isNotBlank().hasSizeLessThan(140);
            assertThat(each.getIndicator()).isNotNull();
            assertThat(each.getSource().getLabel()).isNotBlank();
        });
        return cards;
    }

    final List<String> topics(JsonNode request) {
        return cards(request).stream()
                .map(each -> each.getSource().getTopic().getCode())
                .toList();
    }

    /** Returns the summaries and details of all cards. */
    final String text(JsonNode request) {
        return cards(request).stream()
                .map(each -> each.getSummary() + "\n" + each.getDetail())
                .collect(Collectors.joining("\n"));
    }
}
