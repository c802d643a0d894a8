package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;

/** Base class for tests of the PAS operations, with a request and a decision of our own. */
abstract class PasTestBase extends MemberApiTestBase {
    static final String HOSPITAL = "hospital-a";
    static final String PAYER = "insurer";
    static final String OFFICE = "billing-office";
    static final String NOTE = "Canary: six weeks of therapy failed";
    static final String PAS = PasProfileValidator.PROFILES;

    @BeforeAll
    void restartPayer() {
        // The payer learns the hospital's address, from which it fetches large evidence.
        restart(PAYER);
    }

    /** Returns a member of the current test's family, who all have one member id. */
    JsonObject member(String given, String birthDate) {
        return json("""
                {resourceType: 'Patient', id: 'p', name: [{family: 'Okafor', given: [?]}], birthDate: ?,
                 identifier: [{system: 'https://plan.example/members', value: ?}]}
                """, given, birthDate, "M" + patient);
    }

    /** Opens a card, and returns its id. */
    static String register(String id, JsonObject person) {
        return committed(HOSPITAL, submit(HOSPITAL, "/v1/cards", person.copy().put("id", id)))
                .getString("card");
    }

    JsonObject mri(String identifier) {
        JsonObject claim = json("""
                {resourceType: 'Claim', id: 'mri', identifier: [{system: 'https://ehr.example/requests', value: ?}],
                 status: 'active', type: {text: 'professional'}, use: 'preauthorization', created: '2020-01-01',
                 patient: {reference: 'Patient/p'}, insurer: {display: 'Gold plan'}, priority: {text: 'normal'},
                 provider: {identifier: {system: 'http://hl7.org/fhir/sid/us-npi', value: '1234567893'}},
                 supportingInfo: [{sequence: 1, category: {text: 'note'}, valueString: ?}],
                 insurance: [{sequence: 1, focal: true, coverage: {reference: 'Coverage/c'}}], item: [?]}
                """, identifier, NOTE, item(7, "72148"));
        return bundle("collection", collected(claim), collected(member("Ada", "1971-04-09")));
    }

    static JsonObject item(int sequence, String code) {
        return json(
                "{sequence: ?, productOrService: {coding: [{system: 'http://www.ama-assn.org/go/cpt', code: ?}]}}",
                sequence,
                code);
    }

    static JsonObject collected(JsonObject resource) {
        return JsonObject.of(
                "fullUrl",
                "https://ehr.example/fhir/" + resource.getString("resourceType") + "/" + resource.getString("id"),
                "resource",
                resource);
    }

    static JsonObject resource(JsonObject bundle, int index) {
        return bundle.getJsonArray("entry").getJsonObject(index).getJsonObject("resource");
    }

    /** Returns the smallest decision about item 7. */
    static JsonObject decision(String action) {
        return json("""
                {resourceType: 'ClaimResponse', status: 'active', type: {text: 'professional'}, use: 'preauthorization',
                 insurer: {display: 'Gold plan'}, outcome: 'complete', item: [{itemSequence: 7, adjudication: [
                  {category: {text: 'review'}, extension: [{url: ?, extension: [{url: ?, valueCodeableConcept:
                   {coding: [{system: 'https://codesystem.x12.org/005010/306', code: ?}]}}]}]}]}]}
                """, PAS + "extension-reviewAction", PAS + "extension-reviewActionCode", action);
    }

    /** Commits a decision, and returns the path of its Response Bundle. */
    String decide(String claim, JsonObject decision) {
        awaitResource(PAYER, claim);
        decision.put("created", Instant.now().toString())
                .put("request", reference(claim))
                .put("patient", reference("Patient/" + patient));
        String name = "ClaimResponse/"
                + expect(201, post(PAYER, "/fhir/ClaimResponse", decision))
                        .bodyAsJsonObject()
                        .getString("id");
        awaitResource(HOSPITAL, name);
        return "/fhir/" + name + "/$pas-response";
    }

    static void awaitResource(String organization, String name) {
        until(() -> get(organization, "/fhir/" + name).statusCode() == 200);
    }

    static Future<HttpResponse<Buffer>> sendAsync(Buffer body, int waitSeconds) {
        return request(HOSPITAL, HttpMethod.POST, "/fhir/Claim/$submit")
                .putHeader("prefer", "wait=" + waitSeconds)
                .putHeader("content-type", "application/fhir+json")
                .sendBuffer(body);
    }

    static HttpResponse<Buffer> send(JsonObject bundle) {
        return await(sendAsync(bundle.toBuffer(), 0));
    }

    /** Asserts that a request was accepted, and returns its stored Claim as {@code Claim/id}. */
    static String stored(HttpResponse<Buffer> response) {
        return expect(200, response).getHeader("location").replaceAll(".*/fhir/|/_history/.*", "");
    }

    static List<JsonObject> inquire(String organization, JsonObject inquiry) {
        return expect(200, post(organization, "/fhir/Claim/$inquire", inquiry))
                .bodyAsJsonObject()
                .getJsonArray("parameter", new JsonArray())
                .stream()
                .map(parameter -> ((JsonObject) parameter).getJsonObject("resource"))
                .toList();
    }

    /** Returns the sequence and the review action of each item of a Response Bundle, as in {@code 7 A1}. */
    static List<String> actions(JsonObject bundle) {
        return FhirJsonCodec.read(resource(bundle, 0).toBuffer().getBytes())
                .path("item")
                .valueStream()
                .map(item -> item.path("itemSequence") + " "
                        + item.at("/adjudication/0/extension").findPath("code").asText())
                .toList();
    }

    static void assertError(int status, String code, HttpResponse<Buffer> response) {
        assertThat(at(expect(status, response).bodyAsJsonObject(), "/issue/0/details/coding/0/code"))
                .as(response::bodyAsString)
                .isEqualTo(code);
    }
}
