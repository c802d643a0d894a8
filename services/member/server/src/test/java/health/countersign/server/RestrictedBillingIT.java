package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests claims for cards that have security labels or exclusions. */
class RestrictedBillingIT extends MemberApiTestBase {

    private static final String OFFICE = "billing-office";

    @Test
    void labelOfASharedVisitBlocksItsClaimButAnExclusionDoesNotBlockOtherVisits() throws Exception {
        String card = open(patient);
        shareDespiteLabel(card, encounter(patient).put("id", "labeled"));
        committed(OFFICE, commit("hospital-a", card, encounter(patient)));

        expect(409, bill(card, "labeled"));

        commit("hospital-b", card, observation("latest", patient));
        commit("hospital-a", card, exclusion(patient, "hospital-b"));
        eventually(() -> assertThat(read(OFFICE, "/v1/cards/" + card).getJsonArray("parties"))
                .isNotNull()
                .doesNotContain("hospital-b"));

        expect(202, bill(card, "e1"));
    }

    @Test
    void claimOnAPausedCardNamesThePauseInsteadOfAMissingCitation() {
        String card = open(patient);
        committed(OFFICE, commit("hospital-a", card, encounter(patient)));
        JsonObject optOut = exclusion(patient, "hospital-b");
        optOut.getJsonObject("provision").remove("actor");
        committed(OFFICE, commit("hospital-a", card, optOut));

        assertThat(expect(409, bill(card, "e1")).bodyAsJsonObject().getString("code"))
                .isEqualTo("sharing-paused");
    }

    /** Writes a labeled entry in an ordinary change, as release 0.5.0 did in its privacy mode "legacy". */
    private void shareDespiteLabel(String card, JsonObject resource) throws Exception {
        Submission unlabeled = Submission.of(
                new CardId(card), "visit", encounterEntry(resource), Duration.ofHours(1), Optional.empty());
        Content.Entry labeled = encounterEntry(resource.put("meta", json("{security: [{code: 'R'}]}")));
        consortium.stop("hospital-a");
        consortium.signWithoutSending("hospital-a", RestrictionFixtures.withStoredEntries(unlabeled, labeled));
        consortium.start("hospital-a");
        // The office reads the ports of its peers only when it starts.
        restart(OFFICE);
    }

    private static Content.Entry encounterEntry(JsonObject resource) {
        return new Content.Entry(
                "Encounter",
                resource.getString("id"),
                Bytes.of(resource.toBuffer().getBytes()));
    }

    private HttpResponse<Buffer> bill(String card, String encounter) {
        JsonObject claim = json(
                """
{resourceType: 'Claim', id: ?, status: 'active', use: 'claim', type: {text: 'professional'},
 patient: ?, created: '2026-03-10', item: [{sequence: 1, productOrService: {text: 'visit'},
 encounter: [?]}]}
""",
                UUID.randomUUID().toString(),
                reference("Patient/" + patient),
                reference("Encounter/" + encounter));
        return post(OFFICE, changes(card), change(claim));
    }
}
