package health.countersign.clinical.term;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.SingleIssuerSettingsFactory;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.settings.Settings;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Serves the suggestions of an {@link InMemoryConsortium} over HTTP. Single quotes in JSON become double quotes. */
abstract class TermsFixture extends InMemoryConsortiumTestBase {
    static final String A = "hospital-a";
    static final String B = "hospital-b";
    static final String SNOMED = "http://snomed.info/sct";
    static final String STAFF = "cards:read cards:write";

    private static final String ISSUER = "https://localhost/issuer";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The time of the servers. It stands still, so an index is rebuilt only after {@link #expireIndexes}. */
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

    private final Vertx vertx = Vertx.vertx();
    private final Map<String, Integer> ports = new HashMap<>();
    private LocalTokenIssuer issuer;
    private int patients;

    @BeforeEach
    final void createIssuer() throws IOException {
        issuer = LocalTokenIssuer.loadOrCreate(directory.resolve("issuer.key"), ISSUER, InstantSource.system());
        issuer.publish(directory.resolve("jwks.json"));
    }

    @AfterEach
    final void stopServers() {
        vertx.close().await();
    }

    final void expireIndexes() {
        now.updateAndGet(time -> time.plus(Duration.ofDays(1)));
    }

    /** Opens the card of a new patient, and writes entries to it. */
    final CardId patient(Content.Entry... entries) {
        patients++;
        return patientBornOn(LocalDate.ofEpochDay(patients).toString(), entries);
    }

    final CardId patientBornOn(String birthDate, Content.Entry... entries) {
        CardId card = consortium.openCard(A, entry("Patient", "p1", "'birthDate':'%s'".formatted(birthDate)));
        consortium.write(A, InMemoryConsortium.change(card, entries));
        return card;
    }

    /** Gives the same entries to several new patients, and returns the last card. */
    final CardId patients(int count, Content.Entry... entries) {
        for (int number = 1; number < count; number++) {
            patient(entries);
        }
        return patient(entries);
    }

    /** Writes an entry or its next version as hospital-a. */
    final void write(CardId card, Content.Entry entry) {
        Optional<ChangeId> base = hospital.read(
                        session -> new EntryTable(session).current(card, Optional.of(entry.type()), entry.id()))
                .map(EntryTable.EntryVersion::change);
        consortium.write(A, InMemoryConsortium.change(card, Map.of(entry.name(), base), entry));
    }

    static Content.Entry entry(String type, String id, String fields) {
        return InMemoryConsortium.entry(type, id, fields.replace('\'', '"'));
    }

    static String concept(String system, String code, String display) {
        return "{'coding':[{'system':'%s','code':'%s','display':'%s'}]}".formatted(system, code, display);
    }

    static Content.Entry condition(String id, String fields) {
        return entry("Condition", id, "'subject':{'reference':'Patient/p1'}," + fields);
    }

    static Content.Entry problem(String code, String display) {
        return condition("c" + code, "'code':" + concept(SNOMED, code, display));
    }

    /** Returns the suggested problems at hospital-a. */
    final List<String> problems(String text) {
        return suggest(A, "problem", text);
    }

    /** Returns the code, the display and any unit of each suggestion. */
    final List<String> suggest(String organization, String kind, String text) {
        HttpResponse<String> response = post(organization, STAFF, "{'kind':'%s','text':'%s'}".formatted(kind, text));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body())
                .getJsonArray("terms").stream()
                        .map(JsonObject.class::cast)
                        .map(term -> String.join(
                                        " ",
                                        term.getString("code"),
                                        term.getString("display"),
                                        term.getString("unit", ""))
                                .strip())
                        .toList();
    }

    final HttpResponse<String> post(String organization, String scopes, String body) {
        String token = issuer.issue("api", new OrganizationId(organization), "nurse", Set.of(scopes.split(" ", -1)));
        int port = ports.computeIfAbsent(organization, this::serve);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/terms/search"))
                .header("authorization", "Bearer " + token)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    private int serve(String organization) {
        InMemoryConsortium.MemberNode node = consortium.member(organization);
        AuthSettings auth = SingleIssuerSettingsFactory.auth("api", ISSUER, directory.resolve("jwks.json"));
        HttpSettings http = Settings.of(HttpSettings.class, Map.of("host", "127.0.0.1", "port", 0));
        Router router = HttpServerFactory.router(vertx, http);
        router.route("/v1/*")
                .handler(new BearerAuthHandler(
                        Authenticator.open(vertx, auth, InstantSource.system()).await()));
        new TermsApi(node.self(), new StoreExecutor(vertx, organization, node.database()), now::get).mount(router);
        return HttpServerFactory.serve(vertx, router, http).await().actualPort();
    }
}
