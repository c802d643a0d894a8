package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.texts;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.SampleDataLocator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests common billing workflows: correcting a claim, billing late, and billing several insurers. */
class CorrectedClaimIT extends MemberApiTestBase {
    private static final String OFFICE = "billing-office";

    /**
     * Restarts the billing office so that it learns the addresses of the other services and can call them. In these
     * tests, a service knows only the addresses of services that started before it.
     */
    @BeforeAll
    void startBillingOfficeLast() throws Exception {
        restart(OFFICE);
    }

    @Test
    void aCorrectedClaimReplacesItsPriorWhichIsShownAndCanNoLongerBePaid() throws Exception {
        String card = open(patient);
        String visit = submit("hospital-a", changes(card), encounter(patient)).getString("change");
        committed(OFFICE, visit);
        String first = created(fhir("Claim", claim(patient, 100)));
        JsonObject corrected = claim(patient, 120)
                .put(
                        "related",
                        new JsonArray()
                                .add(json("{claim: ?, relationship: ?}", reference("Claim/" + first), coded("prior"))));

        String second = created(fhir("Claim", corrected));

        assertThat(section("insurer", card, "billing").stream().map(JsonObject.class::cast))
                .extracting(entry -> entry.getString("id") + " " + entry.getString("replacedBy"))
                .containsExactlyInAnyOrder(first + " Claim/" + second, second + " null");
        JsonObject replaced = read(OFFICE, "/fhir/Claim/" + first);
        assertThat(replaced.getJsonObject("meta").getJsonArray("tag").getJsonObject(0))
                .isEqualTo(json(
                        "{system: 'https://countersign.health/states', code: 'replaced', display: ?}",
                        "Replaced by Claim/" + second));
        assertThat(read(OFFICE, "/fhir/Claim/" + second).getJsonObject("meta").containsKey("tag"))
                .isFalse();
        assertThat(fhir("PaymentNotice", payment(first)).bodyAsString()).contains("claim-replaced");
        created(fhir("PaymentNotice", payment(second)));
    }

    @Test
    void refusedTransactionIsReviewedAgainWhenItIsRepeated() throws Exception {
        String card = open(patient);
        committed(OFFICE, submit("hospital-a", changes(card), encounter(patient)));
        String other = created(fhir("Claim", claim(patient, 100)));
        JsonObject transaction = bundle("transaction", entry(claim(patient, 120)));
        assertThat(expect(422, post(OFFICE, "/fhir", transaction)).bodyAsString())
                .contains("billed-twice");

        cancel(other);

        expect(200, post(OFFICE, "/fhir", transaction));
        assertThat(section(OFFICE, card, "billing")).hasSize(2);
    }

    @Test
    void refusalThatTheClientOnlyPolledIsNotReplayedAfterTheCardChanges() throws Exception {
        String card = open(patient);
        committed(OFFICE, submit("hospital-a", changes(card), encounter(patient)));
        String other = created(fhir("Claim", claim(patient, 100)));
        HttpResponse<Buffer> first = await(request(OFFICE, HttpMethod.POST, "/fhir/Claim")
                .putHeader("prefer", "respond-async, wait=0")
                .sendJsonObject(claim(patient, 120)));
        String change = expect(202, first).getHeader("content-location").replaceFirst(".*/", "");
        until(() -> proposal(OFFICE, change).getString("state"), "rejected"::equals);

        cancel(other);

        created(fhir("Claim", claim(patient, 120)));
    }

    @Test
    void batchRefusesOnlyTheLaterOfTwoDuplicates() throws Exception {
        committed(OFFICE, submit("hospital-a", changes(open(patient)), encounter(patient)));

        assertThat(send(OFFICE, List.of(claim(patient, 100), claim(patient, 120))))
                .satisfiesExactly(
                        original -> assertThat(original).contains("201 Created"),
                        duplicate -> assertThat(duplicate).contains("billed-twice"));
    }

    private void cancel(String id) {
        JsonObject canceled = claim(patient, 100).put("id", id).put("status", "cancelled");
        expect(200, await(request(OFFICE, HttpMethod.PUT, "/fhir/Claim/" + id).sendJsonObject(canceled)));
    }

