package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static health.countersign.server.page.RecordPageDriver.COUNTERSIGNED;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how the patient record page shows possible duplicates, links that need confirmation, and linked cards. The test
 * organization {@code clinic} starts without access to any card.
 */
@LongRunning
class PatientIdentityPageIT extends MemberApiTestBase {
    private static final String HOSPITAL_A = "hospital-a";
    private static final String HOSPITAL_B = "hospital-b";
    private static final String CLINIC = "clinic";

    @AutoClose
    private Chromium chromium;

    private Page page;
    private RecordPageDriver record;

    @BeforeAll
    void openBrowser() throws Exception {
        restart(CLINIC);
        chromium = Chromium.start();
    }

    @BeforeEach
    void openPage() {
        page = chromium.page(Chromium.WIDE);
        record = new RecordPageDriver(page);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @Test
    void patientIsWarnedWithoutTheOtherNameUntilStaffDecideOnDifferentPeople() throws Exception {
        String card = register(patient, "Marta", "Kowalczyk", "1975-06-12", "female");
        register(UUID.randomUUID().toString(), "Martha", "Kowalczyk", "1975-06-12", "female");

        Locator own = open(HOSPITAL_A, consortium.patientToken(HOSPITAL_A, patient), "");
        assertThat(own).containsText("may have a second record");
        assertThat(own).containsText("Please ask the staff");
        record.assertNowhere("Martha");
        assertThat(page.locator("a[href*=duplicates], a[href*=worklists]")).hasCount(0);

        open(HOSPITAL_A, card).getByText("Compare the records").click();
        assertThat(page.locator(".pair")).containsText("Martha Kowalczyk");
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        click("Different people");
        assertThat(page.locator(".pair")).containsText(COUNTERSIGNED);

        until(() -> flags(HOSPITAL_B, card).isEmpty());
        assertThat(open(HOSPITAL_B, card)).containsText("No allergies recorded");
        assertThat(page.locator("h1")).hasText("Marta Kowalczyk");
        assertThat(record.section("History", "Version history"))
                .containsText("Another record was marked as belonging to a different person");
        open(HOSPITAL_B, consortium.token(HOSPITAL_B), "");
        record.search("Kowalczyk");
        assertThat(page.locator("main")).containsText("2 patients found");
    }

    @Test
    void contradictoryLinkIsConfirmedOnlyByAnotherOrganization() {
        String card = register(patient, "Amara", "Nwosu", "1952-01-30", "female");
        link(card, register(UUID.randomUUID().toString(), "Felix", "Brandt", "2004-08-17", "male"));

        Locator banner = open(HOSPITAL_A, card);
        assertThat(banner).containsText("A link to another record is not confirmed yet.");
        assertThat(banner).containsText("Allergies unknown");
        banner.getByText("Compare the records").click();
        assertThat(page.locator(".pair")).containsText("Linked by Hospital A");
        click("Same person");
        assertThat(page.locator(".pair")).containsText("The decision was not saved.");

        open(HOSPITAL_B, card).getByText("Compare the records").click();
        click("Same person");
        assertThat(page.locator(".pair")).containsText(COUNTERSIGNED);
        page.goBack();
        assertThat(page.locator(".card-id")).hasCount(2);
        assertThat(page.locator(".warning")).hasCount(0);
        assertThat(record.section("History", "Version history")).containsText("A link to another record was added");
    }

    @Test
    void historyShowsTheDifferencesOfAVersionThatEndsALink() {
        String card = register(patient, "Ilse", "Baumann", "1961-11-04", "female");
        String other = register(UUID.randomUUID().toString(), "Ilse", "Baumann", "1961-11-04", "female");
        link(card, other);
        decide(card, other, "different");

        open(HOSPITAL_A, card);

        Locator history = record.section("History", "Version history");
        assertThat(history).containsText("Another record was marked as belonging to a different person");
        assertThat(history.locator(".differences")).containsText("Linked record:");
    }

    @Test
    void oneConsentOpensAllLinkedCardsAndIsListedOnce() {
        String card = linkedCardsWithAllergyOnTheSecond("Yusuf", "Demirel", "1988-03-21");

        open(HOSPITAL_A, card);
        record.tab("Sharing");
        click("Give an organization access");
        page.getByRole(AriaRole.COMBOBOX).selectOption(CLINIC);
        click("Give consent");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText(COUNTERSIGNED);

        until(() -> get(CLINIC, "/fhir/AllergyIntolerance").bodyAsString().contains("Demirel's allergen"));
        until(() -> !flags(CLINIC, card).contains("linked-card-unavailable"));
        assertThat(open(CLINIC, card).locator(".allergies")).containsText("Demirel's allergen");
        open(HOSPITAL_A, card);
        assertThat(record.tab("Sharing").getByText("Consent for Clinic")).hasCount(1);
    }

    @Test
    void emergencyFindsAPatientByDemographicsAndOpensAllLinkedCards() throws Exception {
        linkedCardsWithAllergyOnTheSecond("Henrik", "Vestergaard", "1949-10-05");
        open(CLINIC, consortium.token(CLINIC), "");
        click("Emergency");
        page.getByLabel("Reason for emergency access").fill("Collapsed in the waiting room");
        page.getByLabel("Family name").fill("Nobody");
        page.getByLabel("Given name").fill("Henrik");
        page.getByRole(AriaRole.DIALOG).getByLabel("Date of birth").fill("1949-10-05");
        click("Continue");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Continue with the records of this organization");
        assertThat(Chromium.a11yViolations(page)).isEmpty();

        page.getByLabel("Family name").fill("Vestergaard");
        page.getByLabel("Postal code").fill("8260");
        click("Continue");

        assertThat(page.locator("h1")).hasText("Henrik Vestergaard");
        assertThat(page.locator(".allergies")).containsText("Vestergaard's allergen");
    }

    /** Creates two linked cards for one patient, with an allergy on the second. Returns the first card. */
    private String linkedCardsWithAllergyOnTheSecond(String given, String family, String birthDate) {
        String first = register(UUID.randomUUID().toString(), given, family, birthDate, "male");
        String second = register(patient, given, family, birthDate, "male");
        commit(HOSPITAL_A, second, json("""
                {resourceType: 'AllergyIntolerance', id: 'allergy', code: {text: ?}, patient: {reference: ?}}
                """, family + "'s allergen", "Patient/" + patient));
        link(first, second);
        return first;
    }

    private static String register(String id, String given, String family, String birthDate, String gender) {
        JsonObject person = json("""
                {resourceType: 'Patient', id: ?, name: [{given: [?], family: ?}], birthDate: ?, gender: ?,
                 address: [{postalCode: '8260'}]}
                """, id, given, family, birthDate, gender);
        JsonArray parties = JsonArray.of("billing-office", HOSPITAL_A, HOSPITAL_B, "insurer");
        JsonObject accepted = post(HOSPITAL_A, "/v1/cards", change(person).put("parties", parties))
                .bodyAsJsonObject();
        return committed(HOSPITAL_B, committed(HOSPITAL_A, accepted)).getString("card");
    }

    private static void link(String card, String other) {
        decide(card, other, "same");
    }

    private static void decide(String card, String other, String verdict) {
        JsonObject decision = JsonObject.of("cards", JsonArray.of(card, other), "decision", verdict);
        JsonArray changes = expect(202, post(HOSPITAL_A, "/v1/possible-duplicates/decisions", decision))
                .bodyAsJsonObject()
                .getJsonArray("changes");
        for (Object change : changes) {
            committed(HOSPITAL_A, (String) change);
            committed(HOSPITAL_B, (String) change);
        }
    }

    private static List<String> flags(String organization, String card) {
        return read(organization, "/v1/cards/" + card).getJsonArray("flags", JsonArray.of()).stream()
                .map(flag -> ((JsonObject) flag).getString("code"))
                .toList();
    }

    private void click(String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    private Locator open(String organization, String card) {
        return open(organization, consortium.token(organization), "?card=" + card);
    }

    private Locator open(String organization, String token, String query) {
        page.navigate("http://127.0.0.1:%d/record/%s#token=%s".formatted(consortium.port(organization), query, token));
        return record.banner();
    }
}
