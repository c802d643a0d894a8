package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.processes.Eventually.until;
import static health.countersign.server.page.RecordPageDriver.COUNTERSIGNED;
import static health.countersign.server.page.RecordPageDriver.VERIFIED;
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
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the patient record page in a real browser, across an amendment. At the start, no card is shared with
 * the clinic.
 */
@LongRunning
class AmendedPageIT extends MemberApiTestBase {
    private static final String OWN = "hospital-a";
    private static final String OTHER = "hospital-b";
    private static final String CLINIC = "clinic";
    private static final String PATIENT = "amended";
    private static final List<String> PARTIES = List.of("billing-office", OWN, OTHER, "insurer");

    @AutoClose
    private Chromium chromium;

    private String early;

    @BeforeAll
    void amendAndOpenBrowser() throws Exception {
        restart(CLINIC);
        early = openCard(PATIENT);
        amend();
        chromium = Chromium.start();
    }

    @Test
    void distinguishesMissingChangesFromUnsharedChanges() throws Exception {
        JsonArray parties = JsonArray.of(PARTIES.toArray()).add(CLINIC);
        JsonObject handover = JsonObject.of("parties", parties, "history", false, "reason", "a referral");
        commit("/v1/cards/" + early + "/parties", handover);
        commit(changes(early), change(observation("after", PATIENT)));
        until(() -> section(CLINIC, early, "identity").size() == 2
                && section(CLINIC, early, "medical").size() == 1);

        try (Page page = chromium.page(Chromium.WIDE)) {
            RecordPageDriver own = openPage(page, OWN, consortium.patientToken(OWN, PATIENT), "");
            own.assertVerification("No entries are missing.", "The consortium agreement is at version 2.");
            assertThat(Chromium.a11yViolations(page)).isEmpty();
            openPage(page, CLINIC, early)
                    .assertVerification("No entries are missing.1 change was not shared with this organization.");
            page.route("**/v1/cards/" + early + "/proof", AmendedPageIT::withholdSecondChange);
            assertThat(openPage(page, OWN, early).verificationAlert())
                    .containsText("1 change is missing:1 change that the service does not disclose");
            // Tolerate these errors: the browser logs one when another organization does not return its access audit
            // log in time.
            assertThat(chromium.errors()).allMatch(complaint -> complaint.contains("502 (Bad Gateway)"));
        }
    }

    @Test
    void patientGivesAndEndsConsent() throws Exception {
        String card = openCard("consenting");

        try (Page page = chromium.page(Chromium.NARROW);
                Page clinic = chromium.page(Chromium.WIDE)) {
            RecordPageDriver own = openPage(page, OWN, consortium.patientToken(OWN, "consenting"), "");
            own.tab("Sharing").getByText("Give an organization access").click();
            page.getByRole(AriaRole.COMBOBOX).selectOption(CLINIC);
            page.getByLabel("Valid through").fill("2045-12-31");
            assertThat(Chromium.a11yViolations(page)).isEmpty();
            agree(page, "Give consent");
            assertThat(page.locator("main")).containsText("Clinic may read this record until Dec 31, 2045.");
            assertThat(own.banner()).containsText("Read-only access by consent or in an emergency: Clinic");
            awaitEntries(CLINIC, card, "identity", "medical", "consent");
            RecordPageDriver reader = openPage(clinic, CLINIC, card);
            assertThat(reader.banner()).containsText("has read-only access");
            reader.assertVerification("No entries are missing.");

            page.getByText("End this consent").click();
            agree(page, "Yes, end it");
            assertThat(page.locator("main")).containsText("No active consents.");
            // The patient's consent for the clinic has ended, but the page still lists the clinic's earlier reads.
            assertThat(page.locator("h3:text-is('Clinic')")).isVisible();
            commit(changes(card), change(observation("private", "consenting")));
            awaitFlag(CLINIC, card, "no-longer-reader");
            clinic.reload();
            assertThat(reader.banner()).containsText("the consent for this organization has ended.");
            reader.assertVerification("No entries are missing.");
        }
    }

