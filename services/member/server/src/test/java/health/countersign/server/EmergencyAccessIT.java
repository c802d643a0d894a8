package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.emergency.EmergencyRateLimit;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.platform.operations.WallClock;
import health.countersign.store.Database;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.EmergencyRequestLog;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests who may request emergency access, who reads its reason, and how it is reviewed. */
class EmergencyAccessIT extends MemberApiTestBase {
    private static final String PARTY = "hospital-a";
    private static final String CLINIC = "clinic";

    private String card;

    @BeforeAll
    void connectPeers() {
        restart(CLINIC);
    }

    @BeforeEach
    void openCard() {
        card = openWithoutClinic(patient);
    }

    @Test
    void needsTheScopeAndAReason() {
        String reader = consortium.personalToken(CLINIC, "receptionist", ApiScopes.READ);
        assertThat(expect(403, requestAccess(reader, card, "fall")).bodyAsString())
                .contains("emergency:request");
        expect(403, send(reader, "/v1/patient-queries", new JsonObject()));
        expect(400, requestAccess(clinician("dr-strict"), card, "."));
    }

    @Test
    void patientReadsTheReasonAndEndsTheAccessButInsurerCannotReadIt() {
        expect(202, requestAccess(clinician("dr-reason"), card, "overdose"));
        String path = "/v1/cards/" + card + "/emergencies";
        until(() -> List.of(PARTY, "insurer").stream()
                .allMatch(at -> section(at, card, "consent").size() == 1));

        assertThat(List.of(read("insurer", path), read("insurer", "/v1/cards/" + card), history("insurer", card)))
                .allSatisfy(response ->
                        assertThat(response.encode()).contains(CLINIC).doesNotContain("overdose"));
        JsonObject listed = await(asPatient(HttpMethod.GET, path).send())
                .bodyAsJsonObject()
                .getJsonArray("emergencies")
                .getJsonObject(0);
        assertThat(listed.getMap()).containsEntry("reason", "overdose").containsEntry("active", true);

        String consentPath = "/fhir/Consent/" + listed.getString("consent");
        JsonObject consent =
                await(asPatient(HttpMethod.GET, consentPath).send()).bodyAsJsonObject();
        HttpRequest<Buffer> update = asPatient(HttpMethod.PUT, consentPath).putHeader("prefer", "wait=20");
        assertThat(expect(409, await(update.sendJsonObject(consent.put("status", "entered-in-error"))))
                        .bodyAsString())
                .contains("can only be ended");
        expect(200, await(update.sendJsonObject(consent.put("status", "inactive"))));
        assertThat(read(PARTY, path).encode()).contains("\"active\":false", "overdose");
    }

    @Test
    void anotherPersonReviewsWhatWasReadAndTheReviewSurvivesARebuild() throws Exception {
        expect(202, requestAccess(clinician("dr-review"), card, "unconscious"));
        until(() -> section(CLINIC, card, "medical").size() == 1);
        JsonObject pending = read(CLINIC, "/v1/emergencies?pending=true").getJsonArray("emergencies").stream()
                .map(JsonObject.class::cast)
                .filter(request -> request.getString("card").equals(card))
                .findFirst()
                .orElseThrow();
        String path = "/v1/emergencies/" + pending.getLong("number");
        JsonObject note = JsonObject.of("note", "confirmed with the ward");

        assertThat(pending.getMap()).containsEntry("subject", "dr-review").containsEntry("reason", "unconscious");
        assertThat(read(CLINIC, path).getJsonArray("reads").encode()).contains("\"what\":\"card\"");
        assertThat(read(PARTY, "/v1/emergencies").getJsonArray("emergencies")).isEmpty();
        expect(403, send(consortium.personalToken(CLINIC, "dr-review", ApiScopes.AUDIT), path + "/review", note));
        expect(200, post(CLINIC, path + "/review", note));
        expect(409, post(CLINIC, path + "/review", note));

        consortium.stop(CLINIC);
        deleteView(CLINIC);
        consortium.start(CLINIC);
        assertThat(read(CLINIC, path).getJsonObject("review").getString("note")).isEqualTo("confirmed with the ward");
        assertThat(read(CLINIC, "/v1/emergencies?pending=true").encode()).doesNotContain(card);
    }

