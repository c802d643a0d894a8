package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.claims.authorization.RequestEvidenceService;
import health.countersign.rules.resource.MemberReferenceResolver;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Requests and approves prior authorizations for one patient. */
record AuthorizationClient(CanaryPatient patient) {
    private static final String PAS = "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/extension-";

    static JsonObject diagnosis(String code) {
        return json("{coding: [{system: 'http://hl7.org/fhir/sid/icd-10-cm', code: ?}]}", code);
    }

    /** Returns a document that makes a request's evidence an attachment file. */
    JsonObject largeNote(String text) {
        return note(text + " ".repeat(RequestEvidenceService.MAX_INLINE_BYTES));
    }

    JsonObject note(String text) {
        return patient.entry(
                "DocumentReference",
                "{status: 'current', description: ?, content: [{attachment: {contentType: 'text/plain', data: ?}}]}",
                text.strip(),
                Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    }

    /** Submits a request with a note, and waits until the office has the payer's approval with the given number. */
    void authorize(String identifier, String diagnosis, JsonObject note, String number) {
        List<JsonObject> entries = Stream.of(claim(identifier, diagnosis, note), patient.resource(), note)
                .map(each -> json("{fullUrl: ?, resource: ?}", "https://ehr.example/" + CanaryPatient.path(each), each))
                .toList();
        String bundle = json("{resourceType: 'Bundle', type: 'collection', entry: ?}", entries)
                .encode();
        HttpResponse<byte[]> receipt = until(
                () -> patient.author().send("POST", "/fhir/Claim/$submit", bundle, "prefer", "wait=0"),
                response -> response.statusCode() < 503);
        assertThat(receipt.statusCode()).as(new String(receipt.body(), UTF_8)).isEqualTo(200);
        String request = receipt.headers().firstValue("location").orElseThrow().replaceAll(".*/(Claim/[^/]+).*", "$1");

        ApiCaller payer = patient.consortium().staff(INSURER);
        payer.await("/fhir/" + request + "/$pas-request", bundle);
        JsonObject decision = payer.post("/fhir/ClaimResponse", approval(request, number));
        Stream.of(AUTHOR, OFFICE).forEach(member -> patient.awaitAt(member, decision));
    }

    private JsonObject claim(String identifier, String diagnosis, JsonObject note) {
        return common("Claim")
                .mergeIn(json(
                        """
                {identifier: [{system: 'urn:oid:2.999.77.2', value: ?}], priority: {coding: [{code: 'normal'}]},
                 provider: {identifier: {system: 'http://hl7.org/fhir/sid/us-npi', value: ?}},
                 insurance: [{sequence: 1, focal: true, coverage: {display: 'Gold plan'}}],
                 diagnosis: [{sequence: 1, diagnosisCodeableConcept: ?}],
                 supportingInfo: [{sequence: 1, category: {text: 'document'}, valueReference: ?},
                                  {sequence: 2, category: {text: 'message'}, valueString: ?}],
                 item: [{sequence: 1,
                         productOrService: {coding: [{system: 'http://www.ama-assn.org/go/cpt', code: '99214'}]}}]}
                """,
                        identifier,
                        CanaryPatient.NPI,
                        diagnosis(diagnosis),
                        CanaryPatient.reference(note),
                        note.getString("description")));
    }

    private JsonObject approval(String request, String number) {
        return common("ClaimResponse")
                .mergeIn(json("""
                {outcome: 'complete', request: {reference: ?}, item: [{itemSequence: 1, adjudication: [{
                 category: {text: 'submitted'}, extension: [{url: ?, extension: [{url: 'number', valueString: ?},
                 {url: ?, valueCodeableConcept: {
                  coding: [{system: 'https://codesystem.x12.org/005010/306', code: 'A1'}]}}]}]}]}]}
                """, request, PAS + "reviewAction", number, PAS + "reviewActionCode"));
    }

    private JsonObject common(String type) {
        return CanaryPatient.resource(
                type,
                "{status: 'active', use: 'preauthorization', type: {coding: [{code: 'professional'}]}, patient: ?,"
                        + " created: ?, insurer: {identifier: {system: ?, value: ?}}}",
                CanaryPatient.reference(patient.resource()),
                Instant.now().toString(),
                MemberReferenceResolver.SYSTEM,
                INSURER.value());
    }
}
