package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import health.countersign.platform.http.Chromium;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that a chart reports the imported entries that were not stored. */
class ImportGapIT extends MemberApiTestBase {
    private static final String OWN = "hospital-a";
    private static final String CODE = "entry-not-stored";
    private static final String TITLE = "Do not resuscitate";

    @Test
    void refusedEntryIsReportedLocallyUntilItIsStored() {
        String card = open(patient);
        send(entry(patient(patient)), entry(flag("old-id")));

        assertThat(flags(OWN, card)).containsOnlyOnce(CODE).contains(TITLE, "its own patient is unknown");
        assertThat(get(OWN, "/fhir/Patient/" + patient + "/$summary").bodyAsString())
                .contains("An imported entry of the type Flag was not stored.")
                .doesNotContain(TITLE);
        until(() -> get("hospital-b", "/v1/cards/" + card).statusCode() == 200);
        assertThat(flags("hospital-b", card)).doesNotContain(CODE);

        send(entry(flag(patient)));
        assertThat(flags(OWN, card)).doesNotContain(CODE);
    }

    @Test
    void entryOfAnUnknownPatientIsNotAssignedToAnotherPatientOfTheBatch() {
        String card = open(patient);

        send(entry(observation("o1", patient)), entry(flag("somebody-else")));

        assertThat(flags(OWN, card)).doesNotContain(CODE);
    }

    @Test
    void restrictedEntryIsNotNamedAndIsHiddenFromAGuardian() {
        String card = open(patient);
        JsonObject label = json("{security: [{system: ?, code: 'R'}]}", SecurityLabels.SYSTEM);
        send(entry(invalid(flag(patient)).put("id", "secret").put("meta", label)));
        String guardian = consortium.guardianToken(OWN, "mother", patient);

        assertThat(flags(OWN, card)).contains(CODE).doesNotContain(TITLE, "Flag");
        assertThat(cardFor(guardian, card)).doesNotContain(CODE);

        send(entry(invalid(flag(patient))));
        assertThat(cardFor(guardian, card)).containsOnlyOnce(CODE).doesNotContain(TITLE);
        assertThat(cardFor(consortium.patientToken(OWN, patient), card))
                .contains(CODE)
                .doesNotContain(TITLE);
    }

    @Test
    void reportOfAMessageReplacesItsEarlierReport() {
        JsonObject identified =
                patient(patient).put("identifier", List.of(json("{system: 'urn:x', value: ?}", patient)));
        String card = committed(OWN, submit(OWN, "/v1/cards", identified)).getString("card");
        JsonObject report = json(
                "{message: 'm1', identifiers: [?], changes: [], gaps: [{type: 'Condition', title: 'Asthma lost.'}]}",
                "urn:x|" + patient);

        expect(204, post(OWN, "/v1/message-gaps", report));
        assertThat(flags(OWN, card)).contains("Asthma lost.");
        expect(204, post(OWN, "/v1/message-gaps", report.put("gaps", List.of())));
        assertThat(flags(OWN, card)).doesNotContain(CODE);
    }

    @Test
    void dismissalIsAuditedAsAWrite() {
        String card = open(patient);
        send(entry(invalid(flag(patient))));
        String gap = read(OWN, "/v1/cards/" + card)
                .getJsonArray("flags")
                .getJsonObject(0)
                .getString("gap");

        expect(204, post(OWN, "/v1/cards/" + card + "/import-gaps/dismissal", json("{gaps: [?]}", gap)));

        assertThat(flags(OWN, card)).doesNotContain(CODE);
        assertThat(objects(read(OWN, "/v1/cards/" + card + "/reads?writes=true"), "/reads"))
                .filteredOn(event -> event.getString("what").equals("import gap dismissal"))
                .extracting(event -> event.getString("action") + " " + event.getString("subject"))
                .containsExactly("write test");
    }

