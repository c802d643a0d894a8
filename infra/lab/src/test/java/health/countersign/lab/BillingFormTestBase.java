package health.countersign.lab;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.until;

import com.microsoft.playwright.Locator;
import health.countersign.app.consortium.LocalTokenScopes;
import java.io.IOException;

/** Provides the steps with which users fill in the billing and authorization forms of one patient. */
abstract class BillingFormTestBase extends PayerPageTestBase {
    static final String HOSPITAL = "hospital-a";

    /** The card of the current patient. */
    String card;

    /** Registers a patient with a visit, who becomes the current patient. */
    void register(String number) {
        String patient = patient(HOSPITAL, "MRN-" + number, "1975-04-03");
        visit(HOSPITAL, patient, "2026-03-09T08:00:00-05:00", PRACTICE);
        card = textAt(get(HOSPITAL, "/v1/cards?patient=" + patient).json(), "/cards/0");
    }

    /** Bills 100 dollars for the current patient's visit, and returns the query of the insurer's page for the claim. */
    String bill(String number, String segments) throws IOException {
        submitUntilDecided(claim(number, "1", "100", segments)).ok();
        claims(INSURER, number, 1);
        String entry = textAt(get(INSURER, "/v1/cards/" + card + "/accounts").json(), "/accounts/0/claims/0/entry");
        return "worklists=claims&card=%s&claim=%s".formatted(card, entry);
    }

    String billingTab() {
        return "tab=billing&card=" + card;
    }

    void openAs(String organization, String query) {
        openAddress(organization, query, token(organization, LocalTokenScopes.ALL));
    }

    /** Waits until the current patient's accounts or authorizations at an organization contain a text. */
    void awaitAt(String organization, String list, String text) {
        until(() -> get(organization, "/v1/cards/" + card + "/" + list)
                .body()
                .toString()
                .contains(text));
    }

    /** Clicks the last button that has this text. */
    void act(String text) {
        page.locator("button:text-is('" + text + "')").last().click();
    }

    void enter(String... namesAndValues) {
        for (int index = 0; index < namesAndValues.length; index += 2) {
            Locator control = page.locator("dialog [name=" + namesAndValues[index] + "]");
            if (control.evaluate("control => control.tagName").equals("SELECT")) {
                control.selectOption(namesAndValues[index + 1]);
            } else {
                control.fill(namesAndValues[index + 1]);
            }
        }
    }

    void fillRequest() {
        act("Request authorization");
        enter("payer", INSURER, "memberId", "W1", "provider", "Lakeside Family Practice", "npi", PRACTICE_NPI);
        enter("diagnosis-1-code", "J06.9", "line-1-code", "99213", "line-1-place", "11");
        enter("line-1-start", "2026-03-01", "line-1-end", "2026-03-31");
    }

    void submitForm() {
        page.locator("dialog [type=submit]").last().click();
    }

    void save() {
        submitForm();
        assertThat(page.locator("dialog p.right[role=status], dialog .alarm")).containsText("Saved.");
        click("Close");
    }
}
