package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Digest;
import health.countersign.processes.LongRunning;
import health.countersign.rules.resource.MemberReferenceResolver;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the PAS operations over HTTP. */
@LongRunning
class PasIT extends PasTestBase {
    private String card;

    @BeforeEach
    void registerPatient() {
        card = register(patient, member("Ada", "1971-04-09"));
    }

    @Test
    void onlyRequesterAndPayerReadTheEvidence() {
        Buffer sent = Buffer.buffer("\uFEFF" + mri("1").encodePrettily() + "\r\n");
        String claim = stored(await(sendAsync(sent, 0)));
        String response = decide(claim, decision("A1"));
        until(() -> get(OFFICE, response).statusCode() == 200);

        assertThat(evidence(PAYER, claim).body()).isEqualTo(sent);
        assertThat(evidence(HOSPITAL, claim).body()).isEqualTo(sent);
        expect(404, evidence(OFFICE, claim));
        assertThat(List.of(
                        read(OFFICE, "/fhir/" + claim),
                        read(OFFICE, response),
                        inquire(OFFICE, mri("q")).get(0)))
                .allSatisfy(body -> assertThat(body.encode())
                        .contains("https://ehr.example/fhir/Patient/p")
                        .doesNotContain(NOTE));
        assertThat(auditedReads(PAYER, card)).contains("fhir " + claim + "/$pas-request");
        assertThat(auditedReads(HOSPITAL, card)).contains("fhir Claim/$submit");
        assertThat(auditedReads(OFFICE, card)).contains("fhir Claim/$inquire", response.replace("/fhir/", "fhir "));
    }

    @Test
    void largeAttachmentInParametersReachesThePayer() {
        JsonObject request = mri("1");
        request.getJsonArray("entry")
                .add(collected(
                        JsonObject.of("resourceType", "Binary", "id", "scan", "data", "QUJD".repeat(3_000_000))));
        String claim = stored(send(JsonObject.of(
                "resourceType",
                "Parameters",
                "parameter",
                JsonArray.of(JsonObject.of("name", "resource", "resource", request)))));
        awaitResource(PAYER, claim);

        assertThat(Digest.of(evidence(PAYER, claim).body().getBytes()))
                .isEqualTo(Digest.of(request.toBuffer().getBytes()));
    }

    @Test
    void submitWaitsForTheDecision() {
        Future<HttpResponse<Buffer>> waiting = sendAsync(mri("1").toBuffer(), 25);
        HttpResponse<Buffer> pended = send(mri("1"));
        decide(stored(pended), decision("A1"));

        assertThat(actions(pended.bodyAsJsonObject())).containsExactly("7 A4");
        assertThat(actions(await(waiting).bodyAsJsonObject())).containsExactly("7 A1");
    }

    @Test
    void resendingStoresOneRequestAndOtherContentConflicts() {
        List<Future<HttpResponse<Buffer>>> concurrent = Stream.generate(() -> sendAsync(mri("1").toBuffer(), 0))
                .limit(6)
                .toList();
        String claim = stored(send(mri("1").put("timestamp", "2027-01-01T00:00:00Z")));
        JsonObject other = mri("1");
        resource(other, 0).put("item", JsonArray.of(item(7, "70551")));

        assertThat(concurrent)
                .allSatisfy(each -> assertThat(stored(await(each))).isEqualTo(claim));
        assertError(409, "request-conflict", send(other));
        assertThat(section(HOSPITAL, card, "billing")).hasSize(1);
    }

    @Test
    void requestWithoutIdentifierIsRecognizedByItsBytes() {
        JsonObject request = mri("1");
        resource(request, 0).remove("identifier");
        String first = stored(send(request));

        assertThat(stored(send(request))).isEqualTo(first);
        resource(request, 0).put("item", JsonArray.of(item(7, "70551")));
        assertThat(stored(send(request))).isNotEqualTo(first);
    }

    @Test
    void silentPayerCausesTimeoutAndResendingCreatesNoDuplicate() {
        consortium.stop(PAYER);
        try {
            assertError(504, "undecided", send(mri("1")));
            assertError(409, "under-way", send(update("2", "1")));
        } finally {
            consortium.start(PAYER);
        }
        stored(send(mri("1")));

        assertThat(section(HOSPITAL, card, "billing")).hasSize(1);
    }

