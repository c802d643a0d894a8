package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Batch;
import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.ContentCommitmentCalculator;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.MerkleTree;
import health.countersign.ledger.Transaction;
import health.countersign.page.NodeJsModuleRunner;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the proofs that a service provides for verification, and its reports on refused changes. */
class ProofIT extends SharedConsortiumTestBase {
    @TempDir
    Path modules;

    @Test
    void everybodyGetsTheConsortiumFile() throws Exception {
        HttpResponse<Buffer> response = await(
                consortium.anonymous("clinic", HttpMethod.GET, "/v1/consortium").send());

        assertThat(response.bodyAsString())
                .isEqualTo(CanonicalJson.text(
                        consortium.foundingResult.consortium().tree()));
    }

    @Test
    void cardProofContainsAllSignedChanges() throws Exception {
        String card = open(patient);
        String change =
                submit("hospital-a", changes(card), observation("o", patient)).getString("change");
        proposal("hospital-a", change);
        until(() -> section("insurer", card, "identity").size() == 1
                && history("insurer", card).getJsonArray("changes").size() == 2);

        JsonObject proof = read("hospital-a", "/v1/cards/" + card + "/proof");
        JsonObject closed = read("insurer", "/v1/cards/" + card + "/proof");
        JsonObject one = read("hospital-a", "/v1/cards/" + card + "/changes/" + change + "/proof");

        assertThat(objects(proof, "/changes"))
                .hasSize(2)
                .allSatisfy(each -> assertThat(commitment(each))
                        .isEqualTo(signed(proof, each).header().commitment()));
        assertThat(value(objects(proof, "/changes").get(1), 0))
                .isEqualTo(observation("o", patient).encode());
        assertThat(objects(closed, "/changes").get(0).getJsonArray("leaves")).hasSize(7);
        assertThat(objects(closed, "/changes").get(1).getJsonArray("leaves")).isEmpty();
        assertThat(objects(one, "/changes"))
                .containsExactly(objects(proof, "/changes").get(1));
        assertThat(read("hospital-a", "/v1/cards/%s/proof?after=%s".formatted(card, change))
                        .getJsonArray("changes"))
                .isEmpty();
    }

    @Test
    void sectionReadersSeeRefusedEntries() throws Exception {
        String card = open(patient);
        JsonObject stray = observation("stray", "somebody-else");
        String change = submit("hospital-a", changes(card), stray).getString("change");

        JsonObject report = proposal("hospital-a", change);

        assertThat(report.getString("state")).as(report.encodePrettily()).isEqualTo("rejected");
        assertThat(objects(report, "/entries"))
                .extracting(each -> each.getJsonObject("resource"))
                .containsExactly(stray);
        // Retry until the entry in the card's proposal list matches the proposal's own status report. The two are
        // fetched in separate requests, so they can differ if a reviewer's late response arrives in between.
        eventually(() -> assertThat(objects(read("hospital-a", "/v1/cards/" + card + "/proposals"), "/proposals"))
                .containsExactly(proposal("hospital-a", change)));
        eventually(() -> {
            JsonObject elsewhere = read("hospital-b", "/v1/cards/" + card + "/proposals");
            assertThat(objects(elsewhere, "/proposals")).hasSize(1).allSatisfy(each -> {
                assertThat(each.getJsonArray("entries")).isEqualTo(report.getJsonArray("entries"));
                assertThat(each.getLong("at")).isEqualTo(report.getLong("at"));
            });
        });
        eventually(() -> assertThat(objects(read("insurer", "/v1/cards/" + card + "/proposals"), "/proposals"))
                .hasSize(1)
                .allSatisfy(each -> assertThat(each.getJsonArray("entries")).isEmpty()));
    }

    @Test
    void everyEntryHasItsTime() throws Exception {
        long before = WallClock.system().millis();
        String card = open(UUID.randomUUID().toString());

        long at = section("hospital-a", card, "identity").getJsonObject(0).getLong("at");

        assertThat(at).isBetween(before, WallClock.system().millis());
        assertThat(objects(history("hospital-a", card), "/changes").get(0).getLong("at"))
                .isEqualTo(at);
    }

    @Test
    void browserDetectsTamperedResponses() throws Exception {
        String card = open(patient);
        for (JsonObject entry : List.of(observation("o", patient), medicine(patient))) {
            commit("hospital-a", card, entry);
        }
        String address = "http://127.0.0.1:" + consortium.port("hospital-a");

        String printed = NodeJsModuleRunner.withVerifier(modules, "lies.mjs")
                .run("lies.mjs", List.of(address, consortium.token("hospital-a"), card));

        assertThat(printed).isEmpty();
    }

    private static JsonObject medicine(String patient) {
        return json("""
                {resourceType: 'MedicationRequest', id: 'm', status: 'active', intent: 'order',
                 medicationCodeableConcept: {text: 'Loratadine 5 mg'}, subject: {reference: ?},
                 authoredOn: '2026-01-02'}
                """, "Patient/" + patient);
    }

    /** Returns the change as it appears in its ledger transaction. */
    private static EndorsedChange signed(JsonObject proof, JsonObject change) {
        return objects(proof, "/transactions").stream()
                .filter(each -> each.getString("id").equals(change.getString("transaction")))
                .map(each -> Transaction.of(each.encode().getBytes(UTF_8)))
                .flatMap(transaction -> Batch.of(transaction.metadata()).changes().stream())
                .filter(each -> each.id().hex().equals(change.getString("change")))
                .findFirst()
                .orElseThrow();
    }

    private static Digest commitment(JsonObject change) {
        Stream<JsonArray> leaves = change.getJsonArray("leaves").stream().map(JsonArray.class::cast);
        return ContentCommitmentCalculator.of(leaves.map(leaf -> MerkleTree.leaf(bytes(leaf, 0), bytes(leaf, 1)))
                .toList());
    }

    private static String value(JsonObject change, int leaf) {
        return new String(bytes(change.getJsonArray("leaves").getJsonArray(leaf), 1), UTF_8);
    }

    private static byte[] bytes(JsonArray leaf, int part) {
        return Bytes.ofBase64(leaf.getString(part)).array();
    }
}
