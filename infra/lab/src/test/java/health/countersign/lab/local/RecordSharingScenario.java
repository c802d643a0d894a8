package health.countersign.lab.local;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Response;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.local.DrillConsortium.Card;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Erases, links and shares records before a drill replaces Kafka or the ledger, and continues with these records
 * afterward. The clinic starts without access to any of them.
 */
final class RecordSharingScenario {
    private static final String AUTHOR = "hospital-a";
    private static final String PARTNER = "hospital-b";
    private static final String OUTSIDER = "clinic";
    private static final String[] PARTIES = {"billing-office", AUTHOR, PARTNER, "insurer"};
    private static final Pattern ERASURE = Pattern.compile("proposed the erasure (\\w+)");

    private final DrillConsortium drill;
    private final Card erased;
    private final Card linked;
    private final Card duplicate;
    private final Card consented;

    private RecordSharingScenario(DrillConsortium drill) {
        this.drill = drill;
        erased = openWith("erased-early");
        linked = openWith("on-the-linked-card");
        duplicate = openWith("on-the-duplicate");
        consented = openWith("before-the-consent");
    }

    /** Runs the part of the scenario that precedes the drill. */
    static RecordSharingScenario begin(DrillConsortium drill) {
        RecordSharingScenario scenario = new RecordSharingScenario(drill);
        scenario.eraseMedicalSection();
        scenario.linkCards();
        scenario.grantConsent();
        return scenario;
    }

    /** Runs the part of the scenario that follows the drill. */
    void finish() {
        assertImportIsIdempotent();
        assertHandoverIncludesLinkedHistory();
        assertErasedDataIsNotHandedOver();
        drill.submit(AUTHOR, consented, "after-the-drill");
        drill.awaitEntries(OUTSIDER, consented, "before-the-consent", "after-the-drill");
    }

    private Card openWith(String observation) {
        Card card = drill.open(AUTHOR, PARTIES);
        drill.submit(AUTHOR, card, observation);
        List.of(AUTHOR, PARTNER).forEach(reader -> drill.awaitEntries(reader, card, observation));
        return card;
    }

    private void eraseMedicalSection() {
        String proposed = run(AUTHOR, "erasure propose %s --section medical".formatted(erased.id()));
        String erasure =
                ERASURE.matcher(proposed).results().findFirst().orElseThrow().group(1);
        eventually(() -> assertThat(run(PARTNER, "erasure list")).contains(erasure));
        run(PARTNER, "erasure approve " + erasure);
        run(AUTHOR, "erasure status %s --wait 180".formatted(erasure));
    }

    private void linkCards() {
        JsonObject decision = JsonObject.of("cards", JsonArray.of(linked.id(), duplicate.id()), "decision", "same");
        drill.post(AUTHOR, "/v1/possible-duplicates/decisions", decision.toBuffer());
        for (String party : PARTIES) {
            eventually(() -> assertThat(new JsonObject(body(party, linked)).getJsonArray("joined"))
                    .containsExactlyInAnyOrder(linked.id(), duplicate.id()));
        }
    }

    private void grantConsent() {
        drill.submit(AUTHOR, consented, FhirSamples.consent("consent", consented.patient(), OUTSIDER, "active"));
        drill.awaitEntries(OUTSIDER, consented, "before-the-consent");
    }

    private void assertImportIsIdempotent() {
        JsonObject entry = JsonObject.of(
                "resource",
                new JsonObject(Buffer.buffer(FhirSamples.observation("on-the-linked-card", linked.patient(), 70))),
                "request",
                JsonObject.of("method", "PUT", "url", "Observation/on-the-linked-card"));
        JsonObject bundle =
                JsonObject.of("resourceType", "Bundle", "type", "transaction", "entry", JsonArray.of(entry));
        assertThat(drill.post(AUTHOR, "/fhir", bundle.toBuffer()).body().toString())
                .contains("unchanged");
    }

    private void assertHandoverIncludesLinkedHistory() {
        assertThat(body(OUTSIDER, linked)).doesNotContain("on-the-linked-card");
        assertThat(body(OUTSIDER, duplicate)).doesNotContain("on-the-duplicate");
        handOver(linked);
        drill.awaitEntries(OUTSIDER, linked, "on-the-linked-card");
        drill.awaitEntries(OUTSIDER, duplicate, "on-the-duplicate");
    }

    private void assertErasedDataIsNotHandedOver() {
        handOver(erased);
        drill.submit(AUTHOR, erased, "written-after-the-erasure");
        for (String reader : List.of(AUTHOR, PARTNER, OUTSIDER)) {
            drill.awaitEntries(reader, erased, "written-after-the-erasure");
            assertThat(body(reader, erased)).as(reader).doesNotContain("erased-early");
        }
    }

    private void handOver(Card card) {
        run(AUTHOR, "handover %s --add %s --history --wait 180".formatted(card.id(), OUTSIDER));
    }

    private String body(String member, Card card) {
        Response response = drill.get(member, "/v1/cards/" + card.id());
        assertThat(response.status()).as(response.body().toString()).isIn(200, 403, 404);
        return response.body().toString();
    }

    private String run(String member, String command) {
        return drill.run("%s --dir @data --as %s".formatted(command, member))
                .ok()
                .text();
    }
}
