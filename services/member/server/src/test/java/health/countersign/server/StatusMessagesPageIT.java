package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.until;
import static health.countersign.server.page.RecordPageDriver.COUNTERSIGNED;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests in a real browser that the page's statements stay true while sharing changes: the badge, the history, the
 * access log, the readable summary and the outcome of a consent form.
 */
@LongRunning
class StatusMessagesPageIT extends MemberApiTestBase {
    private static final String HOST = "hospital-a";
    private static final String OTHER = "hospital-b";
    private static final String CLINIC = "clinic";

    /** Reports every state of the badge, however briefly it is displayed. */
    private static final String BADGE_OBSERVER = """
            new MutationObserver(() => {
              const state = document.querySelector('button.verification')?.dataset.state;
              if (state && state !== window.lastState) console.info(`badge ${window.lastState = state}`);
            }).observe(document, {subtree: true, childList: true, attributes: true})""";

    private final List<String> badgeStates = new ArrayList<>();

    @AutoClose
    private Chromium chromium;

    private Page page;
    private RecordPageDriver record;
    private String card;

    @Override
    EmbeddedConsortium found() throws Exception {
        EmbeddedConsortium founded = super.found();
        founded.reservePorts();
        return founded;
    }

    @BeforeAll
    void openBrowser() {
        chromium = Chromium.start();
    }