    @Test
    void clinicianGetsEmergencyAccessAndPartyEndsIt() throws Exception {
        String card = openCard("unconscious");

        try (Page page = chromium.page(Chromium.WIDE)) {
            RecordPageDriver record = openPage(page, CLINIC, consortium.token(CLINIC), "");
            page.getByText("Emergency").click();
            page.getByLabel("Reason for emergency access").fill("A fall");
            page.getByLabel("Record ID or link").fill("https://records.example/record/?card=" + card);
            page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Continue"))
                    .click();
            assertThat(record.banner()).containsText("Canary-Family");
            record.assertVerification("All 4 entries are " + VERIFIED);

            awaitEntries(OTHER, card, "consent");
            Locator notice = openPage(page, OTHER, card).banner().locator(".emergency");
            assertThat(notice).containsText(Pattern.compile("Clinic opened this record in an emergency, .*: “A fall”"));
            assertThat(Chromium.a11yViolations(page)).isEmpty();
            notice.getByText("End this access").click();
            agree(page, "Yes, end it");
            assertThat(notice).containsText("Access has ended.");
        }
    }

    @Test
    void showsErasedDataAsErasedNotMissing() throws Exception {
        String card = openCard("erasing");
        erase(card, JsonObject.of("section", "medical"), OTHER);

        try (Page page = chromium.page(Chromium.WIDE)) {
            RecordPageDriver record = openPage(page, OWN, card);
            assertThat(record.banner()).containsText("Erased sections: medical.");
            record.assertVerification("approved its erasure.✓ No entries are missing.");
            assertThat(record.tab("History")).containsText("Erasure: medical");

            erase(card, JsonObject.of("wholeCard", true), OTHER, "billing-office", "insurer");
            page.reload();
            assertThat(record.banner()).containsText("This record was erased with the approval");
            record.assertVerification("approved its erasure.✓ No entries are missing.");
            record.assertNowhere("Current medications");
        }
    }

    private static void erase(String card, JsonObject scope, String... holders) throws Exception {
        String erasure = post(OWN, "/v1/cards/" + card + "/erasures", scope)
                .bodyAsJsonObject()
                .getString("change");
        String answer = "/v1/erasures/" + erasure + "/answer";
        for (String holder : holders) {
            until(() -> post(holder, answer, JsonObject.of("approve", true)).statusCode() == 204);
        }
        awaitFlag(OWN, card, erasure);
    }

    /** Creates a card with a Patient and an Observation. */
    private static String openCard(String patient) throws Exception {
        JsonObject opening = change(patient(patient)).put("parties", JsonArray.of(PARTIES.toArray()));
        String card = commit("/v1/cards", opening).getString("card");
        commit(changes(card), change(observation("before", patient)));
        return card;
    }

    private static void agree(Page page, String buttonText) {
        page.getByText(buttonText).click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText(COUNTERSIGNED);
        page.keyboard().press("Escape");
    }

    private static void awaitEntries(String organization, String card, String... sections) {
        for (String name : sections) {
            until(() -> !section(organization, card, name).isEmpty());
        }
    }

    private static void awaitFlag(String organization, String card, String text) {
        until(() -> history(organization, card).getJsonArray("flags").encode().contains(text));
    }

    private static RecordPageDriver openPage(Page page, String organization, String card) {
        return openPage(page, organization, consortium.token(organization), "?card=" + card);
    }

    private static RecordPageDriver openPage(Page page, String organization, String token, String query) {
        page.navigate("http://127.0.0.1:%d/record/%s#token=%s".formatted(consortium.port(organization), query, token));
        return new RecordPageDriver(page);
    }

    private static void withholdSecondChange(Route route) {
        JsonObject proof = new JsonObject(route.fetch().text());
        proof.getJsonArray("changes").remove(1);
        route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(proof.encode()));
    }

    private static JsonObject commit(String path, JsonObject body) {
        return committed(OWN, post(OWN, path, body).bodyAsJsonObject());
    }
}
