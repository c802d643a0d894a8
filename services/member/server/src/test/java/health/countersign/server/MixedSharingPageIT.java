package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.rules.resource.SecurityLabels;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in a real browser a line that is only partly restricted, and forms during which the sharing changes. */
@LongRunning
class MixedSharingPageIT extends FormPageTestBase {
    private static final String HOSPITAL_B = "hospital-b";

    private boolean isGerman;

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void stoppingAMixedLineGivesTheOtherOrganizationNoReason(String language) throws IOException {
        speak(language);
        eventually(() -> expect(200, get(HOSPITAL_B, "/v1/cards/" + card)));
        write(HOSPITAL_B, order("shared-" + card));
        write(HOST, order("own-" + card));
        openTab(page, HOST, "medications");
        perform(page, "Warfarin; " + text("Change confidentiality", "Vertraulichkeit ändern") + "; confidentiality=R");
        save(page);
        String confirmation = form(page).locator(".outcome").textContent();
        checkBothWidths("names");

        openTab(page, HOST, "medications");
        assertThat(page.locator("main")).containsText(text("partly restricted", "teilweise vertraulich"));
        checkBothWidths("mixed-line");
        perform(page, text("Change: Warfarin; Stop", "Ändern: Warfarin; Absetzen") + "; reason=Overdose");
        assertThat(form(page)).containsText(text("only with the most restricted", "nur beim vertraulichsten"));
        checkBothWidths("mixed-stop");
        save(page);

        eventually(() -> assertThat(history(HOST, card).encode()).contains("Overdose"));
        eventually(
                () -> assertThat(section(HOSPITAL_B, card, "medical").encode()).contains("\"status\":\"stopped\""));
        assertThat(history(HOSPITAL_B, card).encode()).doesNotContain("Overdose");
        assertThat(confirmation).contains("showing it: Clinic, Hospital B", "“Warfarin” (Hospital B)");
    }

    @Test
    void formShowsAPermissionThatWasGivenWhileItWasOpen() throws IOException {
        speak("en");
        openTab(page, HOST, "summary");
        perform(page, "Add problem; name=Depression; verification=confirmed; confidentiality=R");
        assertThat(form(page)).containsText("Readable only at Hospital A, by");
        JsonObject permit = exclusion(patient, HOSPITAL_B);
        permit.getJsonObject("provision")
                .put("type", "permit")
                .put("securityLabel", List.of(json("{system: ?, code: 'R'}", SecurityLabels.SYSTEM)));
        commit(HOST, card, permit);

        submit(page);

        assertThat(page.locator(".change-review li strong")).containsText("Hospital B");
        assertThat(section(HOST, card, "medical")).isEmpty();
        checkBothWidths("permission");
        save(page);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void formRefusesADateBeforeTheBirthAndExplainsAnExclusion(String language) throws IOException {
        speak(language);
        openTab(page, HOST, "summary");
        perform(page, text("Add problem", "Diagnose hinzufügen"));
        perform(page, "name=Anemia; verification=confirmed; onset=1905-03-04");
        submit(page);
        assertThat(field(page, "onset").evaluate("(control) => control.validationMessage"))
                .isEqualTo(text("This day is before the patient’s birth.", "Dieser Tag liegt vor dem Geburtsdatum."));

        perform(page, "onset=1980-02-03");
        commit(HOST, card, exclusion(patient, HOST));
        eventually(() -> assertThat(read(HOST, "/v1/cards/" + card).getJsonArray("parties"))
                .doesNotContain(HOST));
        submit(page);
        assertThat(form(page).locator(".outcome"))
                .containsText(text("the patient has excluded Hospital A", "Hospital A ausgeschlossen"));
        checkBothWidths("excluded");

        page.navigate("about:blank");
        page.navigate("http://127.0.0.1:%d/record/?tab=sharing#token=%s"
                .formatted(consortium.port(HOST), consortium.patientToken(HOST, patient)));
        assertThat(page.locator("#top .user")).hasText(text("Signed in as Patient", "Angemeldet als Patient/in"));
        checkBothWidths("patient");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void emergencyBarShowsTheWholeNameOnAPhone(String language) throws IOException {
        speak(language);
        openTab(page, HOST, "summary");
        page.locator(".person").waitFor();
        perform(page, text("Emergency", "Notfall"));
        form(page).locator("textarea").fill("Collapsed in the waiting room");
        submit(page);
        assertThat(page.locator("#top > .alarm")).containsText("Canary-Family");
        checkBothWidths("bar");

        page.setViewportSize(Chromium.NARROW, 900);
        assertThat(page.locator("#top > .alarm span").evaluate("(text) => text.scrollWidth > text.clientWidth"))
                .isEqualTo(false);
    }

    private void speak(String language) {
        isGerman = language.equals("de");
        page.addInitScript("Object.defineProperty(navigator, 'language', {value: '%s'})".formatted(language));
    }

    private String text(String english, String german) {
        return isGerman ? german : english;
    }
}