    @Test
    void gapAppliesToLinkedCardsUntilItsEntryIsStoredOnEither() {
        String other = UUID.randomUUID().toString();
        String card = open(patient);
        open(other);
        link(patient, other);
        link(other, patient);
        send(entry(invalid(flag(patient))));
        String summary = "/fhir/Patient/" + other + "/$summary";

        assertThat(get(OWN, summary).bodyAsString()).contains("Flag was not stored");

        send(entry(flag(other).put("id", "dnr")));
        assertThat(flags(OWN, card)).doesNotContain(CODE);
        assertThat(get(OWN, summary).bodyAsString()).doesNotContain("Flag was not stored");
    }

    private static void link(String from, String to) {
        JsonObject linked =
                patient(from).put("link", List.of(json("{other: ?, type: 'seealso'}", reference("Patient/" + to))));
        expect(200, await(request(OWN, HttpMethod.PUT, "/fhir/Patient/" + from).sendJsonObject(linked)));
    }

    @Test
    void erasureRemovesEarlierGapsButItsReplayKeepsLaterOnes() throws Exception {
        String card = open(patient);
        commit(OWN, card, observation("o1", patient));
        send(entry(invalid(flag(patient))));
        String erasure = expect(202, post(OWN, "/v1/cards/" + card + "/erasures", JsonObject.of("section", "medical")))
                .bodyAsJsonObject()
                .getString("change");
        for (String holder : List.of("hospital-b", "clinic")) {
            until(() -> read(holder, "/v1/erasures").encode().contains(erasure));
            expect(204, post(holder, "/v1/erasures/" + erasure + "/answer", JsonObject.of("approve", true)));
        }
        committed(OWN, erasure);
        until(() -> flags(OWN, card).contains("erased"));
        assertThat(flags(OWN, card)).doesNotContain(CODE);

        send(entry(invalid(flag(patient))));
        consortium.stop(OWN);
        deleteView(OWN);
        consortium.start(OWN);

        until(() -> get(OWN, "/v1/cards/" + card).bodyAsString().contains("\"code\":\"erased\""));
        assertThat(flags(OWN, card)).contains(CODE);
    }

    @Test
    void pageShowsTheNoticeUntilAUserDismissesIt() {
        String card = open(patient);
        send(entry(invalid(flag(patient))));
        try (Chromium chromium = Chromium.start();
                Page page = chromium.page(Chromium.WIDE)) {
            RecordPageDriver record = new RecordPageDriver(page);
            page.navigate("http://127.0.0.1:%d/record/?card=%s#token=%s"
                    .formatted(consortium.port(OWN), card, consortium.token(OWN)));

            PlaywrightAssertions.assertThat(record.banner()).containsText("An imported entry was not stored.");
            PlaywrightAssertions.assertThat(record.banner()).containsText(TITLE);
            PlaywrightAssertions.assertThat(record.banner()).not().containsText("Allergies unknown");
            PlaywrightAssertions.assertThat(record.badge()).hasAttribute("data-state", "partial");
            PlaywrightAssertions.assertThat(record.section("Summary", "Problems"))
                    .containsText("may be incomplete");

            page.locator(".import-gaps button").click();
            page.locator("dialog .buttons button").first().click();
            PlaywrightAssertions.assertThat(page.locator(".import-gaps")).hasCount(0);
        }
        send(entry(invalid(flag(patient))));
        assertThat(flags(OWN, card)).doesNotContain(CODE);
    }

    private static JsonObject flag(String about) {
        return json(
                "{resourceType: 'Flag', status: 'active', code: {text: ?}, subject: ?}",
                TITLE,
                reference("Patient/" + about));
    }

    private static JsonObject invalid(JsonObject resource) {
        return resource.put("id", "dnr").put("status", 7);
    }

    private static void send(JsonObject... entries) {
        expect(200, await(request(OWN, HttpMethod.POST, "/fhir").sendJsonObject(bundle("batch", entries))));
    }

    private static String flags(String organization, String card) {
        return read(organization, "/v1/cards/" + card).getJsonArray("flags").encode();
    }

    private static String cardFor(String token, String card) {
        HttpRequest<Buffer> request = consortium.anonymous(OWN, HttpMethod.GET, "/v1/cards/" + card);
        return expect(200, await(request.bearerTokenAuthentication(token).send()))
                .bodyAsString();
    }
}
