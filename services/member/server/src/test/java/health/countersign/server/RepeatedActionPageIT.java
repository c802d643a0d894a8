package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import health.countersign.platform.http.Chromium;
import health.countersign.platform.operations.WallClock;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests in a real browser that the actions outside the clinical forms cope with a second user and a lost response. Also
 * checks the date fields, and the German screens that other tests open only in English.
 */
@LongRunning
class RepeatedActionPageIT extends FormPageTestBase {
    private static final String UNKNOWN = "It is not known whether the change was saved.";

    @Test
    void rejectedChangeIsResubmittedOnce() throws IOException {
        JsonObject wrong = json("""
                {resourceType: 'Patient', id: ?, name: [{family: 'Somebody-Else'}], birthDate: '1901-01-01',
                 telecom: [{system: 'phone', value: '555-0101'}]}""", patient);
        String change = submit(HOST, changes(card), wrong).getString("change");
        assertThat(proposal(HOST, change).getString("state")).isEqualTo("rejected");
        int before = committedChanges();
        try (Page late = chromium.page(Chromium.WIDE)) {
            for (Page each : List.of(late, page)) {
                openTab(each, HOST, "history");
                perform(each, "Correct and resubmit");
                each.getByLabel("name › family").fill("Canary-Family");
                each.getByLabel("Date of birth").fill("1980-02-03");
            }
            loseNextResponse("**/changes");
            submit(page);
            assertThat(form(page)).containsText(UNKNOWN);
            until(() -> committedChanges() > before);
            checkBothWidths("resubmit-lost");
            save(page);

            submit(late);
            assertThat(late.locator(".change-review")).containsText("Someone else has changed this entry.");
        }
        assertThat(committedChanges()).isEqualTo(before + 1);
    }

    @Test
    void decisionOnADuplicateIsStoredOnce() throws IOException {
        JsonObject person = json(
                "{resourceType: 'Patient', name: [{family: 'Solberg', given: ['Ingrid']}], birthDate: '1961-04-09'}");
        committed(HOST, submit(HOST, "/v1/cards", person.put("id", "first")));
        card = committed(HOST, submit(HOST, "/v1/cards", person.put("id", "second")))
                .getString("card");
        int before = committedChanges();
        try (Page late = chromium.page(Chromium.WIDE)) {
            for (Page each : List.of(late, page)) {
                openTab(each, HOST, "summary");
                each.getByText("Compare the records").click();
                assertThat(each.locator(".pair")).isVisible();
            }
            loseNextResponse("**/possible-duplicates/decisions");
            perform(page, "Same person");
            assertThat(page.locator(".pair")).containsText(UNKNOWN);
            checkBothWidths("pair-lost");
            until(() -> committedChanges() > before);
            for (Page each : List.of(page, late)) {
                perform(each, "Same person");
                assertThat(each.locator(".pair")).containsText("Saved.");
            }
        }
        assertThat(committedChanges()).isEqualTo(before + 1);
    }

    @Test
    void recordsAreLinkedOnceFromTheSearch() throws IOException {
        JsonObject person =
                json("{resourceType: 'Patient', name: [{family: 'Okonkwo', given: ['Ada']}], birthDate: '1958-06-17'}");
        String first = committed(HOST, submit(HOST, "/v1/cards", person.put("id", "one")))
                .getString("card");
        card = committed(HOST, submit(HOST, "/v1/cards", person.put("id", "two")))
                .getString("card");
        int before = committedChanges();
        try (Page late = chromium.page(Chromium.WIDE)) {
            for (Page each : List.of(late, page)) {
                show(each, HOST, "");
                new RecordPageDriver(each).search("Okonkwo");
                each.getByText("Link duplicate records").click();
                each.locator("details .choice input").first().check();
                each.locator("details .choice input").last().check();
            }
            loseNextResponse("**/possible-duplicates/decisions");
            perform(page, "Link records");
            assertThat(page.locator("main")).containsText(UNKNOWN);
            checkBothWidths("link-lost");
            until(() -> committedChanges() > before);
            until(() -> history(HOST, first).getJsonArray("changes").size() > 1);
            until(() -> read(HOST, "/v1/cards/" + card).encode().contains(first));
            for (Page each : List.of(page, late)) {
                perform(each, "Link records");
                assertThat(each.locator("main")).containsText("1 patient found");
            }
        }
        assertThat(committedChanges()).isEqualTo(before + 1);
        assertThat(read(HOST, "/v1/cards/" + card).getJsonArray("joined")).contains(first);
    }

