package health.countersign.lab.years;

import static health.countersign.platform.http.JsonTemplates.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes each kind of entry from which accounts are posted, between a provider and a payer that run different releases.
 * Each step needs the approval of the other release.
 */
record AccountScenario(BilledCard card) {

    private static final String PRIMARY = "60054";
    private static final String SECONDARY = "70002";

    static AccountScenario run(MemberApiDriver provider, MemberApiDriver payer) {
        AccountScenario scenario = new AccountScenario(BilledCard.open(provider, payer));
        scenario.billTwoPayersAndThePatient();
        scenario.payAsCrossover();
        scenario.cancelResponse();
        scenario.appealAndWriteOff();
        scenario.billPrescription();
        return scenario;
    }

    private void billTwoPayersAndThePatient() {
        bill("primary", 1);
        card.commit(card.payer(), decision("primary-paid", "primary", PRIMARY, 70, "CO 45 20", "PR 2 30"));
        JsonObject secondary = card.claim("secondary", 1).put("insurer", payer(SECONDARY));
        secondary.put(
                "insurance",
                JsonArray.of(
                        json("{sequence: 1, focal: false, coverage: {display: 'an insurance'}}"),
                        json("{sequence: 2, focal: true, coverage: {display: 'another insurance'}}")));
        card.commit(card.provider(), secondary);
        card.commit(card.payer(), decision("secondary-paid", "secondary", SECONDARY, 18, "OA 23 90", "PR 1 12"));
        post("patient-payment", "secondary", 7, JsonObject.of("amount", dollars(7)));
    }

    private void payAsCrossover() {
        bill("crossed", 2);
        card.commit(card.payer(), decision("crossed-paid", "crossed", PRIMARY, 80, "CO 45 20", "PR 2 20"));
        card.commit(card.payer(), decision("crossover", "crossed", SECONDARY, 16, "OA 23 100", "PR 2 4"));
    }

    private void cancelResponse() {
        bill("canceled", 3);
        JsonObject response = decision("mistake", "canceled", PRIMARY, 100, "CO 45 20");
        card.commit(card.payer(), response);
        card.commit(card.payer(), response.put("status", "cancelled"));
    }

    private void appealAndWriteOff() {
        bill("denied", 4);
        card.commit(card.payer(), decision("denial", "denied", PRIMARY, 0, "CO 197 120"));
        post("appeal", "denied", 0, json("{response: {reference: 'ClaimResponse/denial'}}"));
        post(
                "write-off",
                "denied",
                0,
                json(
                        "{extension: [{url: 'https://countersign.health/write-off-amount', valueMoney: ?}]}",
                        dollars(45)));
    }

    /** Bills a drug. The claim names no visit, and cites the prescription. */
    private void billPrescription() {
        JsonObject prescription = json("""
                {resourceType: 'MedicationRequest', id: 'prescription', status: 'active', intent: 'order',
                 subject: {reference: ?}, medicationCodeableConcept: {text: 'Metformin 500 mg'}}
                """, "Patient/" + card.card().patient());
        card.commit(card.provider(), prescription);
        card.commit(card.provider(), card.claim("drug", 1).mergeIn(json("""
                {type: {coding: [{system: 'http://terminology.hl7.org/CodeSystem/claim-type', code: 'pharmacy'}]},
                 provider: {display: 'a pharmacy'}, prescription: {reference: 'MedicationRequest/prescription'},
                 item: [{sequence: 1, productOrService: {text: 'Metformin 500 mg'}, servicedDate: '2024-05-01'}]}
                """)));
    }

    /** Asserts the accounts at a party. */
    void assertAccounts(MemberApiDriver member) {
        card.assertAccounts(
                member,
                "primary secondary: patient 5",
                "crossed: patient 4",
                "canceled: payer 120",
                "denied: payer 75",
                "drug: payer 120");
    }

    private void bill(String claim, int day) {
        card.recordVisit(day);
        card.commit(card.provider(), card.claim(claim, day).put("insurer", payer(PRIMARY)));
    }

    /** Returns a claim response. Each adjustment has a group, a reason and an amount, as in {@code CO 45 20}. */
    private JsonObject decision(String id, String claim, String payer, int paid, String... adjustments) {
        List<JsonObject> adjudication = Stream.of(adjustments)
                .map(adjustment -> adjustment.split(" ", -1))
                .map(parts -> json("""
                        {category: {coding: [{code: ?}]}, amount: ?,
                         reason: {coding: [{system: 'https://x12.org/codes/claim-adjustment-reason-codes', code: ?}]}}
                        """, parts[0], dollars(Integer.parseInt(parts[2])), parts[1]))
                .toList();
        return card.response(id, claim, "2024-05-20", paid)
                .put("insurer", payer(payer))
                .put("adjudication", new JsonArray(adjudication));
    }

    /** Commits an action of the billing office. */
    private void post(String type, String claim, int received, JsonObject detail) {
        detail.mergeIn(json("""
                {type: {coding: [{system: 'https://countersign.health/posting-types', code: ?}]},
                 request: {reference: ?}}
                """, type, "Claim/" + claim));
        card.commit(card.provider(), json("""
                {resourceType: 'PaymentReconciliation', id: ?, status: 'active', created: '2024-06-03',
                 paymentDate: '2024-06-03', paymentAmount: ?, detail: [?]}
                """, type, dollars(received), detail));
    }

    private static JsonObject payer(String id) {
        return json("{identifier: {value: ?}, display: ?}", id, "payer " + id);
    }

    private static JsonObject dollars(int amount) {
        return json("{value: ?, currency: 'USD'}", amount);
    }
}
