package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.store.audit.AuditLogTable;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the basic FHIR interactions over HTTP. */
class FhirIT extends MemberApiTestBase {
    private static final String A = "hospital-a";

    private static Future<HttpResponse<Buffer>> send(
            String organization, HttpMethod method, String path, Map<String, String> headers, JsonObject body) {
        HttpRequest<Buffer> request = request(organization, method, "/fhir" + path);
        headers.forEach(request::putHeader);
        return body == null ? request.send() : request.sendJsonObject(body);
    }

    private static HttpResponse<Buffer> get(String path) throws Exception {
        return await(send(A, HttpMethod.GET, path, Map.of(), null));
    }

    private static HttpResponse<Buffer> post(String type, Map<String, String> headers, JsonObject body)
            throws Exception {
        return await(send(A, HttpMethod.POST, "/" + type, headers, body));
    }

    private static JsonObject person(String identifier) {
        return json("""
                {resourceType: 'Patient', identifier: [{system: 'urn:mrn', value: ?}], name: [{family: 'Example',
                 text: ?}], birthDate: '1980-01-02'}
                """, identifier, identifier);
    }

    private static JsonObject created(HttpResponse<Buffer> response) {
        return expect(201, response).bodyAsJsonObject();
    }

    private static JsonObject condition(String patient) {
        return json("""
                {resourceType: 'Condition', subject: {reference: ?}, recordedDate: '2026-01-01',
                 code: {text: 'Migraine'}}
                """, "Patient/" + patient);
    }

    private static String codeOf(HttpResponse<Buffer> response) {
        assertThat(response.getHeader("content-type")).startsWith("application/fhir+json");
        return textAt(response.bodyAsJsonObject(), "/issue/0/details/coding/0/code");
    }

    @Test
    void aResourceIsCreatedReadChangedAndSaved() throws Exception {
        HttpResponse<Buffer> response = post("Patient", Map.of(), person("one"));
        JsonObject patient = created(response);
        assertThat(response.getHeader("location"))
                .isEqualTo("http://127.0.0.1:%d/fhir/Patient/%s/_history/%s"
                        .formatted(
                                consortium.port(A),
                                patient.getString("id"),
                                patient.getJsonObject("meta").getString("versionId")));
        String path = "/Patient/" + patient.getString("id");
        JsonObject changed = get(path).bodyAsJsonObject().put("gender", "female");

        HttpResponse<Buffer> saved = await(send(A, HttpMethod.PUT, path, Map.of(), changed));
        HttpResponse<Buffer> stale =
                await(send(A, HttpMethod.PUT, path, Map.of(), changed.copy().put("gender", "male")));

        expect(200, saved);
        expect(412, stale);
        assertThat(stale.getHeader("etag")).isEqualTo(saved.getHeader("etag"));
        assertThat(get(path + "/_history").bodyAsJsonObject().getJsonArray("entry"))
                .hasSize(2);
        assertThat(get(path).bodyAsJsonObject().getString("gender")).isEqualTo("female");
    }

    @Test
    void concurrentConditionalCreatesCreateOneResource() throws Exception {
        List<Future<HttpResponse<Buffer>>> sent = IntStream.range(0, 20)
                .mapToObj(i -> send(
                        A,
                        HttpMethod.POST,
                        "/Patient",
                        Map.of("if-none-exist", "identifier=urn:mrn|twenty"),
                        person("twenty").put("gender", i % 2 == 0 ? "male" : "unknown")))
                .toList();
        for (Future<HttpResponse<Buffer>> response : sent) {
            assertThat(await(response).statusCode()).isIn(200, 201);
        }

        HttpResponse<Buffer> found = get("/Patient?identifier=urn:mrn%7Ctwenty");

        assertThat(found.bodyAsJsonObject().getInteger("total")).isEqualTo(1);
    }

    @Test
    void refusedResourceReturns422() throws Exception {
        String patient = created(post("Patient", Map.of(), person("refused"))).getString("id");
        JsonObject mixed = condition(patient)
                .put(
                        "contained",
                        new JsonArray().add(person("other").put("id", "p").put("birthDate", "1999-09-09")))
                .put("subject", new JsonObject().put("reference", "#p"))
                .put("encounter", new JsonObject().put("reference", "Patient/" + patient));

        expect(422, post("Condition", Map.of(), mixed));
    }

