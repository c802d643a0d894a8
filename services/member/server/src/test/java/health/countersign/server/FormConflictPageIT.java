package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import health.countersign.fhir.value.EntryConflict;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests in a real browser that each clinical and registration form copes with a second user and a lost response. */
@LongRunning
class FormConflictPageIT extends FormPageTestBase {

    /** A form, the tab on which it opens, and the steps that fill it in. */
    enum Form {
        ADD_ALLERGY("summary", "Add allergy; name=Latex"),
        ADD_PROBLEM("summary", "Add problem; name=Asthma; verification=confirmed"),
        ADD_MEDICATION("medications", "Add medication; name=Azithromycin; dose=500; unit=mg; frequency=daily"),
        ADD_VITAL_SIGNS("results", "Add vital signs; pulse=72"),
        ADD_RESULT("results", "Add result; name=Sodium; value=140; unit=mmol/L"),
        ADD_NOTE("documents", "Add note; text=Seen today."),
        ADD_FILE("documents", "Upload file; file=letter.txt; title=Letter"),
        ADD_SEPARATION("medications", ".line-entries summary; List separately: Warfarin"),
        CONFIRM_ALLERGY("summary", "Change: Penicillin; Confirm"),
        END_ALLERGY("summary", "Change: Penicillin; End; outcome=first; reason=Outgrown; highRisk=on"),
        CHANGE_DOSE("medications", "Change: Warfarin; Change dose; dose=2.5"),
        STOP_MEDICATION("medications", "Change: Warfarin; Stop"),
        RETRACT_MEDICATION("medications", ".tab-content button.name; Entered in error"),
        SETTLE_LINE("medications", "Settle conflict: Warfarin; position=first"),
        SETTLE_ENTRY("medications", "Settle conflict: Warfarin; status=first"),
        RESOLVE_PROBLEM("summary", "Resolve: Gout"),
        RETRACT_PROBLEM("summary", "Gout; Entered in error"),
        CORRECT_RESULT("results", "Trend: Glucose; Change: Glucose; Correct; value=91; reason=Typo"),
        WITHDRAW_RESULT("results", "Trend: Glucose; Change: Glucose; Entered in error; reason=Wrong patient"),
        DATE_DOCUMENT("documents", "Set date: Referral; written=2018-01-02"),
        CORRECT_DETAILS("summary", ".contact > summary; Correct details; phone=555-0101");

        private final String tab;
        private final String steps;

        Form(String tab, String steps) {
            this.tab = tab;
            this.steps = steps;
        }

        boolean replacesAnEntry() {
            return !name().startsWith("ADD_");
        }
    }

    @ParameterizedTest
    @EnumSource
    void changeOfASecondUserIsShownBeforeAnythingIsStored(Form form) throws IOException {
        prepareRecord(form);
        fillIn(page, form);
        try (Page other = chromium.page(Chromium.WIDE)) {
            fillIn(other, form);
            save(other);
        }
        int stored = committedChanges();

        submit(page);

        Locator review = page.locator(".change-review");
        assertThat(review).containsText("The record has changed since you saw it");
        assertThat(review.locator(form.replacesAnEntry() ? ".alarm" : ".notice"))
                .isVisible();
        assertThat(committedChanges()).isEqualTo(stored);
        checkPage();

        field(page, "overrideReason").all().forEach(reason -> reason.fill("Intended"));
        if (form.replacesAnEntry()) {
            submit(page);
            assertThat(form(page).locator("[type=submit]")).isEnabled();
            assertThat(review).containsText("Someone else has changed this entry.");
        } else {
            save(page);
        }
        assertThat(committedChanges()).isEqualTo(form.replacesAnEntry() ? stored : stored + 1);
    }

    @ParameterizedTest
    @EnumSource
    void lostResponseStoresOneChange(Form form) {
        prepareRecord(form);
        fillIn(page, form);
        int before = committedChanges();
        loseNextResponse(form == Form.ADD_FILE ? "**/fhir/DocumentReference" : "**/changes");

        submit(page);
        assertThat(form(page)).containsText("It is not known whether the change was saved.");
        until(() -> committedChanges() > before);
        save(page);

        assertThat(committedChanges()).isEqualTo(before + 1);
    }

    /** {@link RegistrationPageIT} loses the response to a registration. */
    @Test
    void patientWhomASecondUserRegistersFirstIsShown() {
        String steps = "Register a patient; family=Okonkwo; given=Adaeze; birthDate=1957-06-21";
        show(page, HOST, "");
        perform(page, steps);
        try (Page other = chromium.page(Chromium.WIDE)) {
            show(other, HOST, "");
            perform(other, steps);
            save(other);
        }

        submit(page);

        assertThat(page.locator(".candidate")).containsText("Adaeze Okonkwo");
        assertThat(read(HOST, "/fhir/Patient?_summary=count&family=Okonkwo").getInteger("total"))
                .isEqualTo(1);
    }

    @Test
    void consentOfASecondUserIsShownBeforeAnotherIsStored() throws IOException {
        openTab(page, HOST, "sharing");
        perform(page, "Share with a guardian");
        page.getByLabel("user ID").fill("maria");
        commit(HOST, card, exclusion(patient, "hospital-b"));

        submit(page);

        assertThat(page.locator(".change-review")).containsText("The record has changed since you saw it");
        assertThat(section(HOST, card, "consent")).hasSize(1);
        checkPage();
        submit(page);
        until(() -> section(HOST, card, "consent").size() == 2);
    }

    private void fillIn(Page target, Form form) {
        openTab(target, HOST, form.tab);
        perform(target, form.steps);
        assertThat(form(target)).isVisible();
    }

    /** The allergy lets the service check medications without a notice. */
    private void prepareRecord(Form form) {
        write(HOST, allergy("Penicillin"));
        List<JsonObject> entries = switch (form) {
            case CHANGE_DOSE, STOP_MEDICATION, RETRACT_MEDICATION -> List.of(order("order"));
            case ADD_SEPARATION -> List.of(order("order"), order("other"));
            case SETTLE_LINE -> List.of(order("order"), order("other").put("status", "stopped"));
            case SETTLE_ENTRY -> List.of(disputedOrder());
            case RESOLVE_PROBLEM, RETRACT_PROBLEM ->
                List.of(json("{resourceType: 'Condition', id: 'gout', code: {text: 'Gout'}}"));
            case CORRECT_RESULT, WITHDRAW_RESULT -> List.of(glucose("glucose", "2026-03-01T08:00:00Z"));
            case DATE_DOCUMENT -> List.of(json("""
                            {resourceType: 'DocumentReference', id: 'letter', status: 'current',
                             type: {text: 'Referral'},
                             content: [{attachment: {contentType: 'text/html', data: 'QQ=='}}]}"""));
            default -> List.of();
        };
        entries.forEach(entry -> write(entry.getString("id").equals("other") ? CLINIC : HOST, entry));
    }

    private static JsonObject disputedOrder() {
        ObjectNode rival = JsonNodeFactory.instance.objectNode().put("status", "active");
        EntryConflict conflict = new EntryConflict("status", rival, CLINIC, "hl7v2:EHR|RIVERSIDE", Instant.now(), "");
        List<JsonObject> marks = Stream.of(conflict.toExtension(), EntryConflict.mark())
                .map(extension -> new JsonObject(extension.toString()))
                .toList();
        return order("order").put("status", "stopped").put("extension", marks);
    }
}
