package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.SampleDataLocator;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in a real browser that the chart reads records as a clinician would. */
class ChartPageIT extends MemberApiTestBase {
    private static final String HOSPITAL = "hospital-a";
    private static final String MEDICATIONS = "Current medications";
    private static final String LABORATORY = "Laboratory results";
    private static final String PROBLEMS = "Problems";
    private static final int HEIGHT = 900;
    private static final int SMALL_WIDTH = 360;
    private static final int SMALL_HEIGHT = 640;
    private static final Map<String, String> AUTHORS =
            Map.of("Coverage", "insurer", "ClaimResponse", "insurer", "Claim", "billing-office");

    @AutoClose
    private static Chromium chromium;

    @AutoClose
    private static Page page;

    private static RecordPageDriver record;

    @BeforeAll
    static void openBrowser() {
        chromium = Chromium.start();
        page = chromium.page(Chromium.WIDE);
        page.clock().setFixedTime("2026-12-26T17:00:00Z");
        record = new RecordPageDriver(page);
    }

    @AfterEach
    void resetScreen() {
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        page.setViewportSize(Chromium.WIDE, HEIGHT);
    }

    @Test
    void offersAReloadIfTheCodeOfTheRecordDoesNotLoad() {
        // The errors of this page must not reach the browser whose errors the other tests check.
        try (Chromium browser = Chromium.start();
                Page own = browser.page(Chromium.WIDE)) {
            own.route("**/record-frame.js", Route::abort);

            own.navigate(address("card=any"));

            assertThat(own.locator("main").getByRole(AriaRole.ALERT)).containsText("Try again");
        }
    }

    @Test
    void showsEveryPartOfADosage() throws IOException {
        openCase("01-taper");
        assertThat(summary(MEDICATIONS))
                .containsText("40 mg once daily for 5 days, then 20 mg once daily for 5 days, then 10 mg once daily");

        openCase("02-route");
        assertRow(MEDICATIONS, "Epinephrine", "0.5 mg", "Intramuscular", "outer thigh", "Never into a vein");
        assertRow(MEDICATIONS, "Timolol", "1 drop twice daily", "Left eye only");

        openCase("25-dose-without-unit");
        assertRow(MEDICATIONS, "Cefuroxime", "1 dose twice daily");
        assertRow(MEDICATIONS, "Aspirin", "once daily with lunch");
    }

    @Test
    void separatesMedicationsThatAreNotTakenToday() throws IOException {
        openCase("11-not-taken-today");

        assertThat(summary(MEDICATIONS)).containsText("No current medications recorded.");
        assertRow(MEDICATIONS, "Warfarin", "proposed, not ordered");
        assertRow(MEDICATIONS, "Apixaban", "starts Sep 1, 2027");
        assertRow(MEDICATIONS, "Amoxicillin", "course probably ended", "for 7 days", "2019");
        assertRow(MEDICATIONS, "Lithium", "status unknown");
    }

    @Test
    void interpretsResultsAsTheLaboratoryDoes() throws IOException {
        openCase("03-latest-across-time-zones");
        assertThat(summary(LABORATORY).locator(".result.critical")).hasText("6.8 mmol/L critically high");
        assertThat(summary(LABORATORY).locator(".earlier")).containsText("4.1 mmol/L");

        openCase("05-which-range");
        assertRow(LABORATORY, "INR", "2.5 INR normal", "2–3 INR (therapeutic)");
        assertRow(LABORATORY, "Hemoglobin", "12.6 g/dL normal", "(Male)", "12–15.5 g/dL (Female)");
        assertThat(summary(LABORATORY).locator(".abnormal, .critical")).hasCount(0);

        openCase("06-critical-and-positive");
        assertThat(summary(LABORATORY).locator(".critical .flag").allTextContents())
                .containsExactlyInAnyOrder("critically low", "critically high");
        assertThat(summary(LABORATORY).locator(".abnormal .flag").allTextContents())
                .containsExactlyInAnyOrder("low", "resistant", "positive");
    }

