package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests in a real browser the forms and charts that stay open for a while, and the input that forms accept. */
@LongRunning
class OpenFormPageIT extends FormPageTestBase {

    private static final String HOSPITAL_B = "hospital-b";

    static final List<Screen> SCREENS = List.of(new Screen(Chromium.WIDE, "en"), new Screen(Chromium.NARROW, "de"));

    record Screen(int width, String language) {

        String text(String english, String german) {
            return language.equals("en") ? english : german;
        }
    }

    @ParameterizedTest
    @FieldSource("SCREENS")
    void saveAnywayShowsAnAllergyThatWasRecordedMeanwhile(Screen screen) throws IOException {
        openTab(screen, "medications");
        perform(page, screen.text("Add medication", "Medikament hinzufügen"));
        perform(page, "name=Ampicillin; dose=5000; unit=g; frequency=q6h");
        submit(page);
        perform(page, "overrideReason=Dose checked");
        write(CLINIC, allergy("Penicillin"));

        submit(page);

        assertThat(page.locator(".change-review")).containsText(Pattern.compile("Penicillin.*Anaphylaxis"));
        assertThat(page.locator(".warning-review .evidence")).containsText("Anaphylaxis");
        assertThat(page.locator(".warning-review .notice")).hasCount(0);
        assertThat(field(page, "overrideReason")).isEmpty();
        assertThat(section(HOST, card, "medical")).hasSize(1);
        checkPage();

        perform(page, "overrideReason=Desensitized");
        save(page);
        assertThat(cardText()).contains("\"valueCode\":\"allergy\"", "Desensitized");
    }

    @ParameterizedTest
    @FieldSource("SCREENS")
    void staleFormShowsTheCurrentVersion(Screen screen) throws IOException {
        write(HOST, order("order"));
        openTab(screen, "medications");
        perform(page, screen.text("Change: Warfarin; Stop", "Ändern: Warfarin; Absetzen") + "; reason=Bleeding");
        write(HOST, order("order").put("status", "on-hold"));

        submit(page);

        assertThat(page.locator(".change-review .alarm")).containsText("Warfarin");
        assertThat(field(page, "reason")).hasValue("Bleeding");
        checkPage();
    }

    @Test
    void failedCheckForChangesIsReportedAndDoesNotPreventSaving() throws IOException {
        page.route("**/changed?*", Route::abort);
        openTab(page, HOST, "documents");
        perform(page, "Add note; text=Seen today.");

        submit(page);

        assertThat(page.locator(".change-review")).containsText("It was not possible to check");
        assertThat(section(HOST, card, "medical")).isEmpty();
        checkPage();
        save(page);
    }

    @Test
    void openChartShowsAnAllergyWhoseKeyArrivesAfterTheConsent() {
        JsonObject label = json("{system: 'http://terminology.hl7.org/CodeSystem/v3-Confidentiality', code: 'R'}");
        write(HOST, allergy("Abacavir").put("meta", JsonObject.of("security", List.of(label))));
        JsonObject permit = exclusion(patient, HOSPITAL_B);
        permit.getJsonObject("provision").put("type", "permit").put("securityLabel", List.of(label));
        until(() -> get(HOSPITAL_B, "/v1/cards/" + card).statusCode() == 200);
        Locator banner = new RecordPageDriver(page).banner();

        consortium.stop(HOST);
        try {
            committed(HOSPITAL_B, submit(CLINIC, changes(card), permit));
            openTab(page, HOSPITAL_B, "summary");
            assertThat(banner).containsText("Canary-Family");
            assertThat(banner).not().containsText("Abacavir");
        } finally {
            consortium.start(HOST);
        }

        assertThat(banner).containsText("Abacavir");
    }

    @ParameterizedTest
    @FieldSource("SCREENS")
    void refusalAfterTheFormWasClosedIsShownOnAnotherPage(Screen screen) throws IOException {
        openTab(screen, "summary");
        perform(page, ".contact > summary; " + screen.text("Correct details", "Stammdaten korrigieren"));
        perform(page, "family=Zhou; given=Wei; birthDate=2001-06-15; nameEdit=first");
        page.route("**/v1/proposals/**", Route::abort);
        submit(page);
        assertThat(form(page)).containsText(screen.text("Submitted.", "Übermittelt."));
        page.keyboard().press("Escape");
        page.locator("header nav a").first().dispatchEvent("click");
        assertThat(page.locator("[role=search]")).isVisible();

        page.unroute("**/v1/proposals/**");

        Locator notice = page.locator(".late-alerts");
        assertThat(notice).containsText(Pattern.compile("Canary-Family.*this Patient is a different person"));
        checkPage();
        notice.locator("button").first().click();
        assertThat(field(page, "family")).hasValue("Zhou");
        assertThat(notice).hasCount(0);
    }

    @ParameterizedTest
    @FieldSource("SCREENS")
    void escapeAsksOnlyIfInputWouldBeLost(Screen screen) throws IOException {
        String add = screen.text("Add allergy", "Allergie hinzufügen");
        openTab(screen, "summary");
        perform(page, add);
        assertThat(form(page)).isVisible();
        page.keyboard().press("Escape");
        assertThat(form(page)).hasCount(0);

        perform(page, add + "; reaction=Hives");
        page.keyboard().press("Escape");

        assertThat(page.locator(".unsaved-input")).isInViewport();
        assertThat(field(page, "reaction")).hasValue("Hives");
        checkPage();
        page.keyboard().press("Escape");
        assertThat(form(page)).hasCount(0);
    }

