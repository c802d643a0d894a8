package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.arrayAt;
import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.member.access.ApiScopes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code $match}, the duplicate warning when a Patient is created, and emergency patient searches across
 * organizations.
 */
class PatientMatchingIT extends MemberApiTestBase {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";
    private static final String CLINIC = "clinic";
    private static final String MATCH = "/fhir/Patient/$match";
    private static final String QUERIES = "/v1/patient-queries";
    private static final String WARNING = "possibly-same-person";

    @BeforeAll
    void letTheClinicKnowTheOtherServices() {
        restart(CLINIC);
    }

    @Test
    void aSecondRegistrationIsCreatedWithAWarningOnEveryRoute() {
        JsonObject woman = person("Henrike", "Salvaggio", "1962-05-07");
        assertThat(register(A, woman).getHeader("warning")).isNull();
        until(() -> match(B, woman).getInteger("total") == 1);

        HttpResponse<Buffer> single = register(B, person("Henrike", "Salvagio", "1962-05-07"));
        JsonObject batch = post(B, "/fhir", bundle("batch", entry(person("Henrike", "Salvaggio", "1962-07-05"))))
                .bodyAsJsonObject();
        HttpResponse<Buffer> card =
                expect(202, post(B, "/v1/cards", change(woman.copy().put("id", patient))));
        HttpResponse<Buffer> outcome = await(request(B, HttpMethod.POST, "/fhir/Patient")
                .putHeader("prefer", "return=OperationOutcome")
                .sendJsonObject(woman.copy().put("gender", "female")));

        assertThat(single.getHeader("warning")).contains(WARNING);
        assertThat(single.bodyAsJsonObject().getString("resourceType")).isEqualTo("Patient");
        assertThat(at(batch, "/entry/0/response/status")).isEqualTo("201 Created");
        assertThat(at(batch, "/entry/0/response/outcome/issue/0/details/coding/0/code"))
                .isEqualTo(WARNING);
        assertThat(card.getHeader("warning")).contains(WARNING);
        assertThat(at(card.bodyAsJsonObject(), "/warnings/0/code")).isEqualTo(WARNING);
        assertThat(at(expect(201, outcome).bodyAsJsonObject(), "/issue/0/severity"))
                .isEqualTo("warning");
    }

    @Test
    void aWriteOnlyTokenLearnsNothingAboutOtherPatients() {
        JsonObject man = person("Casimir", "Oyelaran", "1955-11-30");
        register(A, man);
        String token = consortium.tokenWithScopes(A, ApiScopes.WRITE);

        List<HttpResponse<Buffer>> responses = List.of(
                expect(201, send(A, token, "/fhir/Patient", man.copy().put("gender", "male"))),
                expect(202, send(A, token, "/v1/cards", change(man.copy().put("id", patient)))));

        assertThat(responses)
                .allSatisfy(response ->
                        assertThat(response.headers() + response.bodyAsString()).doesNotContain(WARNING));
        expect(403, send(A, token, MATCH, parameters(man)));
    }

    @Test
    void matchRanksPeopleAndAuditsOnlyTheReturnedCards() {
        JsonObject exact = person("Thandiwe", "Korhonen", "1983-02-14").put("identifier", identifier("88120"));
        String exactCard = open(A, exact, A, B, "insurer");
        String similarCard = open(A, person("Thandiwe", "Korhonen", "1983-02-15"), A, B, "insurer");

        JsonObject best = match(A, exact, json("{name: 'count', valueInteger: 1}"));

        assertThat(best.getInteger("total")).isEqualTo(2);
        assertThat(best.getJsonArray("entry")).hasSize(1);
        assertThat(at(best, "/entry/0/search/score")).isEqualTo(1.0);
        assertThat(at(best, "/entry/0/search/extension/0/valueCode")).isEqualTo("certain");
        assertThat(auditedReads(A, exactCard)).contains("fhir Patient/$match");
        assertThat(auditedReads(A, similarCard)).doesNotContain("fhir Patient/$match");
        assertThat(at(match(A, exact), "/entry/1/search/extension/0/valueCode")).isEqualTo("possible");
        assertThat(match(A, exact, json("{name: 'onlyCertainMatches', valueBoolean: true}"))
                        .getJsonArray("entry"))
                .hasSize(1);
    }

    @Test
    void matchRefusesPatientTokensAndInvalidRequests() {
        JsonObject woman = person("Liesel", "Abernathy", "1949-08-21");
        String id = register(A, woman).bodyAsJsonObject().getString("id");
        JsonObject nameOnly = woman.copy();
        nameOnly.remove("birthDate");

        expect(403, send(A, consortium.patientToken(A, id), MATCH, parameters(woman)));
        expect(403, send(A, consortium.patientToken(A, id), QUERIES, query(woman)));
        assertThat(expect(422, post(A, MATCH, parameters(nameOnly))).bodyAsString())
                .contains("too-few-fields");
        expect(422, post(A, QUERIES, query(nameOnly)));
        expect(400, post(A, MATCH, parameters(woman, json("{name: 'count', valueInteger: 0}"))));
        expect(400, post(A, MATCH, json("{resourceType: 'Parameters'}")));
        expect(400, post(A, QUERIES, JsonObject.of("patient", woman)));
    }