    @Test
    void registrationShowsAColleaguesPatientAndReportsALostDecision() throws IOException {
        JsonObject person = json(
                "{resourceType: 'Patient', name: [{family: 'Brandvold', given: ['Liv']}], birthDate: '1947-12-01'}");
        committed(HOST, submit(HOST, "/v1/cards", person.put("id", "known")));
        show(page, HOST, "");
        perform(page, "Register a patient; family=Brandvold; given=Liv; birthDate=1947-12-01");
        submit(page);
        page.getByLabel("Another person").check();
        committed(HOST, submit(HOST, "/v1/cards", person.put("id", "meanwhile")));

        submit(page);

        assertThat(form(page).locator(".candidate")).hasCount(2);
        page.getByLabel("Another person").check();
        loseNextResponse("**/possible-duplicates/decisions");
        submit(page);
        assertThat(form(page).locator(".next-step")).isVisible();
        assertThat(form(page)).containsText("could not be confirmed");
        assertThat(form(page)).containsText(UNKNOWN);
        assertThat(form(page)).containsText("Recorded as a different person");
        checkBothWidths("registration-lost");
        assertThat(read(HOST, "/fhir/Patient?_summary=count&family=Brandvold").getInteger("total"))
                .isEqualTo(3);
    }

    @Test
    void importNoticeIsDismissedByTwoUsers() throws IOException {
        JsonObject invalid = json(
                "{resourceType: 'Flag', status: 7, code: {text: 'DNR'}, subject: ?}", reference("Patient/" + patient));
        expect(200, await(request(HOST, HttpMethod.POST, "/fhir").sendJsonObject(bundle("batch", entry(invalid)))));
        try (Page late = chromium.page(Chromium.WIDE)) {
            for (Page each : List.of(late, page)) {
                openTab(each, HOST, "summary");
                perform(each, "Dismiss notice");
            }
            loseNextResponse("**/dismissal");
            perform(page, "Dismiss notice");
            assertThat(page.locator("dialog")).containsText(UNKNOWN);
            checkBothWidths("dismiss-lost");
            for (Page each : List.of(page, late)) {
                perform(each, "Dismiss notice");
                assertThat(each.locator("dialog[open], .import-gaps")).hasCount(0);
            }
        }
    }

    @Test
    void pendingChangeIsWithdrawnByTwoUsers() throws Exception {
        consortium.stop("hospital-b");
        consortium.stop(CLINIC);
        try (Page late = chromium.page(Chromium.WIDE)) {
            submit(HOST, changes(card), allergy("Latex").put("patient", reference("Patient/" + patient)));
            for (Page each : List.of(late, page)) {
                // A live update would remove the button.
                each.route("**/changed?*", _ -> {});
                openTab(each, HOST, "history");
                assertThat(each.locator("button:text-is('Withdraw')")).isVisible();
            }
            loseNextResponse("**/v1/proposals/*");
            perform(page, "Withdraw");
            assertThat(page.locator("main")).containsText(UNKNOWN);
            checkBothWidths("withdraw-lost");
            for (Page each : List.of(page, late)) {
                perform(each, "Withdraw");
                assertThat(each.locator("main")).containsText("Withdrawn.");
            }
        } finally {
            consortium.start("hospital-b");
            consortium.start(CLINIC);
        }
    }