    @BeforeEach
    void openPage() {
        page = chromium.page(Chromium.WIDE);
        record = new RecordPageDriver(page);
        badgeStates.clear();
        page.addInitScript(BADGE_OBSERVER);
        page.onConsoleMessage(message -> badgeStates.add(message.text()));
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @Test
    void lateEntriesAreArrivingAndThenHaveTheTimesOfTheirAuthor() throws IOException {
        register();
        String asthma = commit(HOST, card, condition("Asthma"));
        String cursor = Instant.now().toString();
        consortium.stop(CLINIC);
        commit(HOST, card, permit(CLINIC));
        // The clinic cannot get the medical entries while their holders are stopped.
        List.of(HOST, OTHER).forEach(consortium::stop);
        try {
            consortium.start(CLINIC);
            until(() -> !section(CLINIC, card, "identity").isEmpty());
            openAsStaff(CLINIC);
            assertThat(record.badge()).containsText("Entries still arriving");
            assertThat(record.banner()).containsText("If this lasts more than a few minutes");
            assertThat(record.openVerification()).not().containsText("No entries are missing");
            checkPage("arriving");
            page.keyboard().press("Escape");
        } finally {
            List.of(HOST, OTHER).forEach(consortium::start);
        }

        assertThat(record.section("Summary", "Problems")).containsText("Asthma");
        assertThat(record.badge()).hasAttribute("data-state", "verified");
        assertThat(badgeStates).contains("badge arriving").doesNotContain("badge failed");
        assertThat(changeTimes(CLINIC)).doesNotContainNull().isEqualTo(changeTimes(HOST));
        String provenance = "/fhir/Provenance/" + asthma;
        assertThat(read(CLINIC, provenance).getString("recorded"))
                .isEqualTo(read(HOST, provenance).getString("recorded"));
        for (String path : List.of("Condition?_lastUpdated=gt", "Patient/" + patient + "/$everything?_since=")) {
            assertThat(get(CLINIC, "/fhir/" + path + cursor).bodyAsString())
                    .as(path)
                    .contains("Asthma");
        }
    }

    @Test
    void repeatedEmergencyIsLockedAndThenArrivingButNeverFails() {
        register();
        commit(HOST, card, condition("Asthma"));
        requestEmergency();
        openAsStaff(CLINIC);
        assertThat(record.section("Summary", "Problems")).containsText("Asthma");

        editConsentAsStaff("status", "inactive");
        assertThat(record.badge()).containsText("Record locked");
        commit(HOST, card, condition("Gout"));
        requestEmergency();

        assertThat(record.section("Summary", "Problems")).containsText("Gout");
        assertThat(record.badge()).hasAttribute("data-state", "verified");
        assertThat(badgeStates).doesNotContain("badge failed");
        assertThat(record.section("History", "Version history")).containsText("Emergency access for Clinic ended");
    }

    @Test
    void exclusionBetweenTheChartAndItsProofLocksTheRecord() throws IOException {
        register(CLINIC);
        committed(OTHER, commit(HOST, card, condition("Asthma")));
        // The page must not learn of the exclusion in another way.
        page.route("**/changed?*", Route::abort);
        once("**/proof", route -> {
            commit(HOST, card, exclusion(patient, OTHER));
            until(() -> get(OTHER, "/v1/cards/" + card).bodyAsString().contains("\"code\":\"excluded\""));
            route.resume();
        });

        openAsStaff(OTHER);
        assertThat(record.badge()).containsText("Record locked");
        assertThat(record.openVerification()).containsText("2 displayed entries are no longer current");
        dialog().getByText("Refresh").first().click();

        assertThat(dialog()).containsText("This record is locked here.");
        assertThat(record.badge()).containsText("Record locked");
        assertThat(badgeStates).doesNotContain("badge failed");
        page.keyboard().press("Escape");
        checkPage("locked");
    }

    @Test
    void tamperingFailsEvenWhileEntriesAreArriving() {
        register();
        String asthma = commit(HOST, card, condition("Asthma"));
        rewrite("**/chart?*", chart -> {
            JsonObject shown = objects(chart, "/cards").getFirst();
            shown.getJsonArray("flags").add(JsonObject.of("code", "content-waiting", "change", asthma));
            objects(shown, "/sections/medical/entries")
                    .forEach(entry -> entry.getJsonObject("resource").put("code", JsonObject.of("text", "Gout")));
        });
        openAsStaff(HOST);
        assertThat(record.verificationAlert()).containsText("1 of 2 entries do not match the ledger");

        // A service cannot avoid the finding by withholding the proof of an entry that it still shows.
        rewrite("**/proof", proof -> objects(proof, "/changes").getLast().put("leaves", JsonArray.of()));
        openAsStaff(HOST);
        assertThat(record.verificationAlert()).containsText("1 of 2 entries do not match the ledger");
        assertThat(record.badge()).containsText("Verification failed");
    }

    @Test
    void logAtAnExcludedHostSaysWhyOtherLogsAreNotShown() throws IOException {
        register(CLINIC);
        commit(HOST, card, condition("Asthma"));
        openAsPatient();
        assertThat(record.section("Sharing", "Access at other organizations").locator("h3"))
                .hasCount(4);

        choose("Exclude an organization", HOST);
        confirm("Yes, exclude it");

        Locator elsewhere = record.section("Sharing", "Access at other organizations");
        assertThat(elsewhere.getByText("This log is not sent to Hospital A")).hasCount(4);
        assertThat(elsewhere).not().containsText("did not respond");
        assertThat(record.badge()).containsText("Record locked");
        assertThat(badgeStates).doesNotContain("badge failed");
        checkPage("excluded-host");
    }

    @Test
    void historyAndAccessLogSayWhatThePatientDid() throws IOException {
        register(CLINIC);
        openAsPatient();
        choose("Exclude an organization", CLINIC);
        confirm("Yes, exclude it");
        until(() -> !read(HOST, "/v1/cards/" + card).getJsonArray("parties").contains(CLINIC));
        openAsPatient();
        choose("Share with an organization", OTHER);
        confirm("Yes, allow it");
        openAsPatient();
        click("Stop all sharing");
        confirm("Yes, stop sharing");
        click("Resume sharing");
        confirm("Yes, end it");

        openAsStaff(HOST);
        Locator history = record.section("History", "Version history");
        assertThat(history.locator("li")).containsText(new String[] {
            "Opt-out from sharing ended",
            "Opt-out from sharing recorded",
            "Access to restricted entries for Hospital B recorded",
            "Clinic removed from the record",
            "Exclusion of Clinic recorded"
        });
        assertThat(history).not().containsText("Patient Consent");
        assertThat(history).not().containsText("Hospital A added");
        checkPage("history");
        assertThat(record.section("Sharing", "Access log")).containsText("The patient, through Hospital A");
        assertThat(record.section("Sharing", "Change log")).containsText("The patient, through Hospital A");
        assertThat(page.locator(".tab-content")).not().containsText(patient);
        checkPage("log");
    }

    @Test
    void readableSummaryHasTheWarningsOfTheChartButNoRestrictedOnes(@TempDir Path folder) throws IOException {
        register();
        JsonObject subject = reference("Patient/" + patient);
        commit(HOST, card, json("""
                {resourceType: 'MedicationRequest', id: 'm', status: 'active', intent: 'order', subject: ?,
                 medicationCodeableConcept: {text: 'Ampicillin 500 mg'}}""", subject));
        commit(HOST, card, json("""
                {resourceType: 'AllergyIntolerance', id: 'a', code: {text: 'Penicillin'}, criticality: 'high',
                 patient: ?, reaction: [{manifestation: [{text: 'Anaphylaxis'}]}],
                 meta: {security: [{system: ?, code: 'R'}]}}""", subject, SecurityLabels.SYSTEM));
        commit(HOST, card, json("""
                {resourceType: 'Observation', id: 'k', status: 'final', code: {text: 'Potassium'}, subject: ?,
                 effectiveDateTime: '2026-01-02T10:00:00Z', valueQuantity: {value: 7.2, unit: 'mmol/L'},
                 interpretation: [{coding: [{system: ?, code: 'HH'}]}]}""", subject, "http://terminology.hl7.org/CodeSystem/v3-ObservationInterpretation"));

        openAsPatient();
        assertThat(record.banner()).containsText("Potassium");
        Locator alerts = openSummary(folder.resolve("all.html"));
        assertThat(alerts).containsText("Critical resultsPotassium7.2 mmol/L");
        assertThat(alerts).containsText("Ampicillin 500 mgCritical: Recorded allergy");
        assertThat(alerts).containsText("Anaphylaxis");
        checkPage("summary");

        openAsPatient();
        page.locator(".download input[type=checkbox]").uncheck();
        assertThat(openSummary(folder.resolve("unrestricted.html"))).containsText("Potassium");
        assertThat(page.locator("main").innerText()).doesNotContain("Penicillin", "Anaphylaxis", "Recorded allergy");
    }

    @Test
    void consentFormsDoNotOverruleAnotherUserWhoWasFirst() throws IOException {
        register(CLINIC);
        openAsPatient();
        choose("Exclude an organization", CLINIC);
        committed(HOST, commit(OTHER, card, exclusion(patient, CLINIC)));

        click("Yes, exclude it");
        assertThat(dialog()).containsText("The record has changed since you saw it");
        assertThat(section(HOST, card, "consent")).hasSize(1);
        checkPage("stale");
        click("Close");

        until(() -> !read(HOST, "/v1/cards/" + card).getJsonArray("parties").contains(CLINIC));
        click("End this exclusion");
        editConsentAsStaff("dateTime", "2026-01-02");
        click("Yes, end it");
        assertThat(dialog()).containsText("The record has changed since you saw it");
        click("Yes, end it");
        assertThat(dialog()).containsText("The consents of this record have changed");

        // If the other user has already done the same, the form succeeds without another change.
        openAsPatient();
        click("End this exclusion");
        editConsentAsStaff("status", "inactive");
        click("Yes, end it");
        assertThat(dialog()).containsText("The record has changed since you saw it");
        assertThat(page.locator(".change-review")).containsText("Exclusion of Clinic ended");
        confirm("Yes, end it");
        assertThat(countConsentChanges()).isEqualTo(3);
        assertThat(record.section("Sharing", "Sharing restrictions")).containsText("No organization is excluded.");
    }

    @Test
    void consentFormsSaveOnceIfTheResponseIsLost() throws IOException {
        register();
        openAsPatient();
        choose("Give an organization access", CLINIC);
        confirmAfterLostResponse("Give consent");
        click("End this consent");
        confirmAfterLostResponse("Yes, end it");
        openAsPatient();
        choose("Exclude an organization", CLINIC);
        confirmAfterLostResponse("Yes, exclude it");

        assertThat(countConsentChanges()).isEqualTo(3);
    }

    private void confirmAfterLostResponse(String button) throws IOException {
        once("**/fhir/Consent/*", route -> {
            route.fetch();
            route.abort();
        });
        click(button);
        assertThat(dialog()).containsText("It is not known whether the change was saved.");
        checkPage("lost");
        confirm(button);
    }

    /** Creates a card whose parties are both hospitals, the payers and the given ones. */
    private void register(String... moreParties) {
        List<String> parties = Stream.concat(
                        Stream.of(HOST, OTHER, "billing-office", "insurer"), Stream.of(moreParties))
                .sorted()
                .toList();
        JsonObject opening = change(patient(patient)).put("parties", new JsonArray(parties));
        JsonObject accepted = committed(HOST, post(HOST, "/v1/cards", opening).bodyAsJsonObject());
        card = committed(OTHER, accepted).getString("card");
    }

    private JsonObject condition(String text) {
        return json(
                "{resourceType: 'Condition', id: ?, code: {text: ?}, subject: ?}",
                UUID.randomUUID().toString(),
                text,
                reference("Patient/" + patient));
    }

    private JsonObject permit(String member) {
        JsonObject consent = exclusion(patient, member);
        consent.getJsonObject("provision").put("type", "permit");
        return consent.put(
                        "scope",
                        json(
                                "{coding: [{system: 'http://terminology.hl7.org/CodeSystem/consentscope', code: 'patient-privacy'}]}"))
                .put("category", JsonArray.of(json("{coding: [{system: 'http://loinc.org', code: '59284-0'}]}")));
    }

    private void requestEmergency() {
        JsonObject request = JsonObject.of("reason", "Unconscious after a fall");
        // The clinic does not know the card until it has read it from the ledger.
        expect(
                202,
                until(
                        () -> post(CLINIC, "/v1/cards/" + card + "/emergency", request),
                        response -> response.statusCode() != 404));
    }

    private long countConsentChanges() {
        return objects(history(HOST, card), "/changes").stream()
                .filter(change -> change.getString("section").equals("consent"))
                .count();
    }

    /** Sets an element of the card's only Consent. */
    private void editConsentAsStaff(String element, String value) {
        until(() -> !section(HOST, card, "consent").isEmpty());
        JsonObject entry = section(HOST, card, "consent").getJsonObject(0);
        JsonObject edited = entry.getJsonObject("resource").put(element, value);
        committed(HOST, correct(HOST, card, edited, entry.getString("version")));
    }

    private List<Long> changeTimes(String organization) {
        return objects(history(organization, card), "/changes").stream()
                .map(change -> change.getLong("at"))
                .toList();
    }

    private void once(String url, Consumer<Route> handler) {
        page.route(url, handler, new Page.RouteOptions().setTimes(1));
    }

    private void rewrite(String url, Consumer<JsonObject> edit) {
        page.route(url, route -> {
            JsonObject body = new JsonObject(route.fetch().text());
            edit.accept(body);
            route.fulfill(new Route.FulfillOptions().setBody(body.encode()));
        });
    }

    /** Downloads and opens the readable summary, and returns its section "Alerts". */
    private Locator openSummary(Path file) {
        page.waitForDownload(() -> click("Download readable summary")).saveAs(file);
        page.navigate(file.toUri().toString());
        return page.locator("section").first();
    }

    private void openAsPatient() {
        show(HOST, consortium.patientToken(HOST, patient), "?tab=sharing");
    }

    private void openAsStaff(String organization) {
        show(organization, consortium.token(organization), "?card=" + card);
    }

    private void show(String organization, String token, String query) {
        // A navigation that changes only the fragment would return before the page has reloaded.
        page.navigate("about:blank");
        page.navigate("http://127.0.0.1:%d/record/%s#token=%s".formatted(consortium.port(organization), query, token));
    }

    private void choose(String button, String organization) {
        click(button);
        dialog().getByLabel("Organization").selectOption(organization);
    }

    private void confirm(String button) {
        click(button);
        assertThat(dialog()).containsText(COUNTERSIGNED);
        click("Close");
    }

    private void click(String name) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .click();
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    /** Checks at both widths that a screen is accessible and needs no horizontal scrolling. */
    private void checkPage(String screen) throws IOException {
        for (int width : List.of(Chromium.NARROW, Chromium.WIDE)) {
            page.setViewportSize(width, page.viewportSize().height);
            assertThat(Chromium.a11yViolations(page)).as(screen).isEmpty();
            assertThat(page.evaluate("document.documentElement.scrollWidth"))
                    .as(screen)
                    .isEqualTo(width);
        }
    }
}