    @Test
    void excludedOrganizationIsRefusedAndCannotFindTheCard() {
        JsonObject person = patient(patient + "-x")
                .put("name", JsonArray.of(JsonObject.of("family", "Okafor", "given", JsonArray.of("Ines"))));
        String hidden = openWithoutClinic(person);
        JsonObject query = JsonObject.of("patient", person, "reason", "fall");
        awaitQueryResult(query, hidden);

        JsonObject exclusion = new JsonObject(Buffer.buffer(
                RestrictionFixtures.exclusion("active", CLINIC).body().array()));
        committed(
                "hospital-b",
                commit(PARTY, hidden, exclusion.put("patient", reference("Patient/" + person.getString("id")))));

        assertThat(expect(403, requestAccess(clinician("dr-excluded"), hidden, "fall"))
                        .bodyAsString())
                .contains("sharing-restricted");
        awaitQueryResult(query, "no-match");
        int logged = reads(PARTY, hidden).size();
        awaitQueryResult(query, "no-match");

        assertThat(objects(reads(PARTY, hidden)).stream().skip(logged))
                .as("the patient sees the search that did not find her")
                .anyMatch(read -> read.getString("action").equals("emergency-search")
                        && read.getString("organization").equals(CLINIC));
    }

    /** Repeats a patient query slowly, because faster polling would exhaust the rate limit for such queries. */
    private static void awaitQueryResult(JsonObject query, String expected) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(10))
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                post(CLINIC, "/v1/patient-queries", query).bodyAsString())
                        .contains(expected));
    }

    @Test
    void rateLimitAppliesToEachPersonAndSurvivesARestart() {
        String hasty = clinician("dr-hasty");
        for (int count = 0; count < EmergencyRateLimit.MAX_CARDS; count++) {
            expect(202, requestAccess(hasty, openWithoutClinic(patient + "-" + count), "fall"));
        }
        restart(CLINIC);

        assertThat(expect(429, requestAccess(hasty, card, "fall")).getHeader("retry-after"))
                .isNotBlank();
        expect(202, requestAccess(clinician("dr-colleague"), card, "fall"));
    }

    @Test
    void strictPartyLimitsTheRequestsOfEachOtherOrganization() throws Exception {
        String party = "hospital-b";
        until(() -> get(party, "/v1/cards/" + card).statusCode() == 200);
        consortium.stop(party);
        logRequests(party, PARTY, EmergencyRateLimit.MAX_CARDS_PER_ORGANIZATION);
        consortium.start(party);

        assertThat(expect(429, forward(party, PARTY)).getHeader("retry-after")).isNotBlank();
        expect(202, forward(party, CLINIC));
        // The party now listens on another port, and the clinic reads the ports of its peers only when it starts.
        restart(CLINIC);
    }

    /** Adds recent requests for different cards to the audit log of a stopped party. */
    private static void logRequests(String party, String requester, int count) throws Exception {
        long now = WallClock.system().millis();
        List<AccessEvent> requests = IntStream.range(0, count)
                .mapToObj(index -> new AccessEvent(
                        now, new OrganizationId(requester), "s" + index, CardId.random(), EmergencyRequestLog.REQUEST))
                .toList();
        try (Database database =
                Database.open(EmbeddedConsortium.inFiles(directory).apply(new OrganizationId(party)))) {
            database.write(session -> {
                        new AuditLogTable(session).add(requests);
                        return requests;
                    })
                    .get();
        }
    }

    /** Sends the request that the service of {@code requester} forwards to a party. */
    private HttpResponse<Buffer> forward(String party, String requester) {
        return await(consortium
                .anonymous(party, HttpMethod.POST, "/v1/cards/" + card + "/emergency")
                .bearerTokenAuthentication(consortium.tokenWithScopes(requester, ApiScopes.EMERGENCY))
                .sendJsonObject(JsonObject.of("reason", "fall")));
    }

    private static String openWithoutClinic(String id) {
        return openWithoutClinic(patient(id));
    }

    private static String openWithoutClinic(JsonObject person) {
        JsonObject opening = change(person).put("parties", JsonArray.of(PARTY, "hospital-b", "insurer"));
        return committed(PARTY, post(PARTY, "/v1/cards", opening).bodyAsJsonObject())
                .getString("card");
    }

    private static String clinician(String subject) {
        return consortium.personalToken(CLINIC, subject, ApiScopes.REQUEST_EMERGENCY);
    }

    /** Requests emergency access, and repeats the request until the clinic has seen the card on the ledger. */
    private static HttpResponse<Buffer> requestAccess(String token, String card, String reason) {
        AtomicReference<HttpResponse<Buffer>> response = new AtomicReference<>();
        until(() -> {
            response.set(send(token, "/v1/cards/" + card + "/emergency", JsonObject.of("reason", reason)));
            return response.get().statusCode() != 404;
        });
        return response.get();
    }

    private static HttpResponse<Buffer> send(String token, String path, JsonObject body) {
        return await(consortium
                .anonymous(CLINIC, HttpMethod.POST, path)
                .bearerTokenAuthentication(token)
                .sendJsonObject(body));
    }

    private HttpRequest<Buffer> asPatient(HttpMethod method, String path) {
        return consortium
                .anonymous(PARTY, method, path)
                .bearerTokenAuthentication(consortium.patientToken(PARTY, patient));
    }
}
