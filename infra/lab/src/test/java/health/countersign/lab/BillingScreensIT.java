package health.countersign.lab;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests in a browser that billers, insurers and patients can read what has happened to a claim. */
@LongRunning
class BillingScreensIT extends BillingFormTestBase {
    private static final String PROVIDER = "LAKESIDE FAMILY PRACTICE";

    @Test
    void insurerSeesItsApprovalAndTheBillerReadsTheOutcomeOfEachAppeal() throws IOException {
        register("AUTH");
        authorize();
        String claim = bill("AUTH", "REF*G1*PA-1~");
        open(INSURER, "claims");
        assertThat(rows("Claim AUTH")).containsText(PROVIDER);
        assertThat(rows("Claim AUTH")).containsText("Has a prior authorization");
        inspect("queue", "tbody tr", () -> {});

        denyDespiteTheApproval(claim);
        appeal("denied", "PA-1 was granted");
        openAs(INSURER, claim);
        act("Uphold decision");
        enter("note", "Send the <b>letter</b>");
        save();
        awaitAt(BILLING, "accounts", "upheld");
        open(BILLING, "receivables");
        assertThat(rows("AUTH")).containsText("Appeal: The payer upheld its decision");
        assertThat(rows("AUTH")).containsText(PROVIDER);
        inspect("receivables", "tbody tr", () -> {});

        appeal("upheld", "Here is the letter");
        openAs(INSURER, claim);
        act("Change decision");
        enter("denied-0", "", "paid-0", "70", "discount-0", "20", "copay-0", "10", "check", "CHK-1");
        save();
        readOutcomes();
    }

    private void authorize() throws IOException {
        openAs(HOSPITAL, billingTab());
        fillRequest();
        save();
        awaitAt(INSURER, "authorizations", "99213");
        open(INSURER, "authorization-queue");
        assertThat(rows("99213")).containsText("Lakeside Family Practice");
        inspect("authorizations", "tbody tr", () -> {});
        rows("99213").locator("a").click();
        act("Decide request");
        enter("item-1-action", "approve", "number", "PA-1");
        save();
    }

    private void denyDespiteTheApproval(String claim) throws IOException {
        openAs(INSURER, claim);
        assertThat(page.locator(".authorization-note"))
                .containsText("Line 1: Your organization has authorized this service (PA-1). The approval covers");
        Runnable deny = () -> {
            page.locator(".claim-page .buttons button").last().click();
            enter("denied-0", "100", "group-0", "CO", "reason-0", "197");
        };
        inspect("denial", "dialog .warning", deny);
        assertThat(page.locator("dialog")).containsText("You are denying an authorized service.");
        save();
    }

    private void appeal(String state, String note) {
        awaitAt(BILLING, "accounts", state);
        openAs(BILLING, billingTab());
        act("Record appeal");
        enter("note", note);
        save();
        awaitAt(INSURER, "accounts", note);
    }

    private void readOutcomes() throws IOException {
        awaitAt(BILLING, "accounts", "changed");
        openAs(BILLING, billingTab());
        assertThat(page.locator(".appeal-outcome strong")).containsText(new String[] {
            "The payer upheld its decision", "The payer changed its decision. It pays $70.00 instead of $0.00."
        });
        assertThat(page.locator(".appeal-outcome .appeal-note")).hasText("The payer’s note: Send the <b>letter</b>");
        assertThat(page.locator(".accounts"))
                .containsText("The charge is above the agreed or allowed fee (CO 45) · Copayment (PR 3)");
        assertThat(page.locator(".accounts")).containsText("reverses an earlier decision");
        assertThat(page.locator(".accounts")).not().containsText("reason code");
        inspect("outcomes", ".appeal-outcome", () -> {});
    }

    @Test
    void insurerCorrectsAMistypedPaymentAndTheStatementExplainsIt() throws IOException {
        register("TYPO");
        openAs(INSURER, bill("TYPO", ""));
        act("Decide claim");
        enter("paid-0", "80", "discount-0", "20", "check", "CHK-2");
        save();
        openAs(INSURER, billingTab());
        inspect("payer-account", ".claim-account a", () -> {});
        page.getByText("Review or correct the decision").click();
        inspect("decided", ".decided", () -> {});
        page.getByText("Back to the list").click();
        page.getByLabel("Show").selectOption("all");
        rows("Claim TYPO").locator("a").click();
        act("Correct decision");
        assertThat(page.locator("[name=paid-0]")).hasValue("80.00");
        enter("paid-0", "60", "discount-0", "40", "check", "CHK-3");
        page.locator("[name=paysPatient]").check();
        save();

        awaitAt(BILLING, "accounts", "\"paysPatient\":true");
        eventually(() -> assertThat(
                        get(GATEWAY, "/v1/remittances?number=TYPO").body().toString())
                .contains("CLP*TYPO*22*-100*-80*", "CAS*CO*45*40"));
        openAs(BILLING, billingTab());
        assertThat(page.locator(".debts")).containsText("Patient owes $60.00");
        assertThat(page.locator(".accounts")).containsText("The payer sent $60.00 to the patient");
        inspect(
                "statement",
                "dialog .statement",
                () -> page.locator(".billing > .buttons button").click());
        assertThat(page.locator("dialog .statement"))
                .containsText("your insurer sent $60.00 to you or to the policyholder, and not to the provider.");
    }

