package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.auth.PrivacyMode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests claims for cards that have security labels or exclusions. */
class RestrictedBillingIT extends MemberApiTestBase {

    private static final String OFFICE = "billing-office";

    @Test
    void labelTakesEffectWithTheAmendmentAndAnExclusionDoesNotBlockOtherVisits() throws Exception {
        consortium.privacy = PrivacyMode.LEGACY;
        restart("hospital-a");
        restart(OFFICE);
        String card = open(patient);
        commit(
                "hospital-a",
                card,
                encounter(patient).put("id", "labeled").put("meta", json("{security: [{code: 'R'}]}")));
        committed(OFFICE, commit("hospital-a", card, encounter(patient)));
        committed(OFFICE, expect(202, bill(card, "labeled")).bodyAsJsonObject());

        amend();
        expect(409, bill(card, "labeled"));

        commit("hospital-b", card, observation("latest", patient));
        commit("hospital-a", card, exclusion(patient, "hospital-b"));
        eventually(() -> assertThat(read(OFFICE, "/v1/cards/" + card).getJsonArray("parties"))
                .isNotNull()
                .doesNotContain("hospital-b"));

        expect(202, bill(card, "e1"));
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
