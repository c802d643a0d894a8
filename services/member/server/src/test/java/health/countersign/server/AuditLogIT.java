package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.platform.http.JsonTemplates.texts;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.fhir.ValidationIssue;
import health.countersign.hapi.BaseProfileValidator;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the audit log names who did what, and that REST and FHIR clients can read it. */
class AuditLogIT extends MemberApiTestBase {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";

    private String card;
    private String patientToken;

    @BeforeAll
    void connectPeers() {
        restart(A);
    }

    @BeforeEach
    void register() {
        card = open(patient);
        patientToken = consortium.patientToken(A, patient);
    }

    private static HttpResponse<Buffer> getWith(String token, String path) {
        return await(consortium
                .anonymous(A, HttpMethod.GET, path)
                .bearerTokenAuthentication(token)
                .send());
    }

    private static JsonObject searchAsAuditor(String query) {
        return expect(200, getWith(consortium.tokenWithScopes(A, "audit:read"), "/fhir/AuditEvent?" + query))
                .bodyAsJsonObject();
    }

    private static List<String> writes(String card) {
        return writes(A, card);
    }

    private static List<String> writes(String organization, String card) {
        return objects(reads(organization, card)).stream()
                .filter(entry -> !entry.getString("action").equals("read"))
                .map(entry -> String.join(
                        " ", entry.getString("action"), entry.getString("actor"), entry.getString("subject")))
                .toList();
    }

    private void consentAsPatient() {
        JsonObject consent = json("""
                {resourceType: 'Consent', status: 'active', patient: ?, category: [{text: 'privacy'}],
                 scope: {text: 'privacy'}, policyRule: {text: 'opt in'}}
                """, reference("Patient/" + patient));
        expect(
                201,
                await(consortium
                        .anonymous(A, HttpMethod.POST, "/fhir/Consent")
                        .bearerTokenAuthentication(patientToken)
                        .sendJsonObject(consent)));
    }

    private void removeHospitalB() {
        JsonObject handover = json("{parties: ['clinic', 'hospital-a'], history: true}");
        committed(
                A,
                expect(202, post(A, "/v1/cards/" + card + "/parties", handover)).bodyAsJsonObject());
    }

    @Test
    void recordsEveryKindOfWriteWithThePersonButWithoutTheResource() {
        String change = commit(A, card, observation("secret-note", patient));
        consentAsPatient();
        removeHospitalB();
        expect(
                409,
                await(request(A, HttpMethod.DELETE, "/v1/proposals/" + change).send()));
        expect(202, post(A, "/v1/cards/" + card + "/erasures", json("{section: 'medical'}")));

        assertThat(writes(card))
                .containsExactly(
                        "write staff test",
                        "write staff test",
                        "consent patient " + patient,
                        "handover staff test",
                        "write staff test",
                        "erasure staff test");
        assertThat(auditedReads(A, card))
                .contains("write " + change, "withdrawal " + change)
                .noneMatch(what -> what.contains("secret-note"));
    }

    @Test
    void recordsEachChangeOfATransactionWithItsOriginalSender() {
        JsonObject transaction = bundle(
                "transaction",
                entry(observation("o", patient)),
                json(
                        "{resource: ?, request: {method: 'PUT', url: ?}}",
                        patient(patient).put("gender", "female"),
                        "Patient/" + patient));

        expect(
                200,
                await(request(A, HttpMethod.POST, "/fhir")
                        .putHeader("x-original-sender", "clerk via lab")
                        .sendJsonObject(transaction)));

        List<String> changes = texts(history(A, card).getJsonArray("changes"), "change");
        assertThat(changes).hasSize(3);
        assertThat(auditedReads(A, card))
                .filteredOn(what -> what.endsWith(" from clerk via lab"))
                .containsExactlyElementsOf(changes.stream()
                        .skip(1)
                        .map(change -> "write " + change + " from clerk via lab")
                        .toList());
    }

    @Test
    void recordsLinksAndSearchesAcrossLinkedCards() {
        String other = UUID.randomUUID().toString();
        String otherCard = open(other);

        link(patient, other);
        link(other, patient);

        // The service completes the first link itself if its task runs before the second one is committed.
        assertThat(writes(card))
                .filteredOn(write -> !write.equals("link service countersign"))
                .containsExactly("write staff test", "link staff test");
        assertThat(searchAsAuditor("patient=Patient/" + patient).encode()).contains(card, otherCard);
    }

