package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import health.countersign.fhir.value.EntryConflict;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in a real browser how clinicians change allergies, doses, results and the dates of letters. */
@LongRunning
class ClinicalTasksPageIT extends MemberApiTestBase {
    private static final String HOST = "hospital-a";
    private static final String CLINIC = "clinic";

    @AutoClose
    private Chromium chromium;

    private Page page;
    private String card;

    @BeforeAll
    void openBrowser() {
        chromium = Chromium.start();
    }

    @BeforeEach
    void register() {
        card = open(patient);
        until(() -> get(CLINIC, "/v1/cards/" + card).statusCode() == 200);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void confirmsAndEndsTheAllergyOfTwoOrganizations(int width) throws IOException {
        write(CLINIC, allergy("severe").put("criticality", "high"));
        write(HOST, allergy("mild"));
        openTab("summary", width);

        button("Change: Penicillin").press("Enter");
        assertThat(menuItem("Confirm")).isFocused();
        checkPage();
        page.keyboard().press("Enter");
        field("comment").fill("Skin test");
        save();
        assertThat(page.locator("main")).containsText("Skin test");
        assertThat(page.locator(".allergies")).not().containsText("unconfirmed");

        click("End: Penicillin");
        dialog().getByLabel("Refuted").check();
        field("reason").fill("Tolerated a test dose");
        click("End allergy");
        assertThat(field("highRisk")).isFocused();
        field("highRisk").check();
        save();

        assertThat(page.locator(".allergies")).hasCount(0);
        assertThat(summary()).doesNotContain("Penicillin");
        JsonObject drafts = JsonObject.of("resources", List.of(order("draft", "Amoxicillin")));
        assertThat(expect(200, post(HOST, "/v1/cards/" + card + "/warnings", drafts))
                        .bodyAsString())
                .doesNotContain("Penicillin");
        checkEntries();
    }

    @Test
    void endingAnAllergyDoesNotOverwriteAConcurrentChange() {
        String version = commit(HOST, card, allergy("mild"));
        openTab("summary", Chromium.WIDE);
        choose(page.locator("main"), "Penicillin", "End");
        dialog().getByLabel("No longer applies").check();
        field("reason").fill("Outgrown");
        committed(HOST, correct(HOST, card, allergy("mild").put("criticality", "high"), version));

        click("End allergy");

        assertThat(dialog().locator(".change-review .alarm")).containsText("high risk");
        assertThat(field("reason")).hasValue("Outgrown");
        assertThat(summary()).contains("high risk").doesNotContain("Outgrown");
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void changesTheDoseOfAMergedLine(int width) throws IOException {
        write(CLINIC, order("order", "Warfarin"));
        write(HOST, entry("""
                {resourceType: 'MedicationStatement', id: 'statement', status: 'active',
                 medicationCodeableConcept: {text: 'Warfarin'}}"""));
        openTab("medications", width);

        choose(page.locator("main"), "Warfarin", "Change dose");
        assertThat(field("dose")).hasValue("5");
        assertThat(field("frequency")).hasValue("daily");
        field("dose").fill("2.5");
        field("replaceDosage").check();
        checkPage();
        click("Save");
        assertThat(dialog().locator(".warning-review")).containsText("The available record has no current allergy");
        assertThat(dialog()).not().containsText("Already current");
        save();

        assertThat(region("Past medications")).containsText("5 mg once daily · Dose changed");
        assertThat(region("Current medications").locator(".entry-details")).containsText("2.5 mg once daily");
        assertThat(summary()).containsOnlyOnce("\"resourceType\":\"Medication").doesNotContain("With supper");
        assertThat(cardText()).contains("\"value\":5.0,", "\"priorPrescription\"");
        checkEntries();
    }

    @Test
    void secondOfTwoSettlementsIsToldAndCanThenStopTheOrder() throws IOException {
        write(HOST, order("order", "Warfarin"));
        write(CLINIC, order("duplicate", "Warfarin").put("status", "stopped"));
        openTab("medications", Chromium.NARROW);
        click("Settle conflict: Warfarin");
        dialog().getByLabel("stopped").check();
        try (Page other = chromium.page(Chromium.WIDE)) {
            other.navigate(addressAt(CLINIC, "medications"));
            other.getByLabel("Settle conflict: Warfarin").click();
            other.locator("[name=position]").first().check();
            assertThat(other.locator("[name=stopOrders]")).isHidden();
            other.locator("form.change [type=submit]").click();
            assertThat(other.getByRole(AriaRole.DIALOG)).containsText(RecordPageDriver.COUNTERSIGNED);
        }

        dialog().locator("[type=submit]").click();
        assertThat(dialog().locator(".change-review")).containsText("Recorded by Clinic");
        assertThat(dialog()).containsText("Someone else has changed this entry.");
        click("Close");
        assertThat(region("Current medications")).containsText("conflict settled by a clinician");

        click("Change decision: Warfarin");
        dialog().getByLabel("stopped").check();
        assertThat(field("stopOrders")).isChecked();
        field("reason").fill("Bleeding");
        save();
        assertThat(region("Past medications")).containsText("Bleeding");
        assertThat(get(HOST, "/fhir/MedicationRequest?status=active&patient=" + patient)
                        .bodyAsString())
                .contains("searchset")
                .doesNotContain("Warfarin");
        checkEntries();
    }

    @Test
    void settlesAConflictWithinAnEntryAndRetractsADoseChange() throws IOException {
        ObjectNode rival = JsonNodeFactory.instance.objectNode().put("status", "active");
        List<JsonObject> marks = Stream.of(
                        new EntryConflict("status", rival, CLINIC, "hl7v2:EHR|RIVERSIDE", Instant.now(), "")
                                .toExtension(),
                        EntryConflict.mark())
                .map(extension -> new JsonObject(extension.toString()))
                .toList();
        write(HOST, order("order", "Warfarin").put("status", "stopped").put("extension", marks));
        openTab("medications", Chromium.NARROW);
        assertThat(page.locator(".variants")).containsText("RIVERSIDE via");
        assertThat(summary()).contains("conflict: sources disagree on whether it applies", "[RIVERSIDE via");
        checkPage();
        click("Settle conflict: Warfarin");
        dialog().getByLabel("RIVERSIDE").check();
        save();

        choose(page.locator("main"), "Warfarin", "Change dose");
        field("dose").fill("25");
        field("replaceDosage").check();
        click("Save");
        assertThat(dialog().locator(".warning-review")).containsText("25 mg");
        save();
        assertThat(region("Past medications")).containsText("Dose changed");
        openDetails("Warfarin").getByText("Entered in error").click();
        assertThat(field("restore")).isChecked();
        save();

        assertThat(region("Past medications")).hasCount(0);
        assertThat(region("Current medications")).containsText("With supper");
        assertThat(cardText()).contains("\"value\":5.0,").doesNotContain(EntryConflict.URL, "Dose changed");
        checkEntries();
    }

    @Test
    void doseChangeIsNotSavedUntilTheServiceHasReadItsDrafts() throws IOException {
        write(HOST, order("order", "Warfarin"));
        JsonObject dispense = order("dispense", "Warfarin")
                .put("resourceType", "MedicationDispense")
                .put("status", "completed")
                .put("whenHandedOver", Instant.now().minus(Duration.ofDays(2)).toString());
        dispense.remove("intent");
        write(CLINIC, dispense);
        openTab("medications", Chromium.WIDE);
        button("Change: Warfarin").click();
        failNextDraftRequest();

        menuItem("Change dose").click();
        assertThat(dialog()).containsText("The request failed.");
        click("Close");
        assertThat(button("Change: Warfarin")).isFocused();

        choose(page.locator("main"), "Warfarin", "Change dose");
        field("dose").fill("2.5");
        field("replaceDosage").check();
        failNextDraftRequest();
        click("Save");
        assertThat(dialog()).containsText("The change was not saved.");
        assertThat(field("dose")).isEditable();
        assertThat(section(HOST, card, "medical")).hasSize(2);

        click("Save");
        assertThat(dialog().locator(".warning-review")).containsText("2.5 mg once daily");
        // The response that the review used also serves the submission.
        failNextDraftRequest();
        save();
        assertThat(cardText()).contains("\"resourceType\":\"DetectedIssue\"");
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void entersCorrectsAndWithdrawsAResult(int width) throws IOException {
        openTab("results", width);
        click("Add result");
        field("name").fill("Troponin I");
        field("value").fill(">9.10");
        field("unit").fill("ng/mL");
        field("high").fill("0.040");
        field("flag").selectOption("HH");
        save();

        choose(openDetails("Trend: Troponin I"), "Troponin I", "Correct");
        assertThat(field("value")).hasValue(">9.10");
        field("value").fill("0.01");
        field("reason").fill("Wrong tube");
        click("Save");
        assertThat(field("flag")).isFocused();
        field("flag").selectOption("N");
        save();

        assertThat(page.locator("main")).containsText("Before the correction: > 9.10 ng/mL, critically high");
        assertThat(summary())
                .contains("\"status\":\"corrected\"", "\"value\":0.01,", "\"value\":0.040,")
                .doesNotContain("\"HH\"", "\"comparator\"");
        checkEntries();

        choose(openDetails("Trend: Troponin I"), "Troponin I", "Entered in error");
        field("reason").fill("Wrong patient");
        save();
        assertThat(page.locator("main")).not().containsText("Troponin");
        assertThat(summary()).doesNotContain("Troponin");
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void datesALetterWhenItIsUploadedAndAfterward(int width) throws IOException {
        write(CLINIC, entry("""
                {resourceType: 'DocumentReference', id: 'referral', status: 'current', type: {text: 'Referral'},
                 date: '2021-05-06T12:00:00Z', content: [{attachment: {contentType: 'text/html', data: 'QQ=='}}]}"""));
        openTab("documents", width);
        Locator rows = page.locator(".document-row");

        click("Upload file");
        field("file").setInputFiles(new FilePayload("letter.txt", "text/plain", "Dear colleague".getBytes(UTF_8)));
        field("title").fill("Discharge letter");
        field("written").fill("2019-03-04");
        save();
        assertThat(rows).containsText(new String[] {"Referral", "Written Mar 4, 2019"});

        click("Set date: Referral");
        field("written").fill("2018-01-02");
        save();
        assertThat(rows).containsText(new String[] {"Discharge letter", "Written Jan 2, 2018, added May 6, 2021"});
        checkEntries();
    }

    @Test
    void marksAnOwnProblemAsEnteredInError() throws IOException {
        write(HOST, entry("{resourceType: 'Condition', id: 'gout', code: {text: 'Gout'}}"));
        openTab("summary", Chromium.NARROW);

        openDetails("Gout").getByText("Entered in error").click();
        click("Yes, mark it");

        assertThat(dialog().last()).containsText(RecordPageDriver.COUNTERSIGNED);
        assertThat(summary()).doesNotContain("Gout");
        checkEntries();
    }

    private JsonObject allergy(String id) {
        return json("""
                {resourceType: 'AllergyIntolerance', code: {text: 'Penicillin'},
                 reaction: [{manifestation: [{text: 'Hives'}]}]}""")
                .put("id", id)
                .put("patient", reference("Patient/" + patient))
                .put("clinicalStatus", status("clinical", "active"))
                .put("verificationStatus", status("verification", "unconfirmed"));
    }

    private static JsonObject status(String kind, String code) {
        String system = "http://terminology.hl7.org/CodeSystem/allergyintolerance-" + kind;
        return JsonObject.of("coding", List.of(JsonObject.of("system", system, "code", code)));
    }

    private JsonObject order(String id, String name) {
        JsonObject dose = JsonObject.of("value", new BigDecimal("5.0"), "unit", "mg");
        JsonObject dosage = json("{text: 'With supper', timing: {repeat: {frequency: 1, period: 1, periodUnit: 'd'}}}")
                .put("doseAndRate", List.of(JsonObject.of("doseQuantity", dose)));
        return entry("{resourceType: 'MedicationRequest', status: 'active', intent: 'order'}")
                .put("id", id)
                .put("medicationCodeableConcept", JsonObject.of("text", name))
                .put("dosageInstruction", List.of(dosage));
    }

    private JsonObject entry(String template) {
        return json(template).put("subject", reference("Patient/" + patient));
    }

    private void write(String author, JsonObject resource) {
        JsonObject change = JsonObject.of("reason", "a test", "entries", List.of(JsonObject.of("resource", resource)));
        committed(HOST, post(author, changes(card), change).bodyAsJsonObject());
    }

    /** Asserts that all medical entries are valid FHIR, and that no organization has remarked on them. */
    private void checkEntries() {
        assertThat(section(HOST, card, "medical")).allSatisfy(entry -> {
            JsonObject resource = ((JsonObject) entry).getJsonObject("resource");
            String path = "/fhir/%s/$validate".formatted(resource.getString("resourceType"));
            assertThat(expect(200, post(HOST, path, resource)).bodyAsString()).doesNotContain("\"error\"");
            assertThat(((JsonObject) entry).getJsonArray("remarks")).isEmpty();
        });
    }

    private String summary() {
        return expect(200, get(HOST, "/fhir/Patient/" + patient + "/$summary")).bodyAsString();
    }

    private String cardText() {
        return get(HOST, "/v1/cards/" + card).bodyAsString();
    }

    private void openTab(String tab, int width) {
        page = chromium.page(width);
        page.navigate(addressAt(HOST, tab));
    }

    private String addressAt(String organization, String tab) {
        return "http://127.0.0.1:%d/record/?card=%s&tab=%s#token=%s"
                .formatted(consortium.port(organization), card, tab, consortium.token(organization));
    }

    /** Fails the next request that reads drafts. A live update may read the chart in the meantime. */
    private void failNextDraftRequest() {
        AtomicBoolean hasFailed = new AtomicBoolean();
        page.route("**/chart?*", route -> {
            if (route.request().method().equals("POST") && !hasFailed.getAndSet(true)) {
                route.abort();
            } else {
                route.fallback();
            }
        });
    }

    private Locator openDetails(String title) {
        button(title).first().click();
        return dialog();
    }

    private void choose(Locator parent, String title, String task) {
        parent.getByLabel("Change: " + title).click();
        menuItem(task).click();
        assertThat(page.locator("form.change")).isVisible();
    }

    /** Submits the open form, waits until the change is committed, and closes the form. */
    private void save() throws IOException {
        checkPage();
        dialog().locator("[type=submit]").click();
        assertThat(dialog()).containsText(RecordPageDriver.COUNTERSIGNED);
        click("Close");
    }

    private void checkPage() throws IOException {
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(page.viewportSize().width);
    }

    private void click(String name) {
        button(name).click();
    }

    private Locator button(String name) {
        return byRole(AriaRole.BUTTON, name);
    }

    private Locator menuItem(String name) {
        return byRole(AriaRole.MENUITEM, name);
    }

    private Locator byRole(AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private Locator region(String name) {
        return page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName(name));
    }

    private Locator field(String name) {
        return dialog().locator("[name=%s]".formatted(name));
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }
}