    @Test
    void updateKeepsEarlierResultsUntilItIsCanceled() {
        String first = decide(stored(send(mri("1"))), decision("A1").put("preAuthRef", "AUTH-1"));
        JsonObject update = update("2", "1");
        resource(update, 0).getJsonArray("item").add(item(8, "70551"));
        JsonObject cancellation = update("2", "2");
        resource(cancellation, 0)
                .put("status", "cancelled")
                .getJsonArray("item")
                .add(item(8, "70551"));

        assertThat(actions(expect(200, send(update)).bodyAsJsonObject())).containsExactly("7 A1", "8 A4");
        String canceled = stored(send(cancellation));
        assertThat(stored(send(cancellation))).isEqualTo(canceled);
        assertThat(inquire(HOSPITAL, mri("q")))
                .singleElement()
                .satisfies(result -> assertThat(actions(result)).containsExactly("7 C", "8 C"));
        assertThat(actions(read(HOSPITAL, first))).containsExactly("7 A1");
        assertError(422, "authorization-closed", send(update("3", "2")));
    }

    @Test
    void deniedChangeReportsTheEarlierApprovalAndCanBeUpdated() {
        decide(stored(send(mri("1"))), decision("A1").put("preAuthRef", "AUTH-1"));
        JsonObject change = update("2", "1");
        resource(change, 0).put("item", JsonArray.of(item(7, "72158")));

        JsonObject denied = read(HOSPITAL, decide(stored(send(change)), decision("A3")));

        assertThat(actions(denied)).containsExactly("7 A3");
        assertThat(at(resource(denied, 0), "/processNote/0/text"))
                .asString()
                .contains("still valid (number AUTH-1, code 72148)");
        JsonObject listed = read(HOSPITAL, "/v1/cards/" + card + "/authorizations");
        assertThat(at(listed, "/authorizations/0/items/0/approved/0/code")).isEqualTo("72148");
        stored(send(update("3", "2")));
    }

    @Test
    void updateNeedsAnOwnRequestThatIsNotDenied() {
        String claim = stored(send(mri("1")));
        awaitResource("clinic", "Patient/" + patient);
        decide(claim, decision("A3"));

        assertError(422, "prior-unknown", post("clinic", "/fhir/Claim/$submit", update("2", "1")));
        assertError(422, "prior-unknown", send(update("2", "0")));
        assertError(422, "authorization-closed", send(update("2", "1")));
    }

    @Test
    void familyMembersAreNeverGuessed() {
        String twin = register(UUID.randomUUID().toString(), member("Ngozi", "1971-04-09"));
        String daughter = register(UUID.randomUUID().toString(), member("Ada", "2004-11-23"));
        JsonObject undated = mri("1");
        resource(undated, 1).remove("birthDate");

        assertError(422, "patient-ambiguous", send(undated));
        assertError(422, "patient-unknown", send(mriFor(member("Chidi", "1971-04-09"))));
        stored(send(mriFor(member("Ngozi", "1971-04-09"))));
        stored(send(mriFor(member("Ada", "2004-11-23"))));
        assertThat(Stream.of(card, twin, daughter)
                        .map(each -> section(HOSPITAL, each, "billing").size()))
                .containsExactly(0, 1, 1);
    }

    @Test
    void memberIdCanBeInTheCoverageOnly() {
        JsonObject coverage = json("""
                {resourceType: 'Coverage', id: 'c', status: 'active', subscriberId: ?, beneficiary: ?,
                 relationship: {coding: [{code: 'child'}]}, payor: [{display: 'Gold plan'}]}
                """, "S," + patient, reference("Patient/" + patient));
        committed(HOSPITAL, commit(PAYER, card, coverage));
        JsonObject request = mri("1");
        request.getJsonArray("entry").add(collected(coverage));
        resource(request, 1).remove("identifier");

        assertThat(at(read(HOSPITAL, "/fhir/" + stored(send(request))), "/insurance/0/coverage/reference"))
                .asString()
                .startsWith("Coverage/");
        resource(request, 1).remove("birthDate");
        assertError(422, "patient-unknown", send(request));
    }