    @Test
    void reportOpensWithTheYearThatTheServiceCountsIn() {
        for (String time : List.of("2030-12-31T23:59:59Z", "2031-01-01T00:00:00Z")) {
            try (Page report = chromium.page(Chromium.WIDE)) {
                report.clock().setFixedTime(time);
                report.navigate("%s/record/?worklists=authorization-report#token=%s"
                        .formatted(address(INSURER), token(INSURER, LocalTokenScopes.ALL)));
                assertThat(report.locator(".figures"))
                        .containsText("No authorization was requested in " + time.substring(0, 4));
            }
        }
    }

    @Test
    void paymentDateIsNeitherInTheFutureNorDecadesAgo() throws IOException {
        register("DATE");
        openAs(INSURER, bill("DATE", ""));
        act("Decide claim");
        enter("paid-0", "100");
        assertDatesAreRefused();
        openAs(BILLING, billingTab());
        act("Record payment or refund");
        enter("amount", "12");
        assertDatesAreRefused();
    }

    private void assertDatesAreRefused() {
        Locator date = page.locator("dialog [name=date]");
        String tomorrow = LocalDate.parse(date.inputValue()).plusDays(1).toString();
        Map.of(tomorrow, "This day is in the future.", "1927-01-10", "The year 1927 is not plausible. Check the date.")
                .forEach((value, message) -> {
                    date.fill(value);
                    submitForm();
                    assertThat(date.evaluate("control => control.validationMessage"))
                            .isEqualTo(message);
                });
    }

    @Test
    void noticesOfADecisionAreAccessibleInBothLanguages() throws IOException {
        for (String language : List.of("de", "en")) {
            String number = "NOTICE-" + language.toUpperCase(Locale.ROOT);
            register(number);
            String claim = bill(number, "");
            Page late = fillDecision(claim, language);
            fillDecision(claim, language);
            page.route("**/changes", route -> {
                route.fetch();
                route.abort();
            });
            submitForm();
            page.locator("dialog .alarm").waitFor();
            checkBothWidths("lost", language);
            until(() -> !objects(get(INSURER, "/v1/cards/" + card + "/accounts").json(), "/accounts/0/claims/0/sources")
                    .isEmpty());
            page = late;
            submitForm();
            page.locator("dialog :is(.alarm, .change-review .notice)").first().waitFor();
            checkBothWidths("conflict", language);
        }
        open(INSURER, "claims");
        inspect("all-claims", "tbody tr", () -> page.locator(".filter select").selectOption("all"));
    }

    private Page fillDecision(String claim, String language) {
        openAs(INSURER, claim);
        page.locator(".claim-page").waitFor();
        page.evaluate("language => localStorage.setItem('countersign.language', language)", language);
        page.reload();
        page.locator(".claim-page .buttons button").last().click();
        enter("paid-0", "100", "check", "CHK-9");
        return page;
    }

    private void checkBothWidths(String name, String language) throws IOException {
        for (int width : List.of(Chromium.NARROW, Chromium.WIDE)) {
            page.setViewportSize(width, width == Chromium.NARROW ? 1700 : 1100);
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(
                            Path.of("target", "screenshots", "billing-%s-%s-%d.png".formatted(name, language, width))));
            assertThat(Chromium.a11yViolations(page)).as(name).isEmpty();
            assertThat(page.evaluate("document.documentElement.scrollWidth"))
                    .as(name)
                    .isEqualTo(width);
        }
    }

    /** Checks a screen in German and then in English, and saves a screenshot at each width. */
    private void inspect(String name, String selector, Runnable show) throws IOException {
        page.locator("main h1, main h2").first().waitFor();
        for (String language : List.of("de", "en")) {
            page.evaluate("language => localStorage.setItem('countersign.language', language)", language);
            page.reload();
            show.run();
            page.locator(selector).first().waitFor();
            checkBothWidths(name, language);
        }
        assertThat(chromium.errors()).isEmpty();
    }
}
