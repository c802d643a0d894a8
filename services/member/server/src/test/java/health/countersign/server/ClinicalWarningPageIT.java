package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in a real browser how the forms and the rows of the record page show clinical warnings. */
@LongRunning
class ClinicalWarningPageIT extends MemberApiTestBase {
    private static final String HOST = "hospital-a";
    private static final String CLINIC = "clinic";
    private static final String REASON = "Desensitized <b>today</b>";

    @AutoClose
    private Chromium chromium;

    private Page page;
    private String card;

    @BeforeAll
    void openBrowser() {
        chromium = Chromium.start();
    }

    @BeforeEach
    void registerAllergicPatient() {
        card = open(patient);
        until(() -> get(CLINIC, "/v1/cards/" + card).statusCode() == 200);
        JsonObject allergy = json("""
                {resourceType: 'AllergyIntolerance', id: 'penicillin', code: {text: 'Penicillin'}, criticality: 'high',
                 recordedDate: '2020-03-04', reaction: [{manifestation: [{text: 'Anaphylaxis'}]}]}""");
        allergy.put("patient", reference("Patient/" + patient));
        committed(HOST, submit(CLINIC, changes(card), allergy));
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void orderAgainstAnAllergyIsSavedOnlyWithAReason(int width) throws IOException {
        openSummary(width);
        enterMedication("Penicillin G", "5000", "g");

        assertThat(dialog()).containsText("Recorded allergy");
        assertThat(dialog()).containsText("Impossible quantity");
        assertThat(dialog().locator(".evidence")).containsText("Anaphylaxis");
        assertThat(dialog().locator(".evidence")).containsText("Recorded by Clinic, Mar 4, 2020");
        assertThat(dialog().innerText()).containsOnlyOnce("Mar 4, 2020").containsOnlyOnce("Recorded allergy");
        assertThat(dialog().locator(".warning-review")).isFocused();
        checkPage();
        click("Save anyway");
        assertThat(field("overrideReason")).isFocused();
        assertThat(section(HOST, card, "medical")).hasSize(1);

        field("overrideReason").fill(REASON);
        click("Save anyway");
        assertThat(dialog()).containsText(RecordPageDriver.COUNTERSIGNED);
        assertThat(dialog()).containsText("It is not a clinical review.");
        checkPage();
        click("Close");

        assertThat(region("Current medications")).containsText("Saved despite a warning: " + REASON);
        assertThat(region("Current medications")).containsText("Recorded allergy");
        assertThat(page.locator(".warning-overview")).containsText("Penicillin G");
        checkPage();
        assertThat(cardText()).contains("\"valueCode\":\"allergy\"", "\"valueCode\":\"impossible-quantity\"");
        assertThat(page.locator(".review-remark")).hasCount(0);
        assertThat(new RecordPageDriver(page).section("History", "Version history"))
                .containsText("Countersigned by ");
        checkPage();
        assertThat(chromium.errors()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void onlyTheVitalSignWithAWarningHasTheOverride(int width) throws IOException {
        openSummary(width);
        click("Add vital signs");
        field("pulse").fill("72");
        field("saturation").fill("71");
        click("Save");
        assertThat(dialog()).containsText("Vital sign at an emergency threshold");
        checkPage();

        field("overrideReason").fill("Measured twice");
        click("Save anyway");
        closeWhenSaved();

        assertThat(region("Vital signs")).containsText("Vital sign at an emergency threshold");
        assertThat(cardText()).containsOnlyOnce("warning-override");
        checkPage();
    }

    @Test
    void goingBackDiscardsTheCheckAndTheReason() {
        openSummary(Chromium.NARROW);
        enterMedication("Penicillin G", "500", "mg");
        field("overrideReason").fill(REASON);

        click("Go back");
        assertThat(field("dose")).hasValue("500");
        field("name").fill("Amoxicillin");
        click("Save");
        assertThat(field("overrideReason")).isEmpty();
        click("Go back");
        field("name").fill("Azithromycin");
        click("Save");
        closeWhenSaved();

        assertThat(cardText()).contains("Azithromycin").doesNotContain("warning-override");
    }

    @Test
    void failedCheckIsReportedAndDoesNotPreventSaving() throws IOException {
        openSummary(Chromium.NARROW);
        page.route("**/v1/cards/*/warnings", Route::abort);
        enterMedication("Penicillin G", "500", "mg");
        assertThat(dialog()).containsText("Check was not possible");
        assertThat(field("overrideReason")).hasCount(0);
        checkPage();

        click("Save anyway");
        closeWhenSaved();

        assertThat(page.locator("main")).containsText("The clinical warnings could not be loaded.");
        assertThat(cardText()).contains("Penicillin G").doesNotContain("warning-override");
    }

    @Test
    void lostResponseRepeatsTheChangeWithoutAnotherCheck() {
        openSummary(Chromium.NARROW);
        enterMedication("Penicillin G", "500", "mg");
        field("overrideReason").fill(REASON);
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        page.route(
                "**/changes",
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
        click("Save anyway");
        assertThat(dialog()).containsText("It is not known whether the change was saved.");
        assertThat(button("Go back")).isHidden();

        click("Save anyway");

        assertThat(dialog()).containsText(RecordPageDriver.COUNTERSIGNED);
        assertThat(requests).noneMatch(url -> url.endsWith("/warnings"));
        assertThat(cardText()).containsOnlyOnce(REASON);
    }

    private void openSummary(int width) {
        page = chromium.page(width);
        page.navigate("http://127.0.0.1:%d/record/?card=%s#token=%s"
                .formatted(consortium.port(HOST), card, consortium.token(HOST)));
    }

    private void enterMedication(String name, String dose, String unit) {
        click("Add medication");
        field("name").fill(name);
        field("dose").fill(dose);
        field("unit").selectOption(unit);
        field("frequency").selectOption("q4h");
        click("Save");
    }

    private void closeWhenSaved() {
        assertThat(dialog()).containsText(RecordPageDriver.COUNTERSIGNED);
        click("Close");
    }

    private void checkPage() throws IOException {
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(page.viewportSize().width);
    }

    private String cardText() {
        return get(HOST, "/v1/cards/" + card).bodyAsString();
    }

    private void click(String name) {
        button(name).click();
    }

    private Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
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
