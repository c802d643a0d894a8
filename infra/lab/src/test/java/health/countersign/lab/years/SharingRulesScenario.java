package health.countersign.lab.years;

import static health.countersign.lab.years.MultiHostConsortium.FOUNDERS;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Change;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.lab.years.MemberApiDriver.ServiceResponse;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Checks repeatedly who can read two cards, whose parties are an author and a partner. Both cards have ordinary and
 * restricted entries.
 *
 * <ul>
 *   <li>On the shared card, one Consent lets an outsider read, and another lets the partner read restricted entries.
 *   <li>On the closed card, the outsider was a party until the patient excluded it.
 * </ul>
 */
final class SharingRulesScenario {
    private final MemberApiDriver author;
    private final MemberApiDriver partner;
    private final MemberApiDriver outsider;
    private final Notes shared;
    private final Notes closed;

    /** The texts of the notes on a card. */
    private record Notes(Card card, List<String> ordinary, List<String> restricted) {
        Notes(Card card) {
            this(card, new ArrayList<>(), new ArrayList<>());
        }

        List<String> all() {
            return Stream.concat(ordinary.stream(), restricted.stream()).toList();
        }
    }

    /** Opens the cards, and records their Consents. */
    SharingRulesScenario(MemberApiDriver author, MemberApiDriver partner, MemberApiDriver outsider) {
        this.author = author;
        this.partner = partner;
        this.outsider = outsider;
        shared = new Notes(
                author.open(Stream.of(author.id(), partner.id()).sorted().toArray(String[]::new)));
        closed = new Notes(author.open(FOUNDERS.toArray(String[]::new)));
        share();
        exclude();
    }

    private void share() {
        addNotes(shared);
        assertThat(outsider.get(shared.card().path()).status()).isEqualTo(404);
        addConsent(shared.card(), outsider, JsonObject.of());
        addConsent(shared.card(), partner, JsonObject.of("securityLabel", restrictedLabel()));
    }

    private void exclude() {
        addNotes(closed);
        assertReadsOnly(outsider, closed, closed.ordinary());
        addConsent(closed.card(), outsider, JsonObject.of("type", "deny"));
        eventually(this::assertOutsiderIsExcluded);
    }

    /** Adds entries to both cards, and asserts who can read these and all earlier entries. */
    void assertEnforced() {
        addNotes(closed);
        addNotes(shared);
        assertReadsOnly(author, shared, shared.all());
        assertReadsOnly(partner, shared, shared.all());
        assertReadsOnly(outsider, shared, shared.ordinary());
        assertReadsOnly(author, closed, closed.all());
        assertReadsOnly(partner, closed, closed.ordinary());
        assertReadsOnly(outsider, closed, List.of());
        assertOutsiderIsExcluded();
    }

    private void assertOutsiderIsExcluded() {
        for (MemberApiDriver party : List.of(author, partner)) {
            assertThat(party.read(closed.card().path()).getJsonArray("parties"))
                    .containsExactlyInAnyOrder(author.id(), partner.id());
        }
        assertThat(objects(outsider.read(closed.card().path()), "/flags"))
                .map(flag -> flag.getString("code"))
                .contains("excluded");
    }

    /** Waits until the card, its history and a FHIR search have the expected notes. Any other note fails at once. */
    private static void assertReadsOnly(MemberApiDriver reader, Notes notes, List<String> expected) {
        Card card = notes.card();
        for (String path :
                List.of(card.path(), card.path() + "/history", "/fhir/Observation?patient=" + card.patient())) {
            ServiceResponse response = until(
                    () -> reader.get(path),
                    each -> each.status() != 503 && expected.stream().allMatch(each.body()::contains));
            assertThat(response.status()).as(response.body()).isEqualTo(200);
            assertThat(notes.all())
                    .filteredOn(text -> response.body().contains(text))
                    .as("%s at %s", path, reader.id())
                    .isEqualTo(expected);
        }
    }

    /** Adds two notes. The restricted note is first, so a reader that has the ordinary note has processed both. */
    private void addNotes(Notes notes) {
        notes.restricted().add(addNote(notes.card(), json("{meta: {security: ?}}", restrictedLabel())));
        notes.ordinary().add(addNote(notes.card(), JsonObject.of()));
    }

    private String addNote(Card card, JsonObject fields) {
        String text = "note-" + UUID.randomUUID();
        JsonObject note =
                new JsonObject(Buffer.buffer(FhirSamples.note(UUID.randomUUID().toString(), card.patient(), text)));
        author.commit(card, Change.of("seen").entry(note.mergeIn(fields).toBuffer()));
        return text;
    }

    private void addConsent(Card card, MemberApiDriver actor, JsonObject provision) {
        JsonObject consent = new JsonObject(
                Buffer.buffer(FhirSamples.consent(UUID.randomUUID().toString(), card.patient(), actor.id(), "active")));
        consent.getJsonObject("provision").mergeIn(provision);
        author.commit(card, Change.of("her wish").entry(consent.toBuffer()));
    }

    private static JsonArray restrictedLabel() {
        return JsonArray.of(
                JsonObject.of("system", "http://terminology.hl7.org/CodeSystem/v3-Confidentiality", "code", "R"));
    }
}
