package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.SampleDataLocator;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests in a real browser that the chart reads records as a clinician would. */
class ChartPageIT extends MemberApiTestBase {
    private static final String HOSPITAL = "hospital-a";
    private static final String MEDICATIONS = "Current medications";
    private static final String LABORATORY = "Laboratory results";
    private static final String PROBLEMS = "Problems";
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

        Locator trend = record.section("Results", "Trend");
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
        openCase("cases/chart", "13-other-kinds");
        assertThat(page.locator(".banner-core .flags li"))
                .hasText(new String[] {"Pregnancy status: Pregnant, Dec 1, 2026", "Cardiac pacemaker: MR unsafe"});

        openCase("cases/chart", "08-danger-without-range");
        assertRow(LABORATORY, "Potassium", "7.9 mmol/L above range");
        assertRow("Vital signs", "Blood pressure", "240/140 mmHg not assessed");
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
        openCase("21-denied-claim");

        Locator claims = record.section("Billing", "Claims");
        assertThat(claims.locator("tbody tr"))
                .containsText(Pattern.compile("MRI of the knee.*Denied.*Precertification absent · benefit \\$0.00"));
        assertThat(claims).not().containsText("24,000");
        assertThat(record.section("Billing", "Preauthorizations")).containsText("not a bill");
    }

    @Test
    void namesAndVerifiesAMedicationFromADirectory() throws Exception {
        amend(AmendmentBuilder::enableSupportedFeatures);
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
                "**/v1/cards/" + card + "?*",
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
        Path file = SampleDataLocator.sharedPath(folder).resolve(name + ".json");
        List<JsonObject> resources = new JsonObject(Files.readString(file))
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

    private static void navigate(String query) {
        page.navigate("http://127.0.0.1:%d/record/?%s#token=%s"
                .formatted(consortium.port(HOSPITAL), query, consortium.token(HOSPITAL)));
        record.awaitLoaded();
    }

    private static Locator summary(String heading) {
        return record.section("Summary", heading);
    }

    private static Locator button(Locator parent, String name) {
        return parent.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name));
    }

    /** Asserts that a row of the summary shows these texts without a click. */
    private static void assertRow(String heading, String title, String... texts) {
        Locator row = summary(heading).locator("li, tr").filter(new Locator.FilterOptions().setHasText(title));
        assertThat(row).isVisible();
        assertThat(row.innerText()).contains(texts);
    }
}
