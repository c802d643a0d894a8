package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in a real browser how staff register a patient and correct her details, and how she gets a summary. */
@LongRunning
class RegistrationPageIT extends MemberApiTestBase {
    private static final String HOST = "hospital-a";
    private static final String CLINIC = "clinic";
    private static final String MRN = "urn:example:mrn";

    @AutoClose
    private Chromium chromium;

    private Page page;

    @BeforeAll
    void openBrowser() throws Exception {
        chromium = Chromium.start();
    }

    @BeforeEach
    void openPage() {
        page = chromium.page(Chromium.NARROW);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @ParameterizedTest
    @CsvSource({"390, Adeyemi, 2025-03-04", "1280, Kuznetsova, 2024-11-21"})
    void secondTwinIsComparedWithTheFirstAndGetsNoWarning(int width, String family, String born) throws Exception {
        page.setViewportSize(width, 900);
        register(CLINIC, person(family, "Mila", born).put("multipleBirthInteger", 1));
        beginRegistration(Map.of("family", family, "given", "Mila", "birthDate", born, "birthOrder", "2"));
        assertThat(dialog()).containsText("The new record will be shared by");
        checkPage();

        save();
        assertThat(dialog().locator(".candidate")).containsText("Recorded by Clinic");
        assertThat(count("family=" + family)).isEqualTo(1);
        checkPage();
        dialog().getByLabel("Another person").check();
        save();

        assertThat(dialog()).containsText("Recorded as a different person from Mila " + family);
        checkPage();
        dialog().locator(".next-step a").click();
        assertThat(page.locator("h1")).hasText("Mila " + family);
        assertThat(page.locator("main")).not().containsText("may have a second record");
        assertThat(count("family=" + family)).isEqualTo(2);
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void doubleClickAndLostResponseCreateOnePatient() {
        beginRegistration(Map.of("family", "Thorvaldsen", "given", "Ebba", "birthDate", "9.7.1931"));
        page.route("**/v1/cards", RegistrationPageIT::loseResponse, new Page.RouteOptions().setTimes(1));

        dialog().locator("[type=submit]").dblclick();
        assertThat(dialog().locator(".outcome .alarm")).isVisible();
        until(() -> count("family=Thorvaldsen") == 1);
        save();

        assertThat(dialog().locator(".next-step")).isVisible();
        assertThat(count("family=Thorvaldsen&birthdate=1931-07-09")).isEqualTo(1);
    }

    @Test
    void incompleteCheckMustBeAccepted() throws Exception {
        beginRegistration(Map.of("family", "スハルト"));
        dialog().getByLabel("Date of birth unknown").check();
        page.route("**/fhir/Patient/*match", Route::abort, new Page.RouteOptions().setTimes(1));

        save();
        assertThat(dialog()).containsText("The service could not complete the search.");
        click("Check again");
        assertThat(dialog()).containsText("These details are too few to compare");
        checkPage();
        save();
        assertThat(dialog().locator("[name=acceptsGaps]:invalid")).isFocused();
        dialog().getByLabel("Continue without a complete check").check();
        save();

        dialog().locator(".next-step a").click();
        assertThat(page.locator("h1")).hasText("スハルト");
    }

    @Test
    void numberJoinsTheExistingRecordAndCannotBeGivenToAnotherPerson() throws Exception {
        register(CLINIC, person("Nakamura", "Hiro", "1952-08-17"));
        beginRegistration(Map.of("family", "Nakamura", "given", "Hiro", "birthDate", "1952-08-17"));
        fill(Map.of("number0", "584213", "number0System", MRN));
        save();
        dialog().getByLabel("Same person as Hiro Nakamura").check();
        save();
        assertThat(dialog().locator(".next-step")).isVisible();
        assertThat(count("family=Nakamura")).isEqualTo(1);

        beginRegistration(Map.of("family", "Quist", "given", "Ola", "birthDate", "1999-01-30", "number0", "584213"));
        save();

        assertThat(dialog()).containsText("This record already has the identifier 584213.");
        assertThat(dialog().locator("[type=submit]")).isHidden();
        checkPage();
        dialog().getByText("Open the record of Hiro Nakamura").click();
        assertThat(page.locator("h1")).hasText("Hiro Nakamura");
    }

    @Test
    void readersGetNoButtons() {
        String card = register(HOST, person("Ferreira", "Rui", "1944-04-14"));
        String token = consortium.tokenWithScopes(HOST, "cards:read");

        show("", token);
        assertThat(page.locator("h1")).hasText("Find a patient");
        assertThat(page.getByText("Register a patient")).hasCount(0);
        show("card=" + card, token);
        assertThat(page.locator("h1")).hasText("Rui Ferreira");
        assertThat(page.getByText("Correct details")).hasCount(0);
    }

    @ParameterizedTest
    @CsvSource({"390, Lindgren, Osei, 1971-05-26", "1280, Marchetti, Dubois, 1988-12-09"})
    void changeOfNameKeepsTheFormerNameAndAllOtherElements(int width, String former, String family, String born)
            throws Exception {
        page.setViewportSize(width, 900);
        JsonObject stored = person(former, "Eva", born)
                .put("extension", List.of(json("{url: 'urn:example:kept', valueString: 'kept'}")));
        String card = register(CLINIC, stored);
        beginCorrection(card, Map.of("family", family));
        dialog().getByLabel("Change of name").check();
        checkPage();

        save();
        assertThat(dialog().locator(".right")).isVisible();
        click("Close");

        assertThat(page.locator("h1")).hasText("Eva " + family);
        JsonObject saved = section(HOST, card, "identity").getJsonObject(0).getJsonObject("resource");
        assertThat(saved.putNull("name").encode())
                .isEqualTo(stored.putNull("name").encode());
        assertThat(count("family=" + former)).isEqualTo(1);
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void correctionNeitherOverwritesAnotherOneNorReplacesThePerson() {
        JsonObject stored = person("Halloran", "Niamh", "1963-10-02");
        String card = register(HOST, stored);
        beginCorrection(card, Map.of("family", "Zhou", "given", "Wei", "birthDate", "2001-06-15"));
        dialog().getByLabel("Typing error").check();
        save();
        assertThat(dialog().locator(".outcome")).containsText("this Patient is a different person");
        assertThat(dialog().locator(".outcome")).containsText("check that you opened the right record");

        beginCorrection(card, Map.of("phone", "555-0101"));
        commit(HOST, card, stored.put("gender", "female"));
        save();

        assertThat(dialog().locator(".change-review .alarm")).isVisible();
        assertThat(section(HOST, card, "identity").encode()).contains("female").doesNotContain("555-0101");
    }

    @Test
    void correctionThatRevealsADuplicateLinksItAndLaterReachesBothCards() {
        String other = register(CLINIC, withNumber(person("Villanueva", "Rosa", "1949-03-28"), "urn:example:clinic"));
        String card = register(HOST, withNumber(person("Villanueva", "Rosa", "1994-07-11"), MRN));
        beginCorrection(card, Map.of("birthDate", "1949-03-28"));
        save();
        dialog().getByLabel("Same person as Rosa Villanueva").check();
        save();
        assertThat(dialog()).containsText("Recorded as the same person");
        until(() -> read(HOST, "/v1/cards/" + card).encode(), text -> text.contains(other));

        beginCorrection(card, Map.of("birthDate", "1955-12-05"));
        save();

        assertThat(dialog()).containsText("was corrected too");
        assertThat(count("family=Villanueva&birthdate=1955-12-05")).isEqualTo(2);
        assertThat(read(HOST, "/v1/cards/" + card).getJsonArray("joined")).contains(other);
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.NARROW, Chromium.WIDE})
    void staffPatientAndGuardianDownloadAReadableSummary(int width, @TempDir Path folder) throws Exception {
        page.setViewportSize(width, 900);
        String card = open(patient);
        JsonObject allergy = json("{resourceType: 'AllergyIntolerance', id: 'a', code: {text: '<b>Latex</b>'}}");
        commit(HOST, card, allergy.put("patient", reference("Patient/" + patient)));
        commit(HOST, card, observation("o", patient));
        Path file = folder.resolve("summary.html");

        for (String token : List.of(
                consortium.token(HOST),
                consortium.patientToken(HOST, patient),
                consortium.guardianToken(HOST, "maria", patient))) {
            show("card=%s&tab=sharing".formatted(card), token);
            assertThat(button("Download readable summary")).isVisible();
            int readsBefore = auditedReads(HOST, card).size();
            Download download = page.waitForDownload(() -> click("Download readable summary"));
            download.saveAs(file);
            assertThat(download.suggestedFilename()).isEqualTo("health-summary.html");
            assertThat(auditedReads(HOST, card)).hasSizeGreaterThan(readsBefore);
            checkPage();

            page.navigate(file.toUri().toString());
            assertThat(page.locator("h1")).hasText("Canary-Family");
            assertThat(page.locator("main")).containsText("<b>Latex</b>");
            checkPage();
        }
    }

    private static JsonObject person(String family, String given, String birthDate) {
        return json(
                "{resourceType: 'Patient', id: ?, name: [{family: ?, given: [?]}], birthDate: ?}",
                UUID.randomUUID().toString(),
                family,
                given,
                birthDate);
    }

    private static JsonObject withNumber(JsonObject person, String system) {
        return person.put("identifier", List.of(JsonObject.of("system", system, "value", person.getString("id"))));
    }

    private static String register(String author, JsonObject person) {
        String card = committed(author, submit(author, "/v1/cards", person)).getString("card");
        until(() -> !section(HOST, card, "identity").isEmpty());
        return card;
    }

    private static int count(String query) {
        return read(HOST, "/fhir/Patient?_summary=count&" + query).getInteger("total");
    }

    private static void loseResponse(Route route) {
        route.fetch();
        route.abort();
    }

    private void show(String query, String token) {
        // A navigation that changes only the fragment would return before the page has reloaded.
        page.navigate("about:blank");
        page.navigate("http://127.0.0.1:%d/record/?%s#token=%s".formatted(consortium.port(HOST), query, token));
    }

    private void beginRegistration(Map<String, String> values) {
        show("", consortium.token(HOST));
        click("Register a patient");
        fill(values);
    }

    private void beginCorrection(String card, Map<String, String> values) {
        show("card=" + card, consortium.token(HOST));
        page.locator("details.contact > summary").click();
        click("Correct details");
        fill(values);
    }

    private void fill(Map<String, String> values) {
        values.forEach(
                (name, text) -> dialog().locator("[name=%s]".formatted(name)).fill(text));
    }

    private void save() {
        dialog().locator("[type=submit]").click();
    }

    private void checkPage() throws IOException {
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(page.viewportSize().width);
    }

    private void click(String name) {
        button(name).click();
    }

    private Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name))
                .first();
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }
}
