package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in a real browser the form field that suggests coded terms. */
@LongRunning
class TermFieldPageIT extends MemberApiTestBase {
    private static final String HOST = "hospital-a";
    private static final String SEARCH = "/v1/terms/search";
    private static final String MENIERE = "Ménière disease";
    private static final String CODE = "13445001";

    @AutoClose
    private Chromium chromium;

    private Page page;
    private String card;

    /** The term that the tests save is the most used from the start, so the order of the list never changes. */
    @BeforeAll
    void recordProblemsOfOtherPatients() {
        chromium = Chromium.start();
        for (String birthDate : List.of("1931-02-03", "1932-04-05", "1933-06-07")) {
            String id = UUID.randomUUID().toString();
            JsonObject opening = submit(HOST, "/v1/cards", patient(id).put("birthDate", birthDate));
            String other = committed(HOST, opening).getString("card");
            committed(HOST, submit(HOST, changes(other), problem(id, CODE, MENIERE)));
            if (!birthDate.startsWith("1933")) {
                committed(HOST, submit(HOST, changes(other), problem(id, "7180009", "Meningitis")));
            }
        }
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void savesTheTermThatWasChosenByKeyboard(int width) throws IOException {
        openForm(width);
        field("name").fill("meni");

        assertThat(options()).hasText(new String[] {MENIERE + " SNOMED CT " + CODE, "Meningitis SNOMED CT 7180009"});
        assertThat(field("code")).isEmpty();
        assertThat(field("name")).isInViewport();
        checkPage();
        field("name").press("Escape");
        assertThat(options()).hasCount(0);
        field("name").press("ArrowDown");
        assertThat(options()).hasCount(2);
        field("name").press("ArrowDown");
        assertThat(field("name"))
                .hasAttribute("aria-activedescendant", options().first().getAttribute("id"));
        field("name").press("Enter");
        assertThat(field("name")).hasValue(MENIERE);
        assertThat(field("code")).hasValue(CODE);
        checkPage();

        assertThat(save()).contains(CODE, MENIERE);
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void changingTheTextRemovesTheChosenCode() {
        openForm(Chromium.NARROW);
        field("name").fill("1344");
        options().first().click();
        assertThat(field("code")).hasValue(CODE);

        field("name").fill("Vertigo");

        assertThat(dialog()).containsText("The code was removed");
        assertThat(save()).contains("Vertigo").doesNotContain(CODE);
    }

    @Test
    void leavingTheFieldChoosesNothing() {
        openForm(Chromium.WIDE);
        field("name").fill(MENIERE);
        assertThat(options()).hasCount(1);
        field("name").press("ArrowDown");
        field("name").press("Tab");

        assertThat(options()).hasCount(0);
        assertThat(save()).contains(MENIERE).doesNotContain(CODE);
    }

    @Test
    void ignoresTheResponseToAnEarlierText() {
        openForm(Chromium.WIDE);
        List<Route> delayed = new ArrayList<>();
        page.route("**" + SEARCH, route -> {
            if (route.request().postData().contains("mening")) {
                delayed.add(route);
            } else {
                route.resume();
            }
        });
        field("name").fill("mening");
        page.waitForCondition(() -> !delayed.isEmpty());
        field("name").fill("menie");
        assertThat(options()).containsText(MENIERE);

        page.waitForResponse("**" + SEARCH, () -> delayed.get(0).resume()).finished();

        assertThat(options()).containsText(MENIERE);
    }

    @Test
    void acceptsACodeByHandIfSuggestionsAreUnavailable() throws IOException {
        openForm(Chromium.NARROW);
        page.route("**" + SEARCH, Route::abort);
        field("name").fill("Gout");
        assertThat(dialog()).containsText("Suggestions are unavailable.");
        checkPage();

        field("code").fill("M10.9");
        assertThat(field("system")).hasAttribute("required", "");
        field("system").selectOption("http://hl7.org/fhir/sid/icd-10-cm");

        assertThat(save()).contains("Gout", "M10.9", "icd-10-cm");
    }

    private static JsonObject problem(String patientId, String code, String display) {
        JsonObject coding = JsonObject.of("system", "http://snomed.info/sct", "code", code, "display", display);
        return JsonObject.of("resourceType", "Condition", "id", "c" + code)
                .put("subject", reference("Patient/" + patientId))
                .put("code", JsonObject.of("coding", JsonArray.of(coding)));
    }

    private void openForm(int width) {
        card = open(patient);
        page = chromium.page(width);
        page.navigate("http://127.0.0.1:%d/record/?card=%s#token=%s"
                .formatted(consortium.port(HOST), card, consortium.token(HOST)));
        click("Add problem");
    }

    /** Saves the form, and returns the stored card. */
    private String save() {
        field("verification").selectOption("confirmed");
        click("Save");
        assertThat(dialog()).containsText(RecordPageDriver.COUNTERSIGNED);
        return get(HOST, "/v1/cards/" + card).bodyAsString();
    }

    private void checkPage() throws IOException {
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(page.viewportSize().width);
    }

    private void click(String name) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .click();
    }

    private Locator options() {
        return dialog().locator(".term-list [role=option]");
    }

    private Locator field(String name) {
        return dialog().locator("[name=%s]".formatted(name));
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }
}