    @Test
    void aClinicianFindsTheCardOfOtherPartiesAndThePatientSeesIt() {
        JsonObject woman = person("Marisol", "Featherstone", "1971-06-18");
        String card = open(A, woman, A, B, "insurer");
        assertThat(match(CLINIC, woman).getInteger("total")).isZero();

        JsonObject found = queryPatient(CLINIC, woman);

        assertThat(found.fieldNames()).containsOnly("outcome", "card", "unanswered", "detail");
        assertThat(found.getString("card")).isEqualTo(card);
        assertThat(reads(A, card).encode())
                .contains("patient query", CLINIC, "unconscious after a fall")
                .doesNotContain("Featherstone");
        assertThat(queryPatient(CLINIC, person("Marisa", "Featherstone", "1971-06-18"))
                        .getString("outcome"))
                .isEqualTo("no-match");
        expect(403, post("insurer", QUERIES, query(woman)));
        expect(403, send(A, consortium.tokenWithScopes("insurer", ApiScopes.EMERGENCY), QUERIES, query(woman)));
        expect(403, send(A, consortium.tokenWithScopes(CLINIC, ApiScopes.READ), QUERIES, query(woman)));
    }

    @Test
    void namesakesAtDifferentMembersAreAmbiguous() {
        JsonObject man = person("Anselm", "Whitlock", "1990-12-03");
        String first = open(A, man, A, B, "insurer");
        String second = open(CLINIC, man, CLINIC, B, "insurer");

        JsonObject found = queryPatient(CLINIC, man);

        assertThat(found.getString("outcome")).isEqualTo("ambiguous");
        assertThat(found.containsKey("card")).isFalse();
        assertThat(reads(A, first).encode()).contains("unconscious");
        assertThat(List.of(logForPatient(A, first), logForPatient(CLINIC, second)))
                .allSatisfy(log -> assertThat(log)
                        .contains("emergency-search", CLINIC, "ETREAT")
                        .doesNotContain("unconscious"));
        assertThat(reads(CLINIC, second).encode()).doesNotContain(first);
    }

    private static String logForPatient(String organization, String card) {
        String id = section(organization, card, "identity").getJsonObject(0).getString("id");
        return expect(
                        200,
                        await(consortium
                                .anonymous(organization, HttpMethod.GET, "/v1/cards/" + card + "/reads")
                                .bearerTokenAuthentication(consortium.patientToken(organization, id))
                                .send()))
                .bodyAsString();
    }

    @Test
    void linkedCardsAreOnePerson() {
        JsonObject woman = person("Oksana", "Delacroix", "1958-09-26").put("identifier", identifier("30417"));
        List<String> cards = List.of(open(A, woman, A, B, "insurer"), open(B, woman, A, B, "insurer"));

        // Both Patients have the same identifier, so their cards are linked automatically. The link is stored as a
        // second Patient entry on each card, so wait for that entry.
        for (String hospital : List.of(A, B)) {
            cards.forEach(
                    card -> until(() -> section(hospital, card, "identity").size() == 2));
        }

        assertThat(match(A, woman).getInteger("total")).isEqualTo(1);
        assertThat(queryPatient(CLINIC, woman).getString("card")).isIn(cards);
    }

    @Test
    void aMemberOverItsLimitIsRefusedAndAnUnreachableOneIsReported() {
        JsonObject nobody = person("Perpetua", "Lindqvist", "1939-01-17");
        String service = consortium.tokenWithScopes(B, ApiScopes.EMERGENCY);

        IntStream.range(0, 60).forEach(count -> expect(200, send(CLINIC, service, QUERIES, query(nobody))));
        HttpResponse<Buffer> refused = expect(429, send(CLINIC, service, QUERIES, query(nobody)));
        // Hospital A cannot reach the clinic, because the clinic was restarted and A does not know its new address.
        JsonObject found = queryPatient(A, nobody);

        assertThat(refused.getHeader("retry-after")).matches("\\d+");
        assertThat(found.getString("outcome")).isEqualTo("incomplete");
        assertThat(arrayAt(found, "/unanswered")).contains(CLINIC).doesNotContain("insurer");
    }

    private static JsonObject person(String given, String family, String birthDate) {
        return json(
                "{resourceType: 'Patient', name: [{family: ?, given: [?]}], birthDate: ?}", family, given, birthDate);
    }

    private static JsonArray identifier(String value) {
        return JsonArray.of(JsonObject.of("system", "urn:oid:2.999.44", "value", value));
    }

    private static HttpResponse<Buffer> register(String organization, JsonObject person) {
        return expect(201, post(organization, "/fhir/Patient", person));
    }

    private static String open(String organization, JsonObject person, String... parties) {
        JsonObject opening = change(person.copy().put("id", UUID.randomUUID().toString()))
                .put("parties", new JsonArray(List.of(parties)));
        return committed(
                        organization,
                        expect(202, post(organization, "/v1/cards", opening)).bodyAsJsonObject())
                .getString("card");
    }

    private static JsonObject parameters(JsonObject person, JsonObject... options) {
        JsonArray parameters = JsonArray.of(JsonObject.of("name", "resource", "resource", person));
        List.of(options).forEach(parameters::add);
        return JsonObject.of("resourceType", "Parameters", "parameter", parameters);
    }

    private static JsonObject match(String organization, JsonObject person, JsonObject... options) {
        return expect(200, post(organization, MATCH, parameters(person, options)))
                .bodyAsJsonObject();
    }

    private static JsonObject query(JsonObject person) {
        return JsonObject.of("patient", person, "reason", "unconscious after a fall");
    }

    private static JsonObject queryPatient(String organization, JsonObject person) {
        return expect(200, post(organization, QUERIES, query(person))).bodyAsJsonObject();
    }

    private static HttpResponse<Buffer> send(String service, String token, String path, JsonObject body) {
        return await(consortium
                .anonymous(service, HttpMethod.POST, path)
                .bearerTokenAuthentication(token)
                .sendJsonObject(body));
    }
}