    @Test
    void rejectsUnknownPatientParameterAndType() throws Exception {
        HttpResponse<Buffer> nobody = expect(422, post("Condition", Map.of(), condition("nobody")));
        assertThat(codeOf(nobody)).isEqualTo("patient-unknown");
        expect(400, get("/Condition?patiemt=1"));
        expect(404, get("/Nothing"));
        assertThat(codeOf(get("/Patient/nobody"))).isEqualTo("not-found");
    }

    @Test
    void claimFromNonClaimWriterIsForbidden() throws Exception {
        String patient = created(post("Patient", Map.of(), person("billed"))).getString("id");
        until(() -> await(send("insurer", HttpMethod.GET, "/Patient/" + patient, Map.of(), null))
                        .statusCode()
                == 200);
        String claimed = """
            {"resourceType": "Claim", "status": "active", "use": "claim", "type": {"text": "professional"},
            "patient": {"reference": "Patient/%s"}, "created": "2026-03-10", "provider": {"display": "Dr. A"},
            "priority": {"text": "normal"},
            "insurance": [{"sequence": 1, "focal": true, "coverage": {"display": "none"}}],
            "procedure": [{"sequence": 1, "procedureReference": {"reference": "Procedure/never"}}]}\
            """;
        JsonObject claim = new JsonObject(claimed.formatted(patient));

        HttpResponse<Buffer> refused = expect(403, await(send("insurer", HttpMethod.POST, "/Claim", Map.of(), claim)));
        assertThat(codeOf(refused)).isEqualTo("forbidden");
    }

    @Test
    void asyncWriteCanBePolled() throws Exception {
        HttpResponse<Buffer> response =
                expect(202, post("Patient", Map.of("prefer", "respond-async"), person("later")));
        String status = response.getHeader("content-location").replaceFirst(".*/fhir", "");

        until(() -> get(status).statusCode() == 200);

        JsonObject entry = get(status).bodyAsJsonObject().getJsonArray("entry").getJsonObject(0);
        assertThat(entry.getJsonObject("response").getString("status")).startsWith("201");
    }

    @Test
    void everyDisclosureIsAudited() throws Exception {
        JsonObject patient = created(post("Patient", Map.of(), person("traced")));
        String id = patient.getString("id");
        String change = patient.getJsonObject("meta").getString("versionId");
        String card =
                read(A, "/v1/cards?identifier=traced").getJsonArray("cards").getString(0);
        Map<String, String> headers = Map.of("if-none-match", "W/\"" + change + "\"");

        expect(304, await(send(A, HttpMethod.GET, "/Patient/" + id, headers, null)));
        get("/Condition?patient=" + id);
        get("/Observation?_summary=count&patient=" + id);
        get("/_async/" + change);
        get("/Patient?identifier=stranger");
        get("/Patient/stranger");
        get(A, "/v1/cards?identifier=stranger");

        assertThat(auditedReads(A, card))
                .contains(
                        "search",
                        "fhir Patient/" + id,
                        "fhir search Condition?patient=" + id,
                        "fhir search Observation?_summary=count&patient=" + id,
                        "fhir _async/" + change);
        assertThat(auditedReads(A, AuditLogTable.NO_PATIENT.value()))
                .contains(
                        "fhir search Patient?identifier=stranger",
                        "fhir Patient/stranger",
                        "search identifier=stranger")
                .doesNotContain("fhir Patient"); // Creating the Patient must not be audited as a read.
    }

    @Test
    void metadataNeedsNoToken() throws Exception {
        HttpResponse<Buffer> metadata = expect(
                200,
                await(consortium.anonymous(A, HttpMethod.GET, "/fhir/metadata").send()));
        assertThat(metadata.getHeader("access-control-allow-origin")).isEqualTo("*");
        assertThat(metadata.bodyAsJsonObject().getString("fhirVersion")).isEqualTo("4.0.1");
        expect(
                401,
                await(consortium.anonymous(A, HttpMethod.GET, "/fhir/Patient").send()));
    }

    @Test
    void sequentialIdenticalCreatesYieldTwoResources() throws Exception {
        String patient = created(
                        post("Patient", Map.of(), person(UUID.randomUUID().toString())))
                .getString("id");

        String first = created(post("Condition", Map.of(), condition(patient))).getString("id");
        String second = created(post("Condition", Map.of(), condition(patient))).getString("id");

        assertThat(first).isNotEqualTo(second);
    }
}