    @Test
    void showsTheHistoryOfATestInAllUnits() throws IOException {
        openCase("07-creatinine-trend");

        button(record.section("Results", LABORATORY), "Trend: Creatinine").click();
        Locator trend = page.getByRole(AriaRole.DIALOG);
        assertThat(trend.locator("tbody tr"))
                .containsText(new String[] {"1.9 mg/dL", "354 µmol/L", "1.0 mg/dL", "0.9 mg/dL", "0.8 mg/dL"});
        assertThat(trend.locator("tbody tr").nth(1)).containsText("Dec 20, 2026");
        assertThat(trend.locator("canvas")).isVisible();
        assertThat(trend.locator("figcaption")).containsText("reference range 0.6–1.1 mg/dL");
        assertThat(trend.locator("figcaption")).containsText("another unit");
        button(trend, "7 days").click();
        assertThat(button(trend, "7 days")).hasAttribute("aria-pressed", "true");
        Object light = trend.locator("canvas").evaluate("canvas => canvas.toDataURL()");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        page.waitForFunction("light => document.querySelector('.plot canvas').toDataURL() !== light", light);
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void readsOnsetAndStatusOfProblems() throws IOException {
        openCase("08-onset");
        assertRow(PROBLEMS, "diabetes", "since age 9");
        assertRow(PROBLEMS, "Epilepsy", "since childhood");
        assertRow(PROBLEMS, "Atrial fibrillation", "onset unknown", "recorded Nov 30, 2026");

        openCase("09-status-in-second-coding");
        assertThat(summary(PROBLEMS)).containsText("No current problems recorded.");
        assertRow(PROBLEMS, "Pulmonary embolism", "ruled out");
        assertRow(PROBLEMS, "Tuberculosis", "resolved");
    }

    @Test
    void aPlannedVisitIsNotTheLastVisit() throws IOException {
        openCase("10-planned-visit");

        Locator activity = summary("Recent activity");
        assertThat(activity.locator("dl > div").first()).containsText(Pattern.compile("Last visit.*Nov 10, 2026"));
        assertThat(activity.locator("dl > div").last())
                .containsText(Pattern.compile("Next visit.*planned.*Jun 1, 2027"));
        assertThat(activity.locator("li .name").allTextContents())
                .containsExactlyInAnyOrder("Heart failure", "Furosemide");
    }

    @Test
    void onlyAllergiesRaiseTheAlarm() throws IOException {
        openCase("13-no-known-allergy");
        assertThat(record.banner().locator(".neutral")).hasText("No known allergies");
        assertThat(record.banner().locator(".alarm")).hasCount(0);

        openCase("14-allergen-in-reaction");
        assertThat(record.banner().locator(".allergies li")).hasText("Amoxicillin: Anaphylaxis (severe), high risk");
        assertThat(record.banner().locator(".neutral")).containsText("Latex: no known risk of a reaction");
    }

    @Test
    void alertsAreFixedAtTheTopAndPrinted() throws IOException {
        openCase("18-alerts");

        assertThat(page.locator(".banner-core .flags li")).hasCount(2);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        String printed = record.banner().innerText();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        assertThat(printed)
                .contains("Do Not Resuscitate", "Difficult airway", "555-0199", "Ben Rushworth", "CASE18")
                .doesNotContain("555-0100");
        record.assertNowhere("not enforced");
    }

    @Test
    void showsDangerThatNoSourceHasFlagged() throws IOException {
        // By the service's clock, the warning about a vital sign is critical for only 30 days.
        Instant measured = Instant.now().truncatedTo(ChronoUnit.MINUTES);
        String bundle = readCase("cases/chart", "08-danger-without-range");
        openBundle(bundle.replace("2026-12-30T08:00:00Z", measured.toString()));
        assertThat(page.locator(".banner-core .critical-results li")).hasCount(2);
        assertThat(page.locator(".critical-results")).containsText("240/140 mmHg, emergency threshold reached");
        assertThat(page.locator(".critical-results")).not().containsText("not assessed");
        page.setViewportSize(Chromium.NARROW, HEIGHT);
        assertThat(page.locator(".alert-digest")).hasText("2 critical");
        page.setViewportSize(Chromium.WIDE, HEIGHT);
        assertRow(LABORATORY, "Potassium", "7.9 mmol/L above range");
        assertThat(summary("Vital signs").locator(".result.critical").filter(having("240/140")))
                .hasText("240/140 mmHg see warning");
        assertThat(summary("Vital signs").locator(".clinical-warning")).hasCount(2);
        assertThat(summary("Vital signs").locator(".evidence")).hasCount(0);
        button(summary("Vital signs"), "240/140").click();
        assertThat(page.locator(".entry-summary")).containsText("emergency threshold");
        assertThat(page.locator(".entry-summary")).not().containsText("not assessed");
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void firstScreenShowsWhatMattersAndEmptySectionsTakeOneLine(int width) throws IOException {
        page.setViewportSize(width, HEIGHT);
        openCase("cases/chart", "13-other-kinds");

        assertThat(page.locator(".flags li"))
                .hasText(new String[] {"Pregnancy status: Pregnant, Dec 1, 2026", "Cardiac pacemaker: MR unsafe"});
        assertThat(page.locator(".flags")).isInViewport();
        assertThat(page.locator(".panel").getByText("Isotretinoin")).isInViewport();
        assertThat(page.locator(".panel")).not().containsText("Pregnancy status");
        Locator empty = summary("Vital signs");
        assertThat(empty).containsText("None recorded.");
        assertThat(button(empty, "Add vital signs")).isVisible();
        assertThat(empty.boundingBox().height).isLessThan(50);
        assertAccessible(width);
        Locator documents = record.section("Documents", "Documents");
        assertThat(button(documents, "Upload file")).isVisible();
        assertThat(documents.boundingBox().height).isLessThan(50);
        assertAccessible(width);
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void flowsheetPagesThroughTimeAndLeadsToEachEntry(int width) throws IOException {
        page.setViewportSize(width, HEIGHT);
        navigate("card=" + crowdedCard() + "&tab=results");
        Locator panel = page.getByRole(AriaRole.TABLE, new Page.GetByRoleOptions().setName("Electrolytes"));

        assertThat(panel.locator("thead .day").first()).hasText("Dec 8, 2026");
        assertThat(panel.locator(".result.critical")).hasText("8 mmol/L critically high");
        assertThat(panel.locator(".latest")).containsText(Pattern.compile("Latest: 2 mmol/L.*Dec 1, 2026"));
        assertAccessible(width);
        button(page.locator(".flowsheet"), "Older").click();
        assertThat(panel.locator("thead .day").first()).hasText(width == Chromium.WIDE ? "Dec 2, 2026" : "Dec 6, 2026");
        panel.locator(".value").first().click();
        assertThat(page.locator(".entry-summary")).containsText("Recorded by Hospital A");
    }

    @Test
    void filterSearchesAllPagesSurvivesAnUpdateAndIsNotPrinted() throws IOException {
        String card = crowdedCard();
        navigate("card=" + card);
        Locator procedures = summary("Procedures");
        assertThat(procedures).not().containsText("Suture 1x");

        procedures.getByRole(AriaRole.SEARCHBOX).fill("suture 1x");
        assertThat(procedures.getByRole(AriaRole.STATUS)).hasText("2 of 15 match, 13 hidden");
        commit(card, List.of(procedure(21)));

        assertThat(procedures.getByRole(AriaRole.STATUS)).hasText("3 of 16 match, 13 hidden");
        assertThat(procedures.getByRole(AriaRole.SEARCHBOX)).isFocused();
        assertThat(procedures.getByRole(AriaRole.LISTITEM)).hasCount(3);
        assertThat(procedures.getByText("Suture 15x")).isHidden();
        assertAccessible(Chromium.WIDE);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(procedures.getByText("Suture 15x")).isVisible();
    }

    @Test
    void headerTakesAQuarterOfASmallPhoneAndCountsTheAlerts() throws IOException {
        String card = crowdedCard();
        try (Page phone = chromium.page(SMALL_WIDTH)) {
            phone.setViewportSize(SMALL_WIDTH, SMALL_HEIGHT);
            phone.navigate(address("card=" + card));
            assertThat(phone.locator(".alert-digest")).containsText(Pattern.compile("1 critical.*12 allergies"));
            assertThat(phone.locator(".critical-results")).isInViewport();
            assertThat(phone.locator("h1 span"))
                    .hasText(new String[] {"Maria Magdalena", "Wolfeschlegelsteinhausen-" + patient});
            assertThat(headerHeight(phone)).isLessThanOrEqualTo(SMALL_HEIGHT / 4.0);

            phone.getByLabel("Menu", new Page.GetByLabelOptions().setExact(true))
                    .click();
            phone.getByText("Deutsch").click();

            assertThat(phone.locator(".alert-digest")).containsText("12 Allergien");
            assertThat(headerHeight(phone)).isLessThanOrEqualTo(SMALL_HEIGHT / 4.0);
            assertThat(phone.evaluate("document.documentElement.scrollWidth")).isEqualTo(SMALL_WIDTH);
            assertThat(Chromium.a11yViolations(phone)).isEmpty();
        }
    }

    @Test
    void marksTheSupersededLetterAndShowsTheCurrentText() throws IOException {
        openCase("17-discharge-letter");

        Locator letters = record.section("Documents", "Documents").locator("li");

        assertThat(letters).hasCount(2);
        assertThat(letters.first().innerText()).contains("preliminary", "take bisoprolol 2.5 mg daily");
        assertThat(letters.last()).containsText("superseded");
    }

    @Test
    void showsAWholeConclusionAndItsSource() throws IOException {
        openCase("16-long-conclusion");
        assertRow("Reports", "catheterization", "STOP CLOPIDOGREL ON 1 MARCH.");

        button(summary("Reports"), "Cardiac catheterization report").click();

        Locator details = page.getByRole(AriaRole.DIALOG);
        assertThat(details.locator(".elements")).containsText("STOP CLOPIDOGREL ON 1 MARCH.");
        assertThat(details.getByText("Resource type")).isHidden();
        details.getByLabel("Show codes and all elements").check();
        assertThat(details.getByText("Resource type")).isVisible();
        details.getByText("Source (FHIR JSON)").click();
        assertThat(details.locator("pre")).containsText("\"resourceType\": \"DiagnosticReport\"");
        assertThat(Chromium.a11yViolations(page)).isEmpty();
    }

    @Test
    void aDeniedClaimHasItsReasonAndAPreauthorizationIsNoBill() throws IOException {
        // The page belongs to Hospital A, which reads only its own claims.
        openBundle(readCase("cases/record-page", "21-denied-claim").replace("\"Clinic\"", "\"Hospital A\""));

        Locator claims = record.section("Billing", "Claims");
        assertThat(claims.locator("tbody tr"))
                .containsText(Pattern.compile("MRI of the knee.*Denied.*Precertification absent · benefit \\$0.00"));
        assertThat(claims).not().containsText("24,000");
        assertThat(record.section("Billing", "Preauthorizations")).containsText("not a bill");
    }

    @Test
    void namesAndVerifiesAMedicationFromADirectory() throws Exception {
        JsonObject medication = json("{resourceType: 'Medication', code: {text: 'Digoxin 0.125 mg'}}");
        String id = expect(201, post(HOSPITAL, "/fhir/Medication", medication))
                .bodyAsJsonObject()
                .getString("id");
        String card = open(patient);
        JsonObject order = json("{resourceType: 'MedicationRequest', status: 'active', intent: 'order'}")
                .put("subject", reference("Patient/" + patient))
                .put("medicationReference", reference("Medication/" + id).put("display", "Digoxin"));
        expect(201, post(HOSPITAL, "/fhir/MedicationRequest", order));

        navigate("card=" + card);
        assertThat(summary(MEDICATIONS)).containsText("Digoxin 0.125 mg");
        record.assertVerification("All 3 entries are " + RecordPageDriver.VERIFIED);

        try (Page own = chromium.page(Chromium.NARROW)) {
            own.navigate("http://127.0.0.1:%d/record/#token=%s"
                    .formatted(consortium.port(HOSPITAL), consortium.patientToken(HOSPITAL, patient)));
            new RecordPageDriver(own).assertVerification("All 2 entries are " + RecordPageDriver.VERIFIED, "1 entry");
        }

        page.route(
                "**/v1/cards/" + card + "/chart?*",
                route -> route.fulfill(
                        new Route.FulfillOptions().setBody(route.fetch().text().replace("0.125 mg", "0.25 mg"))));
        page.reload();
        assertThat(record.verificationAlert()).containsText("Digoxin 0.25 mg");
    }

    /** Imports a case, each entry through an organization that may write it, and opens its record. */
    private static void openCase(String name) throws IOException {
        openCase("cases/record-page", name);
    }

    private static void openCase(String folder, String name) throws IOException {
        openBundle(readCase(folder, name));
    }

    private static String readCase(String folder, String name) throws IOException {
        return Files.readString(SampleDataLocator.sharedPath(folder).resolve(name + ".json"));
    }

    private static void openBundle(String bundle) {
        List<JsonObject> resources = new JsonObject(bundle)
                .getJsonArray("entry").stream()
                        .map(JsonObject.class::cast)
                        .map(entry -> entry.getJsonObject("resource")
                                .put("id", entry.getString("fullUrl").replace("urn:uuid:", "")))
                        .toList();
        JsonObject previous = submit(HOSPITAL, "/v1/cards", resources.get(0));
        committed(HOSPITAL, previous);
        String card = previous.getString("card");
        for (JsonObject resource : resources.subList(1, resources.size())) {
            String author = AUTHORS.getOrDefault(resource.getString("resourceType"), HOSPITAL);
            committed(author, previous);
            previous = submit(author, changes(card), resource);
            committed(HOSPITAL, previous);
        }
        navigate("card=" + card);
    }

    /** Creates a card with a long name, many allergies and procedures, and a panel that was reported on eight days. */
    private String crowdedCard() {
        JsonObject person = json(
                "{resourceType: 'Patient', id: ?, name: [{given: ['Maria', 'Magdalena'], family: ?}]}",
                patient,
                "Wolfeschlegelsteinhausen-" + patient);
        String card = committed(HOSPITAL, submit(HOSPITAL, "/v1/cards", person)).getString("card");
        List<JsonObject> entries = new ArrayList<>();
        IntStream.rangeClosed(1, 15).mapToObj(this::procedure).forEach(entries::add);
        for (int number = 1; number <= 12; number++) {
            entries.add(json("{resourceType: 'AllergyIntolerance', id: ?}", "allergy-" + number)
                    .put("code", JsonObject.of("text", "Allergen " + number))
                    .put("patient", reference("Patient/" + patient)));
        }
        for (int day = 1; day <= 8; day++) {
            JsonObject potassium = result("Potassium", day, day);
            entries.add(day < 8 ? potassium : potassium.put("interpretation", JsonArray.of(json("{text: 'HH'}"))));
            entries.add(report("Potassium", day));
        }
        entries.addAll(List.of(result("Calcium", 1, 2), report("Calcium", 1)));
        commit(card, entries);
        return card;
    }

    private JsonObject procedure(int day) {
        return entry("Procedure", "procedure-" + day, "Suture " + day + "x hand")
                .put("status", "completed")
                .put("performedDateTime", "2026-11-%02d".formatted(day));
    }

    private JsonObject result(String test, int day, int value) {
        return entry("Observation", test + day, test)
                .put("category", JsonArray.of(json("{coding: [{code: 'laboratory'}]}")))
                .put("effectiveDateTime", "2026-12-0" + day)
                .put("valueQuantity", JsonObject.of("value", value, "unit", "mmol/L"));
    }

    private JsonObject report(String test, int day) {
        return entry("DiagnosticReport", "report-" + test + day, "Electrolytes")
                .put("result", JsonArray.of(reference("Observation/" + test + day)));
    }

    private JsonObject entry(String type, String id, String name) {
        return json("{resourceType: ?, id: ?, status: 'final', code: {text: ?}}", type, id, name)
                .put("subject", reference("Patient/" + patient));
    }

    private static void commit(String card, List<JsonObject> entries) {
        JsonObject change = change(entries.toArray(JsonObject[]::new));
        committed(HOSPITAL, expect(202, post(HOSPITAL, changes(card), change)).bodyAsJsonObject());
    }

    private static double headerHeight(Page phone) {
        BoundingBox tabs = phone.locator(".tabs").boundingBox();
        return tabs.y + tabs.height;
    }

    private static void assertAccessible(int width) throws IOException {
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
    }

    private static String address(String query) {
        return "http://127.0.0.1:%d/record/?%s#token=%s"
                .formatted(consortium.port(HOSPITAL), query, consortium.token(HOSPITAL));
    }

    private static void navigate(String query) {
        page.navigate(address(query));
        record.awaitLoaded();
    }

    private static Locator.FilterOptions having(String text) {
        return new Locator.FilterOptions().setHasText(text);
    }

    private static Locator summary(String heading) {
        return record.section("Summary", heading);
    }

    private static Locator button(Locator parent, String name) {
        return parent.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name));
    }

    /** Asserts that a row of the summary shows these texts without a click. */
    private static void assertRow(String heading, String title, String... texts) {
        Locator row = summary(heading).locator("li, tr:not(.addendum)").filter(having(title));
        assertThat(row).isVisible();
        assertThat(row.innerText()).contains(texts);
    }
}