    @Test
    void receivablesArePagedWithAnOpaqueCursorAndTheCsvFileHasAllPages() throws Exception {
        List<String> cards = new ArrayList<>();
        for (String id : List.of(patient, patient + "-2", patient + "-3")) {
            String card = open(id);
            committed(OFFICE, submit("hospital-a", changes(card), encounter(id)));
            committed(OFFICE, submit(OFFICE, changes(card), claim(id, 100).put("id", "c1")));
            cards.add(card);
        }
        String path = "/v1/receivables?list=all&limit=1";

        JsonObject page = read(OFFICE, path);
        List<String> listed = new ArrayList<>(texts(page.getJsonArray("receivables"), "card"));
        String firstCursor = page.getString("next");
        while (page.containsKey("next")) {
            assertThat(page.getString("next")).doesNotContain(listed);
            page = expect(200, get(OFFICE, path + "&after=" + page.getString("next")))
                    .bodyAsJsonObject();
            listed.addAll(texts(page.getJsonArray("receivables"), "card"));
        }

        assertThat(listed).isSorted().containsOnlyOnceElementsOf(cards);
        assertThat(csvCards(path)).isEqualTo(listed);
        assertThat(csvCards(path + "&after=" + firstCursor))
                .isEqualTo(listed.stream().dropWhile(listed.get(0)::equals).toList());
        expect(400, get(OFFICE, path + "&after=AAAA" + firstCursor));
    }

    private static List<String> csvCards(String path) {
        return expect(200, get(OFFICE, path + "&format=csv"))
                .bodyAsString()
                .lines()
                .skip(1)
                .map(line -> line.substring(0, line.indexOf(',')).replace("\"", ""))
                .toList();
    }

    private static HttpResponse<Buffer> fhir(String type, JsonObject resource) throws Exception {
        return await(request(OFFICE, HttpMethod.POST, "/fhir/" + type).sendJsonObject(resource));
    }

    private static String created(HttpResponse<Buffer> result) {
        return expect(201, result).bodyAsJsonObject().getString("id");
    }

    private static JsonObject claim(String patient, int total) {
        JsonObject money = new JsonObject().put("value", total).put("currency", "USD");
        return new JsonObject()
                .put("resourceType", "Claim")
                .put("status", "active")
                .put("use", "claim")
                .put("type", new JsonObject().put("text", "professional"))
                .put("patient", reference("Patient/" + patient))
                .put("created", "2026-03-10")
                .put("provider", new JsonObject().put("display", "Practice A"))
                .put("priority", coded("normal"))
                .put("insurance", new JsonArray().add(json("{sequence: 1, focal: true, coverage: {display: 'Plan'}}")))
                .put(
                        "item",
                        new JsonArray()
                                .add(json(
                                        "{sequence: 1, productOrService: {text: 'visit'}, net: ?, encounter: [?]}",
                                        money,
                                        reference("Encounter/e1"))))
                .put("total", money);
    }

    private static JsonObject payment(String claim) {
        return json("""
                {resourceType: 'PaymentNotice', status: 'active', request: ?, created: '2026-03-20',
                 payment: {display: 'transfer'}, recipient: {display: 'Practice A'}, amount: {value: 100,
                 currency: 'USD'}}
                """, reference("Claim/" + claim));
    }

    private static JsonObject coded(String code) {
        return new JsonObject().put("coding", new JsonArray(List.of(new JsonObject().put("code", code))));
    }

    /**
     * Sends resources in a batch Bundle whose entries have no {@code fullUrl}, as if they were imported from a file.
     * Returns the response for each entry.
     */
    private static List<String> send(String organization, List<JsonObject> resources) throws Exception {
        JsonObject[] entries = resources.stream().map(MemberApiTestBase::entry).toArray(JsonObject[]::new);
        return expect(
                        200,
                        await(request(organization, HttpMethod.POST, "/fhir")
                                .putHeader("prefer", "wait=20, handling=lenient, return=minimal")
                                .sendJsonObject(bundle("batch", entries))))
                .bodyAsJsonObject()
                .getJsonArray("entry")
                .stream()
                .map(entry -> ((JsonObject) entry).getJsonObject("response").encode())
                .toList();
    }

