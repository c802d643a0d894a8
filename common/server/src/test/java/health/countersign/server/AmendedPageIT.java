package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the patient record page in a real browser. The setup amends the consortium document, because features such as
 * consents require an amendment. At the start, no card is shared with the clinic.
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
            Locator own = openPage(page, OWN, consortium.patientToken(OWN, PATIENT), "");
            assertThat(own).containsText("No entry is missing.");
            assertThat(own).containsText("The consortium is in its version 2.");
            assertThat(Chromium.a11yViolations(page)).isEmpty();
            assertThat(openPage(page, CLINIC, early))
                    .containsText("No entry is missing.1 change was not shared with this organization.");
            page.route("**/v1/cards/" + early + "/proof", AmendedPageIT::withholdSecondChange);
            assertThat(openPage(page, OWN, early))
                    .containsText("1 change is missing here:1 change that the service does not name");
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
            Locator own = openPage(page, OWN, consortium.patientToken(OWN, "consenting"), "");
            page.getByText("Let another organization read").click();
            page.getByRole(AriaRole.COMBOBOX).selectOption(CLINIC);
            page.getByLabel("Last day").fill("2999-12-31");
            assertThat(Chromium.a11yViolations(page)).isEmpty();
            agree(page, "Give consent");
            assertThat(page.locator("main")).containsText("Clinic may read this record until Dec 31, 2999.");
            assertThat(own).containsText("Read with the patient’s consent or in an emergency by Clinic");
            awaitEntries(CLINIC, card, "identity", "medical", "consent");
            assertThat(openPage(clinic, CLINIC, card)).containsText("It cannot change it.");
            assertThat(clinic.locator(".person")).containsText("No entry is missing.");

            page.getByText("End this consent").click();
            agree(page, "Yes, end it");
            assertThat(page.locator("main")).containsText("No consent is in force.");
            // The patient's consent for the clinic has ended, but the page still lists the clinic's earlier reads.
            assertThat(page.locator("h3:text-is('Clinic')")).isVisible();
            commit(changes(card), change(observation("private", "consenting")));
            awaitFlag(CLINIC, card, "no-longer-reader");
            clinic.reload();
            assertThat(clinic.locator(".person")).containsText("the consent for this organization has ended.");
            assertThat(clinic.locator(".person")).containsText("No entry is missing.");
        }
    }

    @Test
    void clinicianGetsEmergencyAccessAndPartyEndsIt() throws Exception {
        String card = openCard("unconscious");

        try (Page page = chromium.page(Chromium.WIDE)) {
            openPage(page, CLINIC, consortium.token(CLINIC), "");
            page.getByText("Emergency").click();
            page.getByLabel("Why do you need this record now?").fill("A fall");
            page.getByLabel("Card id or link").fill("https://records.example/record/?card=" + card);
            page.getByText("Go on").click();
            assertThat(page.locator(".person")).containsText("Canary-Family");
            assertThat(page.locator(".person")).containsText("All 4 entries are what their authors signed");

            awaitEntries(OTHER, card, "consent");
            Locator notice = openPage(page, OTHER, card).locator(".emergency");
            assertThat(notice).containsText(Pattern.compile("Clinic opened this record in an emergency, .*: “A fall”"));
            assertThat(Chromium.a11yViolations(page)).isEmpty();
            notice.getByText("End this access").click();
            agree(page, "Yes, end it");
            assertThat(notice).containsText("The access has ended.");
        }
    }

    @Test
    void showsErasedDataAsErasedNotMissing() throws Exception {
        String card = openCard("erasing");
        erase(card, JsonObject.of("section", "medical"), OTHER);

        try (Page page = chromium.page(Chromium.WIDE)) {
            Locator person = openPage(page, OWN, card);
            assertThat(person).containsText("Erased by agreement: medical.");
            assertThat(person).containsText("agreed to erase.✓ No entry is missing.");
            page.getByText("Show the history").click();
            assertThat(page.locator("main")).containsText("Erasure: medical");

            erase(card, JsonObject.of("wholeCard", true), OTHER, "billing-office", "insurer");
            page.reload();
            assertThat(person).containsText("This record was erased.");
            assertThat(person).containsText("agreed to erase.✓ No entry is missing.");
            assertThat(page.locator("main")).not().containsText("Medicines today");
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
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("The other organizations have agreed.");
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

    private static Locator openPage(Page page, String organization, String card) {
        return openPage(page, organization, consortium.token(organization), "?card=" + card);
    }

    private static Locator openPage(Page page, String organization, String token, String query) {
        page.navigate("http://127.0.0.1:%d/record/%s#token=%s".formatted(consortium.port(organization), query, token));
        return page.locator(".person");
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