    @Test
    void recordsTheCopyAndTheHandoverThatCarryOutAnExclusion() {
        String other = UUID.randomUUID().toString();
        String otherCard = open(other);
        link(patient, other);
        link(other, patient);

        commit(A, card, exclusion(patient, B));

        eventually(() -> assertThat(Stream.of(A, "clinic").flatMap(party -> writes(party, otherCard).stream()))
                .contains("consent service countersign", "handover service countersign"));
    }

    @Test
    void listsWritesUnlessTheRequestOmitsThem() {
        String reads = "/v1/cards/" + card + "/reads";
        assertThat(textAt(expect(200, get(A, reads)).bodyAsJsonObject(), "/reads/0/action"))
                .isEqualTo("write");
        HttpResponse<Buffer> page = expect(200, get(A, reads + "?writes=false&limit=1"));
        assertThat(textAt(page.bodyAsJsonObject(), "/reads/0/action")).isEqualTo("read");
        assertThat(page.getHeader("link")).contains("&writes=false");
    }

    private static void link(String from, String to) {
        JsonObject linked =
                patient(from).put("link", List.of(json("{other: ?, type: 'seealso'}", reference("Patient/" + to))));
        expect(200, await(request(A, HttpMethod.PUT, "/fhir/Patient/" + from).sendJsonObject(linked)));
    }

    @Test
    void patientAsksAFormerParty() {
        eventually(() -> expect(200, get(B, "/v1/cards/" + card)));
        commit(B, card, observation("o", patient));
        removeHospitalB();
        String path = "/v1/cards/" + card;

        assertThat(objects(expect(200, getWith(patientToken, path + "/holders")).bodyAsJsonObject(), "/holders"))
                .contains(json("{organization: ?, party: false}", B), json("{organization: ?, party: true}", A));
        JsonObject all = expect(200, getWith(patientToken, path + "/reads/" + B + "?writes=true"))
                .bodyAsJsonObject();
        JsonObject onlyReads =
                expect(200, getWith(patientToken, path + "/reads/" + B)).bodyAsJsonObject();
        assertThat(texts(all.getJsonArray("reads"), "action")).contains("read").containsOnlyOnce("write");
        // The second response lacks both the write and the first request.
        assertThat(onlyReads.getJsonArray("reads"))
                .hasSize(all.getJsonArray("reads").size() - 1);
        expect(404, getWith(consortium.patientToken(A, "stranger"), path + "/holders"));
    }

    @Test
    void recordsGatewayReadsOnTheCardOrWithoutOne() {
        String identifier = UUID.randomUUID().toString();
        JsonObject registered =
                patient(identifier).put("identifier", List.of(json("{system: 'urn:mrn', value: ?}", identifier)));
        String otherCard = committed(A, submit(A, "/v1/cards", registered)).getString("card");
        String change = commit(A, card, observation("o", patient));
        String read = "{message: ?, outbound: false, identifiers: ?, patients: ?, changes: ?}";

        expect(
                204,
                post(
                        A,
                        "/v1/message-reads",
                        json(read, "a1", List.of("urn:mrn|" + identifier), List.of(), List.of(change))));
        expect(204, post(A, "/v1/message-reads", json(read, "a2", List.of(), List.of(patient), List.of())));
        expect(204, post(A, "/v1/message-reads", json(read, "a3", List.of("urn:mrn|unknown"), List.of(), List.of())));

        assertThat(auditedReads(A, card)).contains("message a1", "message a2");
        assertThat(auditedReads(A, otherCard)).contains("message a1").doesNotContain("message a2");
        assertThat(auditedReads(A, "00000000-0000-0000-0000-000000000000")).contains("message a3");
    }

    @Test
    void auditEventsNeedTheirOwnScope() {
        for (String scope : List.of("cards:read", "user/*.read", "system/*.cruds", "user/AuditEvent.r")) {
            expect(403, getWith(consortium.tokenWithScopes(A, scope), "/fhir/AuditEvent"));
        }
        expect(200, getWith(consortium.tokenWithScopes(A, "user/AuditEvent.rs"), "/fhir/AuditEvent"));
        expect(403, getWith(consortium.tokenWithScopes(B, "audit:read"), "/fhir/AuditEvent"));
        expect(404, post(A, "/fhir/AuditEvent", json("{resourceType: 'AuditEvent'}")));
    }