    @Test
    void onlyInsurerDoesNotGetARequestForAnotherPlan() {
        JsonObject request = mri("1");
        resource(request, 0).put("insurer", json("{identifier: {value: '70009'}, display: 'Prairie Medicaid'}"));

        assertError(422, "payer-unknown", send(request));
        assertThat(section(HOSPITAL, card, "billing")).isEmpty();

        resource(request, 0).put("insurer", json("{identifier: {value: '70002'}, display: 'Boreal PPO Gold'}"));
        JsonObject accepted = expect(200, send(request)).bodyAsJsonObject();
        assertThat(at(resource(accepted, 0), "/insurer/identifier/value")).isEqualTo(PAYER);
    }

    @Test
    void linkedCardsShareTheirRequests() {
        String claim = stored(send(mri("1")));
        String duplicate = UUID.randomUUID().toString();
        register(duplicate, member("Ada", "1971-04-09"));
        assertError(422, "patient-ambiguous", send(mri("1")));
        link(duplicate, "replaced-by", patient);
        link(patient, "replaces", duplicate);

        assertThat(stored(send(mri("1")))).isEqualTo(claim);
        assertThat(inquire(HOSPITAL, mri("q"))).hasSize(1);
    }

    @Test
    void inquiryMatchesProviderAndCodeOrNumber() {
        decide(stored(send(mri("1"))), decision("A1").put("preAuthRef", "AUTH-1"));
        JsonObject number = json("{url: ?, valueString: 'AUTH-1'}", PAS + "extension-authorizationNumber");
        JsonObject otherProvider = new JsonObject(mri("q").encode().replace("1234567893", "1245319599"));

        assertThat(inquire(HOSPITAL, otherProvider)).isEmpty();
        assertThat(inquireAbout(item(1, "70551"))).isEmpty();
        assertThat(inquireAbout(item(1, "not-applicable"))).hasSize(1);
        assertThat(inquireAbout(item(1, "70551").put("extension", JsonArray.of(number))))
                .hasSize(1);
        assertThat(inquireAbout(item(1, "72148").put("extension", JsonArray.of(number.put("valueString", "X")))))
                .isEmpty();
    }

    @Test
    void confidentialRequestIsHiddenFromOtherProvidersAndGuardians() {
        JsonObject request = mri("1");
        request.getJsonArray("entry")
                .add(collected(json("{resourceType: 'Condition', id: 'd', meta: {security: [{code: 'R'}]}}")));
        String secret = decide(stored(send(request)), decision("A1"));
        String ordinary = stored(send(new JsonObject(mri("2").encode().replace("72148", "E0424"))));
        awaitResource("clinic", "Patient/" + patient);
        String guardian = consortium.guardianToken(HOSPITAL, "parent", patient);

        assertThat(inquire(PAYER, mri("q"))).hasSize(1);
        assertThat(inquire("clinic", mri("q"))).isEmpty();
        expect(404, get("clinic", secret));
        expect(404, call(guardian, HttpMethod.GET, secret));
        expect(200, call(guardian, HttpMethod.GET, decide(ordinary, decision("A1"))));
    }

    @Test
    void anotherProviderLearnsNothingFromAnInquiryAndAnExcludedOneNotEvenThePatient() {
        decide(stored(send(mri("1"))), decision("A1"));
        awaitResource("clinic", "Patient/" + patient);
        assertThat(inquire("clinic", mri("q"))).isEmpty();

        commit(HOSPITAL, card, exclusion(patient, "clinic"));

        until(() -> post("clinic", "/fhir/Claim/$inquire", mri("q")).statusCode() == 422);
        assertError(422, "patient-unknown", post("clinic", "/fhir/Claim/$inquire", mri("q")));
    }

