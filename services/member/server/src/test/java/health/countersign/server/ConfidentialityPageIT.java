package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static health.countersign.server.page.RecordPageDriver.COUNTERSIGNED;
import static health.countersign.server.page.RecordPageDriver.VERIFIED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests in a real browser how staff set and lift confidentiality labels, and how they begin and end an emergency. */
@LongRunning
class ConfidentialityPageIT extends SiteTestBase {

    private static final String SECRET = "HIV infection";
    private static final String REASON = "Sturz – „bewusstlos“, 昏迷, Åsa à";
    private static final String UNKNOWN_OUTCOME = "It is not known whether the change was saved.";

    @AutoClose
    private Chromium chromium;

    private Page page;
    private RecordPageDriver record;
    private Person person;
    private Registration host;

    @BeforeAll
    void openBrowser() {
        chromium = Chromium.start();
    }

    @BeforeEach
    void openPage() {
        page = chromium.page(Chromium.WIDE);
        record = new RecordPageDriver(page);
        person = Person.next();
        host = register(HOST, person);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @Test
    void laterLabelHidesEveryVersionElsewhereUntilItIsLifted() throws IOException {
        JsonObject mixed = change(condition(host, "secret", SECRET), condition(host, "gout", "Gout"));
        committed(PARTNER, post(HOST, changes(host.card()), mixed).bodyAsJsonObject());
        open(HOST, host);

        openLabelForm(SECRET);
        click("Save");
        assertThat(field("confidentiality").evaluate("field => field.validationMessage"))
                .isEqualTo("Choose another level, or close this form.");
        field("confidentiality").selectOption("R");
        assertThat(dialog()).containsText("Readable only at Hospital A, by");
        assertThat(dialog()).containsText("Already shared with Hospital B.");
        checkScreen("label");
        loseNextResponse("**/changes");
        click("Save");
        assertThat(dialog()).containsText(UNKNOWN_OUTCOME);
        save();

        assertThat(record.section("Summary", "Problems")).containsText(SECRET + " restricted");
        assertThat(history(HOST, host.card()).getJsonArray("changes").encode())
                .containsOnlyOnce(SecurityLabels.SYSTEM)
                .doesNotContain("record-page");
        awaitWithheld(PARTNER, host);
        open(PARTNER, host);
        assertHidden();
        record.section("Summary", "Problems").getByText("Gout").click();
        assertThat(dialog()).containsText("Only Hospital A can change the confidentiality");
        checkScreen("foreign");

        liftLabelDespiteALostResponse();
    }

    private void liftLabelDespiteALostResponse() throws IOException {
        open(HOST, host);
        openLabelForm(SECRET);
        field("confidentiality").selectOption("N");
        assertThat(dialog()).containsText("Readable at Hospital A, Hospital B, and");
        checkScreen("lift");
        loseNextResponse("**/changes");
        click("Save");
        assertThat(dialog()).containsText(UNKNOWN_OUTCOME);
        save();
        eventually(() -> assertThat(cardText(PARTNER, host)).contains(SECRET));
        open(PARTNER, host);
        assertThat(record.section("History", "Version history")).containsText(SECRET + " added");
    }

    @Test
    void siteLabelsItsEntryAndAnotherSiteOfTheSameHostSeesNoVersion() {
        Person shared = Person.next();
        Registration south = register(SOUTH, shared);
        create(SOUTH, condition(south, "secret", SECRET).encode());
        create(SOUTH, condition(south, "gout", "Gout").encode());
        Registration east = register(EAST, shared);
        eventually(() ->
                assertThat(text(EAST, "/fhir/Condition?patient=" + east.id())).contains(SECRET, "Gout"));
        open(HOST, consortium.siteToken(HOST, SOUTH, "site:read", "site:write"), "?card=" + south.card());

        openLabelForm(SECRET);
        field("confidentiality").selectOption("V");
        assertThat(dialog()).containsText("Readable only at South Orthopedics, Hospital A, by");
        assertThat(dialog()).containsText("Already shared with Hospital B, East Pediatrics.");
        save();

        open(HOST, consortium.siteToken(HOST, EAST, "site:read", "site:write"), "?card=" + east.card());
        assertHidden();
    }

    @Test
    void newEntriesAndFilesAreLabeledFromTheStart() throws IOException {
        open(HOST, host);
        click("Add problem");
        field("name").fill(SECRET);
        field("verification").selectOption("confirmed");
        assertThat(dialog()).containsText("Readable at Hospital A, Hospital B, and");
        field("confidentiality").selectOption("V");
        assertThat(dialog()).not().containsText("Already shared");
        checkScreen("add");
        save();

        record.tab("Documents");
        click("Upload file");
        field("file").setInputFiles(new FilePayload("letter.txt", "text/plain", "Counseling".getBytes(UTF_8)));
        field("title").fill("Therapy letter");
        field("confidentiality").selectOption("R");
        checkScreen("upload");
        save();

        page.locator(".document-row > button").click();
        assertThat(dialog()).containsText("Counseling");
        checkScreen("document");
        click("Change confidentiality");
        field("confidentiality").selectOption("V");
        save();
        assertThat(record.tab("Documents")).containsText("Therapy letter very restricted");
        committed(PARTNER, commit(HOST, host.card(), condition(host, "gout", "Gout")));
        assertThat(history(PARTNER, host.card()).encode()).doesNotContain(SECRET, "Therapy letter");
    }

    @Test
    void formForANewVersionKeepsTheLabelUnlessTheUserChangesIt() {
        commit(HOST, host.card(), labeled("R", condition(host, "kept", "Depression")));
        commit(HOST, host.card(), condition(host, "raised", SECRET));
        open(HOST, host);

        click("Resolve: Depression");
        assertThat(field("confidentiality")).hasValue("R");
        save();
        click("Resolve: " + SECRET);
        field("confidentiality").selectOption("R");
        save();

        committed(PARTNER, commit(HOST, host.card(), condition(host, "gout", "Gout")));
        assertThat(history(PARTNER, host.card()).encode()).doesNotContain(SECRET, "Depression");
    }

    @Test
    void rejectedEntryThatIsResubmittedWithALabelDisappearsElsewhere() throws IOException {
        JsonObject secret = condition(host, "secret", SECRET);
        JsonObject stray = secret.copy().put("subject", reference("Patient/somebody-else"));
        String refused = submit(HOST, changes(host.card()), stray).getString("change");
        assertThat(proposal(PARTNER, refused).encode()).contains("rejected", SECRET);
        open(HOST, host);
        record.tab("History");
        click("Correct and resubmit");
        field("confidentiality").selectOption("R");
        checkScreen("resubmit");
        click("Resubmit");
        // Only a restricted change is reviewed by its own author.
        assertThat(dialog()).containsText("This organization's review rules refuse the change.");

        commit(HOST, host.card(), labeled("R", secret));

        awaitWithheld(PARTNER, host);
        assertThat(text(PARTNER, "/v1/cards/" + host.card() + "/proposals")).doesNotContain(SECRET);
    }

    @Test
    void labelAndLiftDoNotOverwriteAColleaguesChange() {
        JsonObject secret = condition(host, "secret", SECRET);
        String first = commit(HOST, host.card(), secret);
        open(HOST, host);
        openLabelForm(SECRET);
        field("confidentiality").selectOption("R");
        String second = committed(HOST, correct(HOST, host.card(), labeled("V", secret), first))
                .getString("change");
        assertSaveFails();
        assertThat(cardText(HOST, host)).contains("\"restricted\":\"V\"");

        open(HOST, host);
        openLabelForm(SECRET);
        field("confidentiality").selectOption("N");
        committed(HOST, correct(HOST, host.card(), labeled("R", secret), second));
        assertSaveFails();
        assertThat(cardText(HOST, host)).contains("\"restricted\":\"R\"");
    }

    @Test
    void emergencyReachesOnlyItsPatientAndEndsDespiteALostResponse() throws IOException {
        Person otherPerson = Person.next();
        Registration other = register(CLINIC, otherPerson);
        addAllergy(host, "Latex");
        open(CLINIC, other);
        record.awaitLoaded();
        click("Emergency");
        assertThat(dialog()).containsText("The emergency concerns the open record: Ines " + otherPerson.family());
        page.getByLabel("Reason for emergency access").fill("xxx");
        checkScreen("reason");
        click("Continue");
        assertThat(dialog().locator("textarea:invalid")).hasCount(1);
        page.getByLabel("concerns the open record").uncheck();
        checkScreen("reason-other");
        declare(host);
        assertThat(record.banner()).containsText("Latex");
        assertThat(bar()).containsText("Emergency access to Ines " + person.family());
        checkScreen("bar");

        find(otherPerson);
        assertThat(page.locator("main")).containsText("This record is open without emergency access.");
        checkScreen("other");
        assertThat(reads(CLINIC, other.card()).encode()).doesNotContain("ETREAT", "emergency");
        assertThat(section(CLINIC, other.card(), "consent")).isEmpty();
        bar().getByRole(AriaRole.LINK).click();
        assertThat(record.section("Sharing", "Access log")).containsText("emergency treatment: " + REASON);
        assertThat(reads(CLINIC, host.card()).encode()).doesNotContain("Sturz ?", "Ã");

        endAccessDespiteALostResponse();
    }

    private void endAccessDespiteALostResponse() throws IOException {
        click("End emergency access");
        loseNextResponse("**/emergency/end");
        click("Yes, end it");
        assertThat(dialog()).containsText("could not be confirmed");
        assertThat(bar()).hasCount(1);
        checkScreen("end");
        confirmEnd();
        assertThat(record.banner()).containsText("locked here, because the emergency access has ended");
        assertThat(cardText(CLINIC, host)).doesNotContain("Latex");
        eventually(() -> assertThat(emergencies(HOST))
                .containsOnlyOnce("\"active\":false")
                .doesNotContain("true"));
    }

    @Test
    void emergencyWithoutARecordIdBelongsToTheFirstPatientChosenInTheSearch() throws IOException {
        Person otherPerson = Person.next();
        Registration other = register(HOST, otherPerson);
        open(HOST, other);
        record.awaitLoaded();
        click("Emergency");
        page.getByLabel("concerns the open record").uncheck();
        page.getByLabel("Reason for emergency access").fill(REASON);
        click("Continue");
        assertThat(bar()).containsText("open the patient from the search");
        checkScreen("search");
        page.goBack();
        assertThat(page.locator("main")).containsText("This record is open without emergency access.");

        find(person);
        assertThat(page.locator(".emergency")).containsText(REASON);
        find(otherPerson);

        assertThat(page.locator("main")).containsText("This record is open without emergency access.");
        assertThat(reads(HOST, other.card()).encode()).doesNotContain("Sturz");
        assertThat(section(HOST, other.card(), "consent")).isEmpty();
        click("End emergency access");
        confirmEnd();
        assertThat(emergencies(HOST)).contains("\"active\":false");
    }

    @Test
    void partyThatEndsItsAccessInTheBannerLeavesTheEmergency() {
        open(HOST, host);
        record.awaitLoaded();
        click("Emergency");
        page.getByLabel("Reason for emergency access").fill(REASON);
        click("Continue");
        click("End this access");
        confirmEnd();
        assertThat(bar()).hasCount(0);
    }

    @Test
    void lostRequestIsNotRepeatedAndAColleagueCanEndTheAccessFirst() {
        open(CLINIC, consortium.token(CLINIC), "");
        loseNextResponse("**/emergency");
        click("Emergency");
        declare(host);
        assertThat(page.locator("main").getByRole(AriaRole.ALERT).first()).isVisible();
        until(() -> emergencies(CLINIC).contains("Sturz"));
        bar().getByRole(AriaRole.LINK).click();
        assertThat(page.locator(".emergency")).containsText(REASON);
        assertThat(emergencies(HOST)).containsOnlyOnce("Sturz");
        click("End emergency access");

        try (Page colleague = chromium.page(Chromium.WIDE)) {
            colleague.navigate(address(CLINIC, consortium.token(CLINIC), "?card=" + host.card()));
            colleague.getByText("End this access").click();
            colleague.getByText("Yes, end it").click();
            assertThat(colleague.getByRole(AriaRole.DIALOG)).containsText("The emergency access has ended.");
        }

        confirmEnd();
        assertThat(emergencies(HOST)).containsOnlyOnce("\"active\":false");
    }

    @Test
    void endRightAfterTheRequestReachesTheReader() {
        String path = "/v1/cards/" + host.card() + "/emergency";
        until(() -> post(CLINIC, path, JsonObject.of("reason", "a fall")).statusCode() == 202);

        JsonObject end = until(() -> post(CLINIC, path + "/end", new JsonObject()), reply -> reply.statusCode() != 409)
                .bodyAsJsonObject();

        assertThat(end.getJsonArray("consents")).hasSize(1);
        for (String organization : List.of(HOST, CLINIC)) {
            eventually(() -> assertThat(emergencies(organization)).containsOnlyOnce("\"active\":false"));
        }
        assertThat(post(CLINIC, path + "/end", new JsonObject())
                        .bodyAsJsonObject()
                        .getJsonArray("consents"))
                .isEmpty();
    }

    @Test
    void screensAreInGerman() throws IOException {
        commit(HOST, host.card(), condition(host, "secret", SECRET));
        open(HOST, host);
        click("Deutsch");
        page.getByText(SECRET).first().click();
        checkScreen("de-entry");
        click("Vertraulichkeit ändern");
        field("confidentiality").selectOption("V");
        assertThat(dialog()).containsText("Bereits geteilt mit Hospital B.");
        checkScreen("de-label");
        click("Schließen");

        click("Notfall");
        page.getByLabel("Grund für den Notfallzugriff").fill(REASON);
        checkScreen("de-reason");
        click("Weiter");
        assertThat(bar()).containsText("Notfallzugriff auf Ines");
        checkScreen("de-bar");
        click("Notfallzugriff beenden");
        click("Ja, beenden");
        assertThat(dialog()).containsText("Der Notfallzugriff ist beendet.");
        checkScreen("de-end");
    }

    private static JsonObject condition(Registration at, String id, String text) {
        return json("""
                {resourceType: 'Condition', id: ?, code: {text: ?}, subject: ?, clinicalStatus: {coding: [
                  {system: 'http://terminology.hl7.org/CodeSystem/condition-clinical', code: 'active'}]}}
                """, id + "-" + at.card(), text, reference("Patient/" + at.id()));
    }

    private static JsonObject labeled(String level, JsonObject resource) {
        return resource.copy().put("meta", json("{security: [{system: ?, code: ?}]}", SecurityLabels.SYSTEM, level));
    }

    private static String cardText(String organization, Registration at) {
        return get(organization, "/v1/cards/" + at.card()).bodyAsString();
    }

    private static void awaitWithheld(String organization, Registration at) {
        eventually(() -> assertThat(cardText(organization, at)).contains("entries-withheld"));
    }

    private String emergencies(String organization) {
        return get(organization, "/v1/cards/" + host.card() + "/emergencies").bodyAsString();
    }

    /** The other entry must stay in the history, and the hidden versions must not look like tampering. */
    private void assertHidden() {
        assertThat(record.section("History", "Version history")).containsText("Gout added");
        record.assertNowhere(SECRET);
        record.assertVerification(VERIFIED, "no entries are missing");
    }

    private void assertSaveFails() {
        click("Save");
        assertThat(dialog().locator(":is(.outcome, .change-review) .alarm")).isVisible();
    }

    private static String address(String organization, String token, String query) {
        return "http://127.0.0.1:%d/record/%s#token=%s".formatted(consortium.port(organization), query, token);
    }

    private void open(String organization, Registration at) {
        open(organization, consortium.token(organization), "?card=" + at.card());
    }

    private void open(String organization, String token, String query) {
        // A navigation that changes only the fragment would return before the page has reloaded.
        page.navigate("about:blank");
        page.navigate(address(organization, token, query));
    }

    private void find(Person wanted) {
        page.locator("#top nav a").first().click();
        record.search(wanted.family());
        page.locator(".patients a").click();
        assertThat(page.locator("h1")).containsText(wanted.family());
    }

    private void openLabelForm(String entry) {
        record.section("Summary", "Problems").getByText(entry).first().click();
        click("Change confidentiality");
        assertThat(field("confidentiality")).isVisible();
    }

    private void declare(Registration at) {
        page.getByLabel("Reason for emergency access").fill(REASON);
        page.getByLabel("Record ID or link").fill(at.card());
        click("Continue");
    }

    private void confirmEnd() {
        click("Yes, end it");
        assertThat(dialog()).containsText("The emergency access has ended.");
        click("Close");
        assertThat(bar()).hasCount(0);
    }

    private void save() {
        dialog().locator("[type=submit]").click();
        assertThat(dialog()).containsText(COUNTERSIGNED);
        page.waitForResponse("**/chart?*", () -> click("Close"));
    }

    private void loseNextResponse(String pattern) {
        page.route(
                pattern,
                route -> {
                    // Playwright cannot repeat a header that has UTF-8.
                    Map<String, String> headers = new HashMap<>(route.request().headers());
                    headers.remove("x-purpose-of-use");
                    route.fetch(new Route.FetchOptions().setHeaders(headers));
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
    }

    /** Checks at both widths that the screen is accessible and needs no horizontal scrolling. */
    private void checkScreen(String name) throws IOException {
        for (int width : List.of(Chromium.NARROW, Chromium.WIDE)) {
            page.setViewportSize(width, 900);
            assertThat(Chromium.a11yViolations(page)).as(name).isEmpty();
            assertThat(page.evaluate("document.documentElement.scrollWidth"))
                    .as(name)
                    .isEqualTo(width);
        }
    }

    private void click(String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    private Locator field(String name) {
        return dialog().locator("[name=" + name + "]");
    }

    private Locator bar() {
        return page.locator("#top > .alarm");
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }
}
