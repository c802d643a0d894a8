package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a billing office's service fetches the citations for a claim. A citation is a proof that a billed entry,
 * such as a visit, was committed.
 */
class ClaimCitationsIT extends MemberApiTestBase {
    private String card;
    private String visit;

    /**
     * Restarts the billing office, so that it can call the other services. In these tests, a service knows only the
     * addresses of services that started before it.
     */
    @BeforeAll
    void startBillingOfficeLast() throws Exception {
        restart("billing-office");
    }

    @BeforeEach
    void visit() throws Exception {

        card = open(patient);
        visit = submit("hospital-a", changes(card), encounter(patient)).getString("change");
        committed("billing-office", visit);
    }

    @Test
    void aClaimIsCommittedWithTheCitationsThatItsServiceFetched() throws Exception {
        HttpResponse<Buffer> accepted = expect(202, bill("Encounter/e1"));
        JsonObject claim =
                proposal("billing-office", accepted.bodyAsJsonObject().getString("change"));
        assertThat(claim.getString("state")).as(claim.encodePrettily()).isEqualTo("committed");
        assertThat(reads("hospital-a", card).stream().map(JsonObject.class::cast))
                .filteredOn(read -> read.getString("what").equals("citation " + visit))
                .extracting(read -> read.getString("organization") + ": " + read.getString("reason"))
                .containsExactly("billing-office: HPAYMT");
    }

    @Test
    void globalEncounterIdIsSignedAsCardLocalId() throws Exception {
        String name = FhirIdAndSearchIndex.globalId(new CardId(card), "Encounter", "e1");

        HttpResponse<Buffer> accepted = expect(202, bill("Encounter/" + name));
        String claim = accepted.bodyAsJsonObject().getString("change");
        committed("billing-office", claim);
        assertThat(section("billing-office", card, "billing").encode())
                .contains("Encounter/e1")
                .doesNotContain(name);
    }

    @Test
    void pharmacyClaimCitesPrescriptionAndDispenseWithoutNamingAVisit() {
        JsonObject subject = reference("Patient/" + patient);
        JsonObject order = submit(
                "hospital-a",
                changes(card),
                json(
                        "{resourceType: 'MedicationRequest', id: 'rx', status: 'active', subject: ?, encounter: ?}",
                        subject,
                        reference("Encounter/e1")));
        committed("billing-office", order);
        committed(
                "billing-office",
                submit(
                        "hospital-a",
                        changes(card),
                        json(
                                "{resourceType: 'MedicationDispense', id: 'fill', status: 'completed', subject: ?}",
                                subject)));
        JsonObject claim = claim("")
                .put("item", JsonArray.of(json("{sequence: 1}")))
                .put("prescription", reference("MedicationRequest/rx"))
                .put("supportingInfo", JsonArray.of(json("{valueReference: ?}", reference("MedicationDispense/fill"))));

        committed("billing-office", submit("billing-office", changes(card), claim));
    }

    @Test
    void rejectsUnconfirmedEncounterWithReason() throws Exception {
        HttpResponse<Buffer> refused = expect(409, bill("Encounter/never"));
        JsonObject problem = refused.bodyAsJsonObject();
        assertThat(problem.getString("code")).isEqualTo("citation-missing");
        assertThat(problem.getString("reference")).isEqualTo("Encounter/never");
        assertThat(problem.getString("detail"))
                .contains(
                        "/entries/0/item/0/encounter/0",
                        "the request to hospital-a failed",
                        "No proof of this entry is available, because the entry is not committed on the ledger");
    }

    @Test
    void failsOverToAnotherReaderUntilNoneIsAvailable() throws Exception {
        List<String> stopped = new ArrayList<>(List.of("hospital-a"));
        consortium.stop("hospital-a");
        try {
            expect(202, bill("Encounter/e1"));

            for (String reader : List.of("hospital-b", "clinic")) {
                consortium.stop(reader);
                stopped.add(reader);
            }
            HttpResponse<Buffer> unavailable = expect(503, bill("Encounter/e1"));
            assertThat(unavailable.bodyAsJsonObject().getString("code")).isEqualTo("citation-missing");
            assertThat(unavailable.bodyAsJsonObject().getBoolean("retryable")).isTrue();
            assertThat(postBundle(twoChangesOfWhichTheFirstNeedsACitation()))
                    .allMatch(status -> status.startsWith("503"));
        } finally {
            consortium.stop("billing-office");
            for (String reader : stopped) {
                consortium.start(reader);
            }
            consortium.start("billing-office");
        }
    }

    /** A long record has its care in changes of the maximum size, and its claims arrive in one Bundle. */
    @Test
    void commitsTheClaimsOfALongRecord() {
        int visits = 500;
        for (int first = 0; first < visits; first += 250) {
            JsonObject[] encounters = IntStream.range(first, first + 250)
                    .mapToObj(i -> encounter(patient).put("id", "v" + i))
                    .toArray(JsonObject[]::new);
            committed(
                    "billing-office",
                    expect(202, post("hospital-a", changes(card), change(encounters)))
                            .bodyAsJsonObject()
                            .getString("change"));
        }
        JsonObject claims = bundle(
                "batch",
                IntStream.range(0, visits)
                        .mapToObj(i -> entry(claim("Encounter/v" + i)))
                        .toArray(JsonObject[]::new));

        List<String> statuses = until(
                () -> postBundle(claims),
                received -> received.stream().noneMatch(status -> status.matches("(202|503).*")));

        assertThat(statuses).hasSize(visits).containsOnly("201 Created");
        assertThat(section("billing-office", card, "billing")).hasSize(visits);
    }

    /** The second change must not be written without the first one, to which it could refer. */
    private JsonObject twoChangesOfWhichTheFirstNeedsACitation() {
        Stream<JsonObject> withoutCare = Stream.generate(() -> claim(""))
                .limit(250)
                .map(claim -> claim.put("item", JsonArray.of(json("{sequence: 1}"))));
        return bundle(
                "batch",
                Stream.concat(Stream.of(claim("Encounter/e1")), withoutCare)
                        .map(MemberApiTestBase::entry)
                        .toArray(JsonObject[]::new));
    }

    private static List<String> postBundle(JsonObject bundle) {
        HttpResponse<Buffer> response = await(request("billing-office", HttpMethod.POST, "/fhir")
                .putHeader("prefer", "wait=20, handling=lenient")
                .sendJsonObject(bundle));
        return expect(200, response).bodyAsJsonObject().getJsonArray("entry").stream()
                .map(entry -> ((JsonObject) entry).getJsonObject("response").getString("status"))
                .toList();
    }

    private HttpResponse<Buffer> bill(String reference) throws Exception {
        return await(request("billing-office", HttpMethod.POST, changes(card))
                .putHeader("x-purpose-of-use", "HPAYMT")
                .sendJsonObject(change(claim(reference))));
    }

    private JsonObject claim(String reference) {
        return json("""
                {resourceType: 'Claim', id: ?, status: 'active', use: 'claim', type: {text: 'professional'},
                 patient: ?, created: '2026-03-10', item: [{sequence: 1, productOrService: {text: 'visit'},
                 encounter: [?]}]}
                """, UUID.randomUUID().toString(), reference("Patient/" + patient), reference(reference));
    }
}