    @Test
    void pastEventsRefuseTheFutureButPlansDoNot() {
        String future = LocalDate.ofInstant(WallClock.system().instant(), ZoneOffset.UTC)
                .plusDays(3)
                .toString();
        assertRefused("summary", "Add problem; name=Asthma; verification=confirmed; onset=" + future);
        assertRefused("results", "Add result; name=Sodium; value=140; unit=mmol/L; day=" + future);
        assertRefused("documents", "Upload file; file=letter.txt; title=Letter; written=" + future);

        show(page, HOST, "");
        perform(page, "Emergency");
        page.getByLabel("Reason for emergency access").fill("Collapsed in the waiting room");
        page.getByLabel("Family name").fill("Nobody");
        page.getByLabel("Given name").fill("Henrik");
        form(page).getByLabel("Date of birth").fill(future);
        assertFutureIsRefused();

        write(HOST, allergy("Penicillin"));
        openTab(page, HOST, "medications");
        perform(page, "Add medication; name=Azithromycin; dose=500; unit=mg; frequency=daily; start=" + future);
        save(page);
    }

    @Test
    void labelFormsAreAccessibleInGerman() throws IOException {
        JsonObject stray = json("{resourceType: 'Condition', id: 'stray', code: {text: 'Gicht'}}");
        submit(HOST, changes(card), stray.put("subject", reference("Patient/somebody-else")));
        openInGerman("summary");
        perform(page, "Diagnose hinzufügen; name=Depression; verification=confirmed; confidentiality=V");
        checkBothWidths("add");
        save(page);
        openTab(page, HOST, "summary");
        perform(page, "Depression");
        checkBothWidths("entry");
        perform(page, "Vertraulichkeit ändern; confidentiality=N");
        checkBothWidths("lift");

        openTab(page, HOST, "documents");
        perform(page, "Datei hochladen; file=brief.txt; title=Therapiebrief; confidentiality=R");
        checkBothWidths("upload");
        save(page);
        openTab(page, HOST, "documents");
        perform(page, ".document-row > button");
        checkBothWidths("document");

        openTab(page, HOST, "history");
        perform(page, "Korrigieren und erneut senden; confidentiality=R");
        checkBothWidths("resubmit");
    }

    @Test
    void noticesAreAccessibleInGerman() throws IOException {
        openInGerman("sharing");
        perform(page, "Für eine Vertretung freigeben");
        page.getByLabel("Benutzerkennung").fill("maria");
        commit(HOST, card, exclusion(patient, "hospital-b"));
        submit(page);
        assertThat(form(page)).containsText("Die Akte hat sich inzwischen geändert");
        checkBothWidths("consent-stale");
        loseNextResponse("**/fhir/Consent/*");
        submit(page);
        assertThat(form(page)).containsText("Es ist unklar");
        checkBothWidths("consent-lost");

        committed(HOST, submit(HOST, "/v1/cards", patient("other").put("name", List.of(json("{family: 'Zweig'}")))));
        openTab(page, HOST, "summary");
        page.locator(".person").waitFor();
        perform(page, "Notfall");
        page.getByLabel("Grund für den Notfallzugriff").fill("Nach einem Sturz bewusstlos");
        submit(page);
        assertThat(page.locator("#top")).containsText("Notfallzugriff auf");
        page.locator("#top nav a").first().click();
        new RecordPageDriver(page).search("Zweig");
        perform(page, ".patients a");
        assertThat(page.locator("main")).containsText("Diese Akte ist ohne Notfallzugriff geöffnet.");
        checkBothWidths("other-patient");
    }

    private void assertRefused(String tab, String steps) {
        openTab(page, HOST, tab);
        perform(page, steps);
        assertFutureIsRefused();
    }

    private void assertFutureIsRefused() {
        submit(page);
        assertThat(form(page).locator("[type=date]:focus").evaluate("(control) => control.validationMessage"))
                .isEqualTo("This day is in the future.");
    }

    private void openInGerman(String tab) {
        page.addInitScript("Object.defineProperty(navigator, 'language', {value: 'de'})");
        openTab(page, HOST, tab);
    }
}