    @Test
    void patientIsFoundByItsStoredIdUnlessTheDemographicsConflict() {
        JsonObject request = new JsonObject(mri("1").encode().replace("Patient/p", "Patient/" + patient));
        resource(request, 1).put("id", patient).remove("identifier");

        stored(send(request));
        resource(request, 1).put("birthDate", "2004-11-23");
        assertError(422, "patient-unknown", send(request));
    }

    @Test
    void operationsRequireTheirScopes() {
        String reader = consortium.tokenWithScopes(HOSPITAL, "cards:read");
        String narrow = consortium.tokenWithScopes(HOSPITAL, "system/Claim.cr", "system/ClaimResponse.r");

        expect(403, call(reader, HttpMethod.POST, "/fhir/Claim/$submit"));
        expect(403, call(consortium.patientToken(HOSPITAL, patient), HttpMethod.POST, "/fhir/Claim/$inquire"));
        String response = decide(stored(call(narrow, HttpMethod.POST, "/fhir/Claim/%24submit")), decision("A1"));
        assertThat(expect(200, call(narrow, HttpMethod.GET, response)).bodyAsString())
                .doesNotContain("Okafor");
        assertThat(call(reader, HttpMethod.GET, response).bodyAsString()).contains("Okafor");
        assertThat(get(HOSPITAL, "/fhir/metadata").bodyAsString())
                .contains("davinci-pas/OperationDefinition/Claim-inquiry");
    }

    @Test
    void refusedRequestStoresNoChangeAndNoFile() throws IOException {
        long files = countAttachmentFiles();
        JsonObject request = mri("1");
        request.getJsonArray("entry")
                .add(collected(JsonObject.of("resourceType", "Binary", "data", "QUJD".repeat(100_000))));
        JsonObject claim = resource(request, 0);

        claim.put("insurer", json("{identifier: {system: ?, value: 'clinic'}}", MemberReferenceResolver.SYSTEM));
        assertError(422, "payer-unknown", send(request));
        claim.put("insurer", json("{display: 'Gold plan'}")).remove("item");
        assertError(400, "malformed", send(request));
        claim.put("item", "none");
        assertError(422, "structure", send(request));
        assertThat(countAttachmentFiles()).isEqualTo(files);
        assertThat(section(HOSPITAL, card, "billing")).isEmpty();

        claim.put("item", JsonArray.of(item(7, "72148")));
        stored(send(request));
        assertThat(countAttachmentFiles()).isGreaterThan(files);
    }

    private static long countAttachmentFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("views").resolve(HOSPITAL))) {
            return files.filter(file -> file.getFileName().toString().matches("[0-9a-f]{60,}.*"))
                    .count();
        }
    }

    private static void link(String from, String type, String to) {
        String path = "/fhir/Patient/" + from;
        JsonObject linked = read(HOSPITAL, path)
                .put("link", JsonArray.of(json("{type: ?, other: ?}", type, reference("Patient/" + to))));
        expect(200, await(request(HOSPITAL, HttpMethod.PUT, path).sendJsonObject(linked)));
    }

    private HttpResponse<Buffer> call(String token, HttpMethod method, String path) {
        HttpRequest<Buffer> request = consortium
                .anonymous(HOSPITAL, method, path)
                .bearerTokenAuthentication(token)
                .putHeader("prefer", "wait=0");
        return await(method.equals(HttpMethod.GET) ? request.send() : request.sendJsonObject(mri("1")));
    }

    private List<JsonObject> inquireAbout(JsonObject item) {
        JsonObject inquiry = mri("q");
        resource(inquiry, 0).put("item", JsonArray.of(item));
        return inquire(HOSPITAL, inquiry);
    }

    private JsonObject mriFor(JsonObject person) {
        return bundle("collection", collected(resource(mri("1"), 0)), collected(person));
    }

    private JsonObject update(String identifier, String prior) {
        JsonObject update = mri(identifier);
        resource(update, 0)
                .put(
                        "related",
                        JsonArray.of(json(
                                "{relationship: {coding: [{code: 'prior'}]}, claim: {identifier: {value: ?}}}",
                                prior)));
        return update;
    }

    private static HttpResponse<Buffer> evidence(String organization, String claim) {
        return get(organization, "/fhir/" + claim + "/$pas-request");
    }
}