    @Test
    void typedYearsMustBePlausibleButImportedOnesAreKept() {
        write(HOST, json("{resourceType: 'Condition', id: 'old', code: {text: 'Gout'}, onsetDateTime: '1080-01-02'}"));
        openTab(page, HOST, "summary");
        assertThat(page.locator("main")).containsText("1080");
        perform(page, "Add medication; name=Ampicillin; dose=1; unit=g; frequency=once; start=0027-01-10");
        assertRefused("start", "The year 27 is not plausible");
        perform(page, "start=2027-01-10; end=2072-01-10");
        assertRefused("end", "The year 2072 is not plausible");

        show(page, HOST, "");
        perform(page, "Register a patient; family=Ancient; birthDate=3.2.1080");
        assertRefused("birthDate", "The year 1080 is not plausible");
    }

    @ParameterizedTest
    @FieldSource("SCREENS")
    void correctedUnitDoesNotRelabelTheReferenceRange(Screen screen) throws IOException {
        write(HOST, glucose("glucose", "2026-03-01T08:00:00Z"));
        openTab(screen, "results");
        perform(page, ".flowsheet tbody th button");
        perform(page, screen.text("Change: Glucose; Correct", "Ändern: Glucose; Korrigieren"));
        perform(page, "value=5; unit=mmol/L; reason=Wrong unit");

        assertRefused("low", screen.text("earlier unit", "frühere Einheit"));
        assertThat(field(page, "rangeFits")).isVisible();
        checkPage();

        perform(page, "low=3.9; high=5.5");
        save(page);
        assertThat(cardText()).contains("\"low\":{\"value\":3.9,\"unit\":\"mmol/L\"}");
    }

    @ParameterizedTest
    @FieldSource("SCREENS")
    void medicationAtBedtimeIsStoppedWithItsDate(Screen screen) throws IOException {
        write(HOST, allergy("Penicillin"));
        openTab(screen, "medications");
        perform(page, screen.text("Add medication", "Medikament hinzufügen"));
        perform(page, "name=Potassium chloride; dose=20; unit=mEq; frequency=bedtime; route=gastrostomy");
        checkPage();
        saveAndClose();
        assertThat(page.locator(".entry-details")).containsText("20 mEq");

        perform(page, screen.text("Change: Potassium chloride; Stop", "Ändern: Potassium chloride; Absetzen"));
        saveAndClose();

        assertThat(page.locator(".entry-details")).containsText(Pattern.compile(screen.text("until ", "bis ")));
        checkPage();
    }

    @ParameterizedTest
    @FieldSource("SCREENS")
    void flowsheetHasRangesShortTitlesAndOneTimeZone(Screen screen) throws IOException {
        // In every time zone, at least one of these times is on another day than the recorded one.
        write(HOST, glucose("east", "2026-03-02T00:30:00+14:00"));
        write(HOST, glucose("west", "2026-02-28T23:30:00-12:00"));
        openTab(screen, "results");
        perform(page, screen.text("Add result", "Befund hinzufügen") + "; name=Leukocytes; value=5-10; unit=/HPF");
        checkPage();
        saveAndClose();
        perform(page, screen.text("Add vital signs", "Vitalwerte hinzufügen") + "; systolic=120; diastolic=80");
        saveAndClose();

        Locator main = page.locator("main");
        assertThat(main).containsText(screen.text("Blood pressure", "Blutdruck"));
        assertThat(main).containsText("5–10");
        assertThat(main).not().containsText(Pattern.compile("UTC|children optional"));
        checkPage();
    }

    @Test
    void searchIgnoresTheCaseOfAnIdentifierAndTheSpellingOfAnUmlaut() {
        committed(HOST, submit(HOST, "/v1/cards", json("""
                {resourceType: 'Patient', id: 'm', name: [{family: 'Müller'}],
                 identifier: [{system: 'urn:example:mrn', value: 'B-5501'}]}""")));
        for (String text : List.of("b-5501", "Mueller")) {
            show(page, HOST, "");
            new RecordPageDriver(page).search(text);
            assertThat(page.locator(".patients")).containsText("Müller");
        }
    }

    private void openTab(Screen screen, String tab) {
        page.setViewportSize(screen.width(), 900);
        page.addInitScript("Object.defineProperty(navigator, 'language', {value: '%s'})".formatted(screen.language()));
        openTab(page, HOST, tab);
    }

    private void assertRefused(String name, String message) {
        submit(page);
        assertThat(field(page, name)).isFocused();
        assertThat(field(page, name).evaluate("(control) => control.validationMessage"))
                .asString()
                .contains(message);
    }

    /** Escape closes a form without a question once it has saved. */
    private void saveAndClose() {
        save(page);
        page.keyboard().press("Escape");
        assertThat(form(page)).hasCount(0);
    }

    private String cardText() {
        return get(HOST, "/v1/cards/" + card).bodyAsString();
    }
}