    /** Sends claims, and retries until the clinical entries that they bill are committed on the ledger. */
    private static List<String> bill(List<JsonObject> claims) {
        return until(
                () -> send(OFFICE, claims),
                results -> results.stream().noneMatch(result -> result.contains("citation-missing")));
    }

    private static Map<String, List<JsonObject>> sample(String name) throws IOException {
        return Files.readAllLines(SampleDataLocator.folder("again").resolve(name)).stream()
                .map(JsonObject::new)
                .collect(Collectors.groupingBy(resource -> switch (resource.getString("resourceType")) {
                    case "Claim" -> OFFICE;
                    case "ExplanationOfBenefit" -> "insurer";
                    default -> "hospital-a";
                }));
    }

    /** Rewrites the references in resources to consortium-wide ids, using the given map from old to new references. */
    private static List<JsonObject> rewriteReferences(List<JsonObject> resources, Map<String, String> names) {
        return resources.stream()
                .map(resource -> {
                    String text = resource.encode();
                    for (Map.Entry<String, String> name : names.entrySet()) {
                        text = text.replace("\"" + name.getKey() + "\"", "\"" + name.getValue() + "\"");
                    }
                    return new JsonObject(text);
                })
                .toList();
    }

    private static Map<String, String> sendAndMapIds(String organization, List<JsonObject> resources) throws Exception {
        List<String> results = send(organization, resources);
        Map<String, String> names = new HashMap<>();
        for (int index = 0; index < results.size(); index++) {
            JsonObject response = new JsonObject(results.get(index));
            assertThat(response.getString("status")).as(response.encode()).startsWith("201");
            String[] path =
                    response.getString("location").replaceFirst(".*/fhir/", "").split("/", -1);
            names.put(path[0] + "/" + resources.get(index).getString("id"), path[0] + "/" + path[1]);
        }
        return names;
    }

    @Test
    void acceptsCorrectedSecondaryAndLateClaims() throws Exception {
        Map<String, List<JsonObject>> sample = sample("claim-corrected.ndjson");
        Map<String, String> names = sendAndMapIds("hospital-a", sample.get("hospital-a"));
        List<JsonObject> claims = rewriteReferences(sample.get(OFFICE), names);

        assertThat(bill(claims)).allSatisfy(result -> assertThat(result).contains("201 Created"));
        assertThat(send(OFFICE, claims)).allSatisfy(result -> assertThat(result).contains("unchanged"));

        JsonObject second = claims.get(1).copy().put("id", "cc-3").put("insurer", display("Second insurer"));
        second.remove("related");
        second.getJsonArray("identifier").getJsonObject(0).put("value", "cc-3");
        second.getJsonArray("insurance").getJsonObject(0).put("coverage", display("Plan of the second insurer"));
        JsonObject late = claims.get(1).copy().put("id", "cc-4");
        late.remove("related");
        late.getJsonArray("identifier").getJsonObject(0).put("value", "cc-4");
        late.getJsonArray("item").getJsonObject(0).put("productOrService", new JsonObject().put("text", "Bandage"));

        assertThat(send(OFFICE, List.of(second, late)))
                .allSatisfy(result -> assertThat(result).contains("201 Created"));
    }

    private static JsonObject display(String text) {
        return new JsonObject().put("display", text);
    }

    @Test
    void refusedClaimDoesNotBlockItsClaimResponse() throws Exception {
        Map<String, List<JsonObject>> sample = sample("refused-takes-others.ndjson");
        Map<String, String> names = sendAndMapIds("hospital-a", sample.get("hospital-a"));

        assertThat(bill(rewriteReferences(sample.get(OFFICE), names)).get(0)).contains("422", "total");
        assertThat(send("insurer", rewriteReferences(sample.get("insurer"), names))
                        .get(0))
                .contains("201 Created");
    }
}
