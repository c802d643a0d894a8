package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.processes.LongRunning;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.AttachmentReference;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who gets the evidence and the request of a prior authorization from running services. */
@LongRunning
class RequestEvidenceIT extends MemberApiTestBase {
    private static final String HOSPITAL = "hospital-a";
    private static final String OFFICE = "billing-office";
    private static final String INSURER = "insurer";
    private static final String CLINIC = "clinic";
    private static final List<String> MEMBERS = List.of(HOSPITAL, "hospital-b", CLINIC, OFFICE, INSURER);
    private static final String EVIDENCE = "/$pas-request";

    private String card;

    @BeforeAll
    void connectPeers() {
        restart(OFFICE);
        restart(INSURER);
    }

    @BeforeEach
    void openCard() {
        card = committed(HOSPITAL, submit(HOSPITAL, "/v1/cards", person())).getString("card");
    }

    @Test
    void largeEvidenceReachesOnlyThePayerWhichRecoversItAfterALoss() throws Exception {
        JsonObject bundle = requestBundle("M54.5", note(12_000_000));
        String claim = submitRequest(HOSPITAL, bundle);
        String file = storedFile();

        assertThat(readers(claim)).containsExactly(HOSPITAL, OFFICE, INSURER);
        assertThat(readers(claim + EVIDENCE)).containsExactly(HOSPITAL, INSURER);
        assertThat(readers("/fhir/Binary/" + file)).containsExactly(HOSPITAL, INSURER);
        assertThat(List.of(fetchAs(CLINIC, file), fetchAs(OFFICE, file), fetchAs(INSURER, file)))
                .containsExactly(404, 404, 200);

        consortium.stop(INSURER);
        deleteView(INSURER);
        consortium.start(INSURER);
        until(() -> bundle.toBuffer().equals(get(INSURER, claim + EVIDENCE).body()));
    }

    @Test
    void evidenceNeedsAScopeForClaimsAndIsHiddenFromGuardians() {
        String claim = submitRequest(HOSPITAL, requestBundle("M54.5", note(200_000)));
        String binary = "/fhir/Binary/" + storedFile();
        String guardian = consortium.guardianToken(HOSPITAL, "father", patient);
        String reception = consortium.tokenWithScopes(
                HOSPITAL, "user/Patient.rs", "user/Binary.rs", "user/CoverageEligibilityRequest.rs");

        expect(200, getWith(consortium.patientToken(HOSPITAL, patient), claim + EVIDENCE));
        expect(200, getWith(guardian, claim));
        expect(404, getWith(guardian, claim + EVIDENCE));
        for (String token : List.of(guardian, reception)) {
            expect(404, getWith(token, binary));
            assertThat(getWith(token, "/v1/cards/" + card + "/history").bodyAsString())
                    .doesNotContain("pas-evidence");
        }
        for (String member : MEMBERS) {
            assertThat(read(member, "/v1/cards/" + card).getJsonArray("flags").encode())
                    .doesNotContain("withheld", "content-");
            assertThat(read(member, "/fhir/CoverageEligibilityRequest").getInteger("total"))
                    .isZero();
            assertThat(section(member, card, "billing"))
                    .hasSize(List.of(HOSPITAL, OFFICE, INSURER).contains(member) ? 1 : 0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{resourceType: 'Basic', contained: [{resourceType: 'Condition', meta: {security: [{code: 'V'}]}}]}",
                "{resourceType: 'DocumentReference', securityLabel: [{coding: [{code: 'R'}]}]}",
                "{resourceType: 'Bundle', entry: [{resource: {resourceType: 'Composition', confidentiality: 'R'}}]}"
            })
    void labelAnywhereInTheBundleMakesTheRequestConfidential(String labeled) {
        String claim =
                submitRequest(HOSPITAL, requestBundle("M54.5", json(labeled).put("id", "n")));

        assertThat(readers(claim)).containsExactly(HOSPITAL, OFFICE, INSURER);
        expect(404, getWith(consortium.guardianToken(HOSPITAL, "father", patient), claim));
    }

    @Test
    void officesRequestIsConfidentialIfItStatesARestrictedFact() {
        commit(
                HOSPITAL,
                card,
                json(
                        "{resourceType: 'Condition', id: 'd1', meta: {security: [{code: 'R'}]}, subject: ?, code: ?}",
                        reference("Patient/" + patient),
                        icd("F11.20")));
        awaitAll();

        String secret = submitRequest(OFFICE, requestBundle("F11.21", note(4)));

        assertThat(readers(secret)).containsExactly(HOSPITAL, OFFICE, INSURER);
        assertThat(readers(secret + EVIDENCE)).containsExactly(OFFICE, INSURER);
        String ordinary = submitRequest(OFFICE, requestBundle("M54.5", note(4)));
        String guardian = consortium.guardianToken(HOSPITAL, "father", patient);
        assertThat(readers(ordinary)).containsExactly(HOSPITAL, OFFICE, INSURER);
        expect(404, getWith(guardian, secret));
        expect(200, getWith(guardian, ordinary));
    }

    @Test
    void evidenceIsErasedWithBillingAndNotWithMedical() throws IOException {
        String claim = submitRequest(HOSPITAL, requestBundle("M54.5", note(200_000)));
        String file = storedFile();

        erase("medical", HOSPITAL, MEMBERS.subList(0, 3));
        assertThat(readers(claim + EVIDENCE)).containsExactly(HOSPITAL, INSURER);
        assertThat(copiesOf(file)).hasSize(2);

        erase("billing", OFFICE, MEMBERS);
        assertThat(readers(claim + EVIDENCE)).isEmpty();
        assertThat(history(INSURER, card).encode()).doesNotContain(file);
        assertThat(copiesOf(file)).isEmpty();
    }

    /** Returns the status of a peer's download. The consortium's own client would parse the ciphertext as JSON. */
    private static int fetchAs(String peer, String file) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:%d/v1/attachments/%s".formatted(consortium.port(HOSPITAL), file));
        HttpRequest request = HttpRequest.newBuilder(address)
                .version(HttpClient.Version.HTTP_1_1)
                .header("authorization", "Bearer " + consortium.tokenWithScopes(peer, "attachments:read"))
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }

    private static List<Path> copiesOf(String file) throws IOException {
        List<Path> copies = new ArrayList<>();
        for (String member : List.of(HOSPITAL, INSURER)) {
            Path view = EmbeddedConsortium.file(directory, new OrganizationId(member));
            try (Stream<Path> files =
                    Files.walk(view.getParent().resolveSibling("attachments-of-" + view.getFileName()))) {
                files.filter(path -> path.endsWith(file)).forEach(copies::add);
            }
        }
        return copies;
    }

    private void erase(String section, String author, List<String> holders) {
        String change = expect(202, post(author, "/v1/cards/" + card + "/erasures", json("{section: ?}", section)))
                .bodyAsJsonObject()
                .getString("change");
        for (String holder :
                holders.stream().filter(each -> !each.equals(author)).toList()) {
            until(() -> read(holder, "/v1/erasures").encode().contains(change));
            post(holder, "/v1/erasures/" + change + "/answer", json("{approve: true}"));
        }
        until(() -> proposal(author, change)
                        .getJsonObject("erasure")
                        .getJsonArray("receipts")
                        .size()
                == holders.size());
    }

    private String storedFile() {
        return AttachmentReference.findAll(history(HOSPITAL, card).toBuffer().getBytes())
                .get(0)
                .attachment()
                .file()
                .hex();
    }

    /** Returns the path of the stored request, once every member has applied its change. */
    private String submitRequest(String author, JsonObject bundle) {
        HttpResponse<Buffer> receipt = until(
                () -> await(request(author, HttpMethod.POST, "/fhir/Claim/$submit")
                        .putHeader("prefer", "wait=0")
                        .sendJsonObject(bundle)),
                response -> response.statusCode() != 504);
        awaitAll();
        return expect(200, receipt).getHeader("location").replaceAll(".*(/fhir/Claim/[^/]+).*", "$1");
    }

    private void awaitAll() {
        String marker = commit(HOSPITAL, card, observation(UUID.randomUUID().toString(), patient));
        MEMBERS.forEach(member -> until(() -> proposal(member, marker).getString("state"), "committed"::equals));
    }

    private static List<String> readers(String path) {
        return MEMBERS.stream()
                .filter(member -> get(member, path).statusCode() == 200)
                .toList();
    }

    private static HttpResponse<Buffer> getWith(String token, String path) {
        return await(consortium
                .anonymous(HOSPITAL, HttpMethod.GET, path)
                .bearerTokenAuthentication(token)
                .send());
    }

    /** Each test has another person, because an erasure also blocks the same entries on a new card. */
    private JsonObject person() {
        return patient(patient).put("name", JsonArray.of(json("{family: ?}", patient)));
    }

    private static JsonObject note(int length) {
        return json("{resourceType: 'Binary', id: 'n', contentType: 'text/plain'}")
                .put("data", "A".repeat(length));
    }

    private static JsonObject icd(String code) {
        return json("{coding: [{system: 'http://hl7.org/fhir/sid/icd-10-cm', code: ?}]}", code);
    }

    private JsonObject requestBundle(String diagnosis, JsonObject evidence) {
        JsonObject claim = json(
                """
                {resourceType: 'Claim', id: 'c', identifier: [{system: 'urn:requests', value: ?}], status: 'active',
                 use: 'preauthorization', type: {text: 'professional'}, priority: {coding: [{code: 'normal'}]},
                 patient: ?, created: '2026-03-10', insurer: {identifier: {system: ?, value: 'insurer'}},
                 provider: {display: 'Hospital A',
                  identifier: {system: 'http://hl7.org/fhir/sid/us-npi', value: '1234567893'}},
                 insurance: [{sequence: 1, focal: true, coverage: {display: 'Gold plan'}}],
                 diagnosis: [{sequence: 1, diagnosisCodeableConcept: ?}],
                 item: [{sequence: 1, productOrService: {coding: [{code: '99214'}]}}]}
                """,
                UUID.randomUUID().toString(),
                reference("Patient/" + patient),
                MemberReferenceResolver.SYSTEM,
                icd(diagnosis));
        return bundle(
                "collection",
                Stream.of(claim, person(), evidence)
                        .map(each -> JsonObject.of("resource", each))
                        .toArray(JsonObject[]::new));
    }
}
