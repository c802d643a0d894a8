package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import health.countersign.platform.http.Chromium;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** Base class for browser tests that fill in the forms of the record page. Each test has a new patient. */
abstract class FormPageTestBase extends MemberApiTestBase {

    static final String HOST = "hospital-a";
    static final String CLINIC = "clinic";

    @AutoClose
    Chromium chromium;

    Page page;
    String card;

    @BeforeAll
    void openBrowser() {
        chromium = Chromium.start();
    }

    @BeforeEach
    void register() {
        card = open(patient);
        until(() -> get(CLINIC, "/v1/cards/" + card).statusCode() == 200);
        page = chromium.page(Chromium.WIDE);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    void openTab(Page target, String organization, String tab) {
        show(target, organization, "card=%s&tab=%s".formatted(card, tab));
    }

    static void show(Page target, String organization, String query) {
        // A navigation that changes only the fragment would return before the page has reloaded.
        target.navigate("about:blank");
        target.navigate("http://127.0.0.1:%d/record/?%s#token=%s"
                .formatted(consortium.port(organization), query, consortium.token(organization)));
    }

    /**
     * Performs steps that are separated by semicolons. {@code name=value} sets a field, a step that starts with a
     * period clicks the element with that selector, and any other step clicks the button or menu item with that name.
     */
    static void perform(Page target, String steps) {
        for (String step : steps.split("; ", -1)) {
            String[] field = step.split("=", 2);
            if (step.startsWith(".")) {
                target.locator(step).first().click();
            } else if (field.length == 2) {
                set(field(target, field[0]).first(), field[1]);
            } else {
                Page.GetByRoleOptions name =
                        new Page.GetByRoleOptions().setName(step).setExact(true);
                target.getByRole(AriaRole.BUTTON, name)
                        .or(target.getByRole(AriaRole.MENUITEM, name))
                        .last()
                        .click();
            }
        }
    }

    private static void set(Locator field, String value) {
        switch (String.valueOf(field.evaluate("(control) => control.type"))) {
            case "select-one" -> field.selectOption(value);
            case "checkbox", "radio" -> field.check();
            case "file" -> field.setInputFiles(new FilePayload(value, "text/plain", value.getBytes(UTF_8)));
            default -> field.fill(value);
        }
    }

    static Locator field(Page target, String name) {
        return form(target).locator("[name=%s]".formatted(name));
    }

    static Locator form(Page target) {
        return target.locator("dialog[open] form");
    }

    static void submit(Page target) {
        form(target).locator("[type=submit]").click();
    }

    static void save(Page target) {
        submit(target);
        assertThat(form(target).locator(".right")).isVisible();
    }

    /** Adds an entry about the patient, and waits until the host has it. */
    void write(String author, JsonObject resource) {
        String element = resource.getString("resourceType").equals("AllergyIntolerance") ? "patient" : "subject";
        committed(HOST, submit(author, changes(card), resource.put(element, reference("Patient/" + patient))));
    }

    static JsonObject allergy(String substance) {
        return json("""
                {resourceType: 'AllergyIntolerance', id: ?, code: {text: ?}, criticality: 'high',
                 reaction: [{manifestation: [{text: 'Anaphylaxis'}]}]}""", substance, substance);
    }

    static JsonObject order(String id) {
        return json("""
                {resourceType: 'MedicationRequest', id: ?, status: 'active', intent: 'order',
                 medicationCodeableConcept: {text: 'Warfarin'}, dosageInstruction: [{
                   timing: {repeat: {frequency: 1, period: 1, periodUnit: 'd'}},
                   doseAndRate: [{doseQuantity: {value: 5, unit: 'mg'}}]}]}""", id);
    }

    static JsonObject glucose(String id, String time) {
        return json("""
                {resourceType: 'Observation', id: ?, status: 'final', code: {text: 'Glucose'}, effectiveDateTime: ?,
                 valueQuantity: {value: 90, unit: 'mg/dL'},
                 referenceRange: [{low: {value: 70, unit: 'mg/dL'}, high: {value: 99, unit: 'mg/dL'}}]}""", id, time);
    }

    void loseNextResponse(String address) {
        page.route(
                address,
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
    }

    int committedChanges() {
        return history(HOST, card).getJsonArray("changes").size();
    }

    void checkPage() throws IOException {
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(page.viewportSize().width);
    }

    /** Checks the page and takes a screenshot at both widths. */
    void checkBothWidths(String name) throws IOException {
        Object language = page.evaluate("document.documentElement.lang");
        for (int width : List.of(Chromium.NARROW, Chromium.WIDE)) {
            page.setViewportSize(width, 900);
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(Path.of("target", "screenshots", "%s-%s-%d.png".formatted(name, language, width))));
            checkPage();
        }
    }
}
