package health.countersign.member;

import static health.countersign.member.Laptop.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.member.store.entry.ResourceIndex;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A billing office bills a visit and leaves the citations to its service. */
class ClaimCitationsIT extends Ward {
    private String patient;
    private String card;
    private String visit;

    /** So that it knows where the others are. */
    @BeforeAll
    void startBillingOfficeLast() throws Exception {
        laptop.stop("billing-office");
        laptop.start("billing-office");
    }

    @BeforeEach
    void visit() throws Exception {
        patient = UUID.randomUUID().toString();
        card = open(patient);
        visit = submit("hospital-a", changes(card), encounter()).getString("change");
        assertThat(proposal("billing-office", visit).getString("state")).isEqualTo("committed");
    }

    @Test
    void aClaimIsCommittedWithTheCitationsThatItsServiceFetched() throws Exception {
        HttpResponse<Buffer> taken = bill("Encounter/e1");

        assertThat(taken.statusCode()).as(taken.bodyAsString()).isEqualTo(202);
        JsonObject claim = proposal("billing-office", taken.bodyAsJsonObject().getString("change"));
        assertThat(claim.getString("state")).as(claim.encodePrettily()).isEqualTo("committed");
        assertThat(reads("hospital-a", card).stream().map(JsonObject.class::cast))
                .filteredOn(read -> read.getString("what").equals("citation " + visit))
                .extracting(read -> read.getString("organization") + ": " + read.getString("reason"))
                .containsExactly("billing-office: HPAYMT");
    }

    @Test
    void careMayBeNamedAsAllServersKnowItAndIsSignedWithItsIdOnTheCard() throws Exception {
        String name = ResourceIndex.everywhere(new CardId(card), "Encounter", "e1");

        HttpResponse<Buffer> taken = bill("Encounter/" + name);

        assertThat(taken.statusCode()).as(taken.bodyAsString()).isEqualTo(202);
        String claim = taken.bodyAsJsonObject().getString("change");
        assertThat(proposal("billing-office", claim).getString("state")).isEqualTo("committed");
        assertThat(section("billing-office", card, "billing").encode())
                .contains("Encounter/e1")
                .doesNotContain(name);
    }

    @Test
    void careThatNobodyConfirmedIsNamedWithTheCause() throws Exception {
        HttpResponse<Buffer> refused = bill("Encounter/never");

        assertThat(refused.statusCode()).as(refused.bodyAsString()).isEqualTo(409);
        JsonObject problem = refused.bodyAsJsonObject();
        assertThat(problem.getString("code")).isEqualTo("citation-missing");
        assertThat(problem.getString("reference")).isEqualTo("Encounter/never");
        assertThat(problem.getString("detail"))
                .contains(
                        "/entries/0/item/0/encounter/0",
                        "hospital-a responded",
                        "Only entries that the ledger has confirmed");
    }

    @Test
    void whoIsAwayIsReplacedByAnotherReaderAndMissedWhenThereIsNone() throws Exception {
        List<String> away = new ArrayList<>(List.of("hospital-a"));
        laptop.stop("hospital-a");
        try {
            HttpResponse<Buffer> taken = bill("Encounter/e1");
            assertThat(taken.statusCode()).as(taken.bodyAsString()).isEqualTo(202);

            for (String reader : List.of("hospital-b", "clinic")) {
                laptop.stop(reader);
                away.add(reader);
            }
            HttpResponse<Buffer> missed = bill("Encounter/e1");

            assertThat(missed.statusCode()).as(missed.bodyAsString()).isEqualTo(503);
            assertThat(missed.bodyAsJsonObject().getString("code")).isEqualTo("citation-missing");
            assertThat(missed.bodyAsJsonObject().getBoolean("retryable")).isTrue();
        } finally {
            laptop.stop("billing-office");
            for (String reader : away) {
                laptop.start(reader);
            }
            laptop.start("billing-office");
        }
    }

    private HttpResponse<Buffer> bill(String reference) throws Exception {
        return await(laptop.request(
                        laptop.client().post(laptop.port("billing-office"), "127.0.0.1", changes(card)),
                        "billing-office")
                .putHeader("x-purpose-of-use", "HPAYMT")
                .sendJsonObject(change(claim(reference))));
    }

    private JsonObject encounter() {
        return new JsonObject()
                .put("resourceType", "Encounter")
                .put("id", "e1")
                .put("status", "finished")
                .put("class", new JsonObject().put("code", "AMB"))
                .put("subject", reference("Patient/" + patient))
                .put(
                        "period",
                        new JsonObject()
                                .put("start", "2026-03-01T08:00:00+01:00")
                                .put("end", "2026-03-01T09:00:00+01:00"));
    }

    private JsonObject claim(String reference) {
        JsonObject item = new JsonObject()
                .put("sequence", 1)
                .put("productOrService", new JsonObject().put("text", "visit"))
                .put("encounter", new JsonArray().add(reference(reference)));
        return new JsonObject()
                .put("resourceType", "Claim")
                .put("id", UUID.randomUUID().toString())
                .put("status", "active")
                .put("use", "claim")
                .put("type", new JsonObject().put("text", "professional"))
                .put("patient", reference("Patient/" + patient))
                .put("created", "2026-03-10")
                .put("item", new JsonArray().add(item));
    }

    private static JsonObject reference(String text) {
        return new JsonObject().put("reference", text);
    }
}