    @Test
    void patientSeesOnlyHerOwnEventsWithoutOtherPatientsNames() {
        String other = UUID.randomUUID().toString();
        open(other);
        expect(200, get(A, "/fhir/Patient?_summary=count&_id=" + patient + "," + other));
        String foreignEvent = textAt(searchAsAuditor("patient=" + other), "/entry/0/resource/id");

        JsonObject own = expect(200, getWith(patientToken, "/fhir/AuditEvent")).bodyAsJsonObject();

        assertThat(own.encode())
                .contains("fhir search Patient", "Patient/" + patient)
                .doesNotContain(other);
        expect(200, getWith(patientToken, "/fhir/AuditEvent/" + textAt(own, "/entry/0/resource/id")));
        expect(404, getWith(patientToken, "/fhir/AuditEvent/" + foreignEvent));
        assertThat(getWith(patientToken, "/fhir/AuditEvent?patient=" + other)
                        .bodyAsJsonObject()
                        .fieldNames())
                .doesNotContain("entry");
    }

    @Test
    void guardiansAndLimitedTokensDoNotLearnWhichResourceWasRead() {
        String id = "note-" + patient.hashCode();
        commit(A, card, observation(id, patient));
        expect(200, get(A, "/fhir/Observation/" + id));
        String search = "/fhir/AuditEvent?patient=" + patient;
        String guardian = consortium.guardianToken(A, "father", patient);

        assertThat(List.of(
                        getWith(guardian, search),
                        getWith(guardian, "/v1/cards/" + card + "/reads"),
                        getWith(consortium.tokenWithScopes(A, "user/AuditEvent.rs", "user/Patient.rs"), search)))
                .allSatisfy(response -> assertThat(expect(200, response).bodyAsString())
                        .contains("\"fhir\"")
                        .doesNotContain("Observation", id));
        assertThat(getWith(patientToken, search).bodyAsString()).contains("Observation/" + id, "father", "guardian");
        assertThat(searchAsAuditor("patient=" + patient).encode()).contains("Observation/" + id);
    }

    @Test
    void searchesByUserAndTimeInPages() {
        consentAsPatient();
        expect(200, getWith(patientToken, "/v1/cards/" + card));
        expect(200, getWith(patientToken, "/v1/cards/" + card + "/history"));
        List<String> seen = new ArrayList<>();

        for (String query = "_count=1&date=ge2020&agent:identifier=" + patient; query != null; ) {
            JsonObject page = searchAsAuditor(query);
            seen.add(textAt(page, "/entry/0/resource/entity/0/description"));
            query = page.getJsonArray("link").size() == 1
                    ? null
                    : textAt(page, "/link/1/url").split("\\?", 2)[1];
        }

        assertThat(seen)
                .startsWith("history", "card")
                .anyMatch(what -> what.startsWith("consent "))
                .doesNotHaveDuplicates();
        assertThat(searchAsAuditor("date=lt2020&altid=" + patient).fieldNames()).doesNotContain("entry");
        for (String invalid : Set.of("date=yesterday", "outcome=0", "_cursor=x", "patient=a,b")) {
            expect(400, getWith(patientToken, "/fhir/AuditEvent?" + invalid));
        }
    }

    @Test
    void auditEventsAreValidFhir() {
        consentAsPatient();
        await(request(A, HttpMethod.GET, "/v1/cards/" + card)
                .putHeader("x-purpose-of-use", "TREAT: follow-up")
                .send());
        JsonObject bundle = searchAsAuditor("patient=" + patient);
        assertThat(bundle.encode()).contains("v3-ActReason", "audit-actors");

        Vertx vertx = Vertx.vertx();
        BaseProfileValidator validator = BaseProfileValidator.start(vertx, 1, 1).await();
        try {
            assertThat(validator.check(bundle.toBuffer().getBytes()).await()).noneMatch(ValidationIssue::isError);
        } finally {
            validator.close().await();
            vertx.close().await();
        }
    }
}
