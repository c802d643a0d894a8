package health.countersign.lab.years;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Change;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.years.MemberApiDriver.Card;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Takes claims through their life cycle on a card that has only two parties, so that the provider and the payer must
 * each approve the other's changes.
 *
 * @param observer the party that runs the current release, and therefore reports claim states
 */
record ClaimLifeCycleScenario(MemberApiDriver provider, MemberApiDriver payer, MemberApiDriver observer, Card card) {
    private static final int CHARGE = 120;

    /** Creates a card, commits all steps, and checks the states after each of them. */
    static ClaimLifeCycleScenario run(MemberApiDriver provider, MemberApiDriver payer, MemberApiDriver observer) {
        ClaimLifeCycleScenario scenario =
                new ClaimLifeCycleScenario(provider, payer, observer, provider.open(provider.id(), payer.id()));
        scenario.payReverseReplaceAndVoid();
        scenario.billAnotherVisit();
        scenario.assertFinalStates(observer);
        return scenario;
    }

    private void payReverseReplaceAndVoid() {
        commit(provider, parse(FhirSamples.encounter("first-visit", card.patient())));
        commit(provider, claim("original", "first-visit"));
        awaitStates("original submitted");
        commit(payer, response("payment", "original", "2024-05-20", CHARGE));
        awaitStates("original paid");
        commit(payer, response("reversal", "original", "2024-05-21", -CHARGE));
        awaitStates("original reversed");

        JsonObject prior = json("{claim: {reference: 'Claim/original'}, relationship: {coding: [{code: 'prior'}]}}");
        JsonObject replacement = claim("replacement", "first-visit").put("related", JsonArray.of(prior));
        commit(provider, replacement);
        awaitStates("original replaced", "replacement submitted");

        String base = claims(provider).stream()
                .filter(entry -> entry.getString("id").equals("replacement"))
                .findFirst()
                .orElseThrow()
                .getString("version");
        provider.commit(
                card,
                change(replacement.put("status", "cancelled")).with("bases", JsonObject.of("Claim/replacement", base)));
        awaitStates("original replaced", "replacement voided");
    }

    /** Leaves a claim whose state depends on a stored response, which the states of closed claims do not. */
    private void billAnotherVisit() {
        commit(provider, parse(FhirSamples.encounter("second-visit", card.patient())));
        commit(provider, claim("second", "second-visit"));
        commit(payer, response("part-payment", "second", "2024-05-22", 100));
    }

    /** Asserts the states and balances at a party that runs the current release, and that no change is flagged. */
    void assertFinalStates(MemberApiDriver member) {
        eventually(() -> assertThat(
                        objects(member.get("/v1/receivables?list=all").json(), "/receivables"))
                .filteredOn(row -> row.getString("card").equals(card.id()))
                .map(row -> String.join(" ", row.getString("number"), row.getString("state"), balance(row)))
                .containsExactlyInAnyOrder("original replaced 0", "replacement voided 0", "second paid-in-part 20"));
        assertThat(objects(member.get(card.path()).json(), "/flags")).noneMatch(flag -> flag.containsKey("change"));
    }

    private static String balance(JsonObject row) {
        return row.getBoolean("incomplete") ? "incomplete" : String.valueOf(row.getInteger("balance"));
    }

    private void awaitStates(String... states) {
        eventually(() -> assertThat(claims(observer))
                .map(entry -> entry.getString("id") + " " + entry.getString("claimState"))
                .containsExactlyInAnyOrder(states));
    }

    private List<JsonObject> claims(MemberApiDriver member) {
        return objects(member.get(card.path()).json(), "/sections/billing/entries");
    }

    /** Commits an entry, and waits until both parties have it. */
    private void commit(MemberApiDriver author, JsonObject resource) {
        author.commit(card, change(resource));
        for (MemberApiDriver party : List.of(provider, payer)) {
            eventually(() -> assertThat(List.of("medical", "billing", "insurance"))
                    .flatMap(section -> objects(party.get(card.path()).json(), "/sections/" + section + "/entries"))
                    .anyMatch(entry -> entry.getString("id").equals(resource.getString("id"))));
        }
    }

    private JsonObject claim(String id, String visit) {
        return parse(FhirSamples.claim(id, card.patient(), visit))
                .put("identifier", JsonArray.of(JsonObject.of("system", "urn:example:claims", "value", id)));
    }

    private JsonObject response(String id, String claim, String created, int paid) {
        return json("""
                {resourceType: 'ClaimResponse', id: ?, status: 'active', type: {coding: [{code: 'professional'}]},
                 use: 'claim', patient: {reference: ?}, created: ?, insurer: {display: 'an insurance'},
                 request: {reference: ?}, outcome: 'complete',
                 payment: {type: {text: 'complete'}, amount: {value: ?, currency: 'USD'}}}
                """, id, "Patient/" + card.patient(), created, "Claim/" + claim, paid);
    }

    private static Change change(JsonObject resource) {
        return Change.of("billing").entry(resource.toBuffer().getBytes());
    }

    private static JsonObject parse(byte[] resource) {
        return new JsonObject(Buffer.buffer(resource));
    }
}
