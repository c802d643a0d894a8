package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objectAt;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Continues a claim that an earlier release stored, and checks which members see the results. */
final class ReleasedClaim {
    private final ConsortiumClients clients;
    private final String card;
    private final List<String> readers;

    /** The entries that were created or updated after the amendment, as {@code Type/id}. */
    private final List<String> added = new ArrayList<>();

    private String current;
    private String latestChange;

    /**
     * Creates the fixture.
     *
     * @param readers the member ids of the claim's provider, office and payer
     */
    ReleasedClaim(ConsortiumClients clients, String card, String id, List<String> readers) {
        this.clients = clients;
        this.card = card;
        this.readers = readers;
        this.current = "Claim/" + id;
    }

    /** Returns a decision. Each adjustment has a group, a reason and an amount, as in {@code CO 45 20.50}. */
    JsonObject response(String paid, String... adjustments) {
        JsonObject claim = claim();
        List<JsonObject> adjudication = Stream.of(adjustments)
                .map(adjustment -> adjustment.split(" ", -1))
                .map(parts -> json("""
                        {category: {coding: [{code: ?}]}, amount: ?,
                         reason: {coding: [{system: 'https://x12.org/codes/claim-adjustment-reason-codes', code: ?}]}}
                        """, parts[0], dollars(parts[2]), parts[1]))
                .toList();
        return json("""
                        {resourceType: 'ClaimResponse', status: 'active', use: 'claim', outcome: 'complete',
                         request: {reference: ?}, created: ?, payment: {type: {text: 'complete'}, amount: ?}}
                        """, current, today(), dollars(paid))
                .put("type", claim.getJsonObject("type"))
                .put("patient", claim.getJsonObject("patient"))
                .put("insurer", claim.getJsonObject("insurer"))
                .put("adjudication", new JsonArray(adjudication));
    }

    JsonObject patientPayment(String amount) {
        return json("""
                {resourceType: 'PaymentReconciliation', status: 'active', created: ?, paymentDate: ?, paymentAmount: ?,
                 detail: [{request: {reference: ?}, amount: ?, type: {coding: [
                   {system: 'https://countersign.health/posting-types', code: 'patient-payment'}]}}]}
                """, today(), today(), dollars(amount), current, dollars(amount));
    }

    /** Returns the claim's next version, with another charge. */
    JsonObject corrected(String charge) {
        JsonObject claim = claim().put("total", dollars(charge));
        objectAt(claim, "/item/0").put("net", dollars(charge));
        return claim;
    }

    JsonObject voided() {
        return claim().put("status", "cancelled");
    }

    /** Returns a new claim for the same care. It lacks the member id that a gateway has added to the payer id. */
    JsonObject copy(String number, String charge) {
        JsonObject claim = corrected(charge).put("status", "active");
        Stream.of("id", "meta", "supportingInfo").forEach(claim::remove);
        claim.getJsonObject("insurer").remove("extension");
        return claim.put("identifier", JsonArray.of(JsonObject.of("system", "urn:example:claims", "value", number)));
    }

    JsonObject replacement(String number, String charge) {
        JsonObject prior = json("{claim: {reference: ?}, relationship: {coding: [{code: 'prior'}]}}", current);
        return copy(number, charge).put("related", JsonArray.of(prior));
    }

    /** Commits a resource, and waits until all readers serve it. Later resources refer to the latest claim. */
    void commit(String author, JsonObject resource) {
        Response response = FhirTransactions.write(clients, author, resource);
        assertThat(response.status()).as(response.body().toString()).isEqualTo(200);
        JsonObject stored = objectAt(response.json(), "/entry/0/resource");
        String name = stored.getString("resourceType") + "/" + stored.getString("id");
        latestChange = textAt(stored, "/meta/versionId");
        for (String reader : readers) {
            eventually(() ->
                    assertThat(get(reader, "/fhir/" + name).body().toString()).contains(latestChange));
        }
        added.add(name);
        if (name.startsWith("Claim/")) {
            current = name;
        }
    }

    /** Asserts that a member's service refuses a resource, because that member may not write it. */
    void assertForbidden(String author, JsonObject resource) {
        Response response = FhirTransactions.write(clients, author, resource);
        assertThat(response.status()).as(response.body().toString()).isEqualTo(403);
    }

    /** Asserts that the provider, the office and the payer have this account, in the form of {@link AccountText}. */
    void assertAccount(String account) {
        for (String reader : readers) {
            eventually(() -> assertThat(accounts(reader)).as(reader).contains(account));
        }
    }

    /** Asserts that the other members have received none of the new entries, and present no balance as current. */
    void assertOthersLearnNothing() {
        clients.addresses().services().keySet().stream()
                .map(OrganizationId::value)
                .filter(member -> !readers.contains(member))
                .forEach(member -> {
                    awaitLatestChange(member);
                    assertThat(added)
                            .as(member)
                            .allMatch(name -> get(member, "/fhir/" + name).status() == 404);
                    assertNoCurrentBalance(member);
                });
    }

    private void awaitLatestChange(String member) {
        eventually(() -> assertThat(
                        get(member, "/v1/proposals/" + latestChange).json().getString("state"))
                .as(member)
                .isEqualTo("committed"));
    }

    private void assertNoCurrentBalance(String member) {
        assertThat(accounts(member)).as(member).allMatch(account -> account.endsWith(", incomplete"));
        assertThat(objects(read(member, "/v1/receivables?list=all"), "/receivables"))
                .as(member)
                .filteredOn(row -> row.getString("card").equals(card))
                .allMatch(row -> row.getBoolean("incomplete"));
        assertThat(read(member, "/v1/cards/" + card).encode()).as(member).doesNotContain("claimState", "claimBalances");
    }

    private List<String> accounts(String member) {
        return AccountText.of(read(member, "/v1/cards/" + card + "/accounts"));
    }

    private JsonObject claim() {
        return read(readers.getFirst(), "/fhir/" + current);
    }

    private JsonObject read(String member, String path) {
        return ConsortiumFixtures.succeeded(get(member, path)).json();
    }

    private Response get(String member, String path) {
        return clients.retrying()
                .send(() -> clients.members().of(new OrganizationId(member)).get(path))
                .await();
    }

    private static JsonObject dollars(String amount) {
        return JsonObject.of("value", new BigDecimal(amount), "currency", "USD");
    }

    private static String today() {
        return LocalDate.now(ZoneOffset.UTC).toString();
    }
}
