package health.countersign.lab;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fills in each billing and authorization form in two browsers. The first user loses the response and tries again. The
 * second user must then be told, and the action must be stored once.
 */
@LongRunning
class BillingConflictsIT extends BillingFormTestBase {
    private static final String CHECK = """
            {"number": "EFT-9", "date": "2026-04-20", "currency": "USD", "total": 80,
             "segments": ["TRN*1*EFT-9*1410009999"], "payer": {"id": "60054", "name": "Prairie Mutual"},
             "payee": {"npi": "1234567893", "name": "Lakeside", "member": "hospital-a", "office": "billing-office"},
             "lines": [{"kind": "claim", "amount": 80, "charge": 100, "number": "MISTYPED", "segments": [],
               "patient": {"family": "EXAMPLE", "given": "ANN"},
               "adjustments": [{"group": "CO", "reason": "45", "amount": 20}]}]}
            """;

    /** The number of entries that the current patient's account or authorization must have. */
    private int entryCount;

    /**
     * A form with its input.
     *
     * @param added the number of entries that saving it adds
     * @param values the names and values of its fields
     */
    private record Form(String organization, String query, String button, int added, List<String> values) {}

    private static Form form(String organization, String query, String button, int added, String... values) {
        return new Form(organization, query, button, added, List.of(values));
    }

    @Test
    void claimForms() throws IOException {
        register("FORMS");
        String claim = bill("FORMS", "");
        entryCount = 1;
        String tab = billingTab();
        List.of(
                        form(INSURER, claim, "Decide claim", 1, "denied-0", "100", "group-0", "CO", "reason-0", "50"),
                        form(INSURER, claim, "Correct decision", 2, "denied-0", "70", "copay-0", "30"),
                        form(BILLING, tab, "Record appeal", 1, "note", "Necessary"),
                        form(INSURER, claim, "Uphold decision", 2),
                        form(BILLING, tab, "Record appeal", 1, "note", "See the letter"),
                        form(INSURER, claim, "Change decision", 2, "denied-0", "60", "discount-0", "10"),
                        form(BILLING, tab, "Record payment or refund", 1, "amount", "12"),
                        form(BILLING, tab, "Write off", 1, "amount", "5", "note", "Small balance"),
                        form(BILLING, tab, "Correct and replace", 1, "line-1-code", "99212"))
                .forEach(this::compete);
    }

    @Test
    void cancellationOfAPayment() throws IOException {
        register("CANCEL");
        bill("CANCEL", "");
        openAs(BILLING, billingTab());
        act("Record payment or refund");
        enter("amount", "12");
        save();
        entryCount = 2;

        compete(form(BILLING, billingTab(), "Cancel", 0));
        String accounts = get(BILLING, "/v1/cards/" + card + "/accounts").body().toString();
        assertThat(accounts).containsOnlyOnce("\"reverses\"");
    }

    @Test
    void authorizationForms() {
        register("PAS");
        String tab = billingTab();
        compete(form(HOSPITAL, tab, "", 1), this::fillRequest);
        List.of(
                        form(HOSPITAL, tab, "Update request", 1, "line-1-units", "2"),
                        form(INSURER, tab, "Decide request", 1, "item-1-action", "approve"),
                        form(INSURER, tab, "Change decision", 1, "item-1-action", "pend", "item-1-reason", "0V"),
                        form(HOSPITAL, tab, "Cancel request", 1))
                .forEach(this::compete);
    }

    private void compete(Form form) {
        compete(form, () -> {
            act(form.button());
            enter(form.values().toArray(String[]::new));
        });
    }

    private void compete(Form form, Runnable fill) {
        until(() -> countEntries(form.organization()) == entryCount);
        openAs(form.organization(), form.query());
        fill.run();
        Page late = page;
        openAs(form.organization(), form.query());
        fill.run();
        loseNextResponse();
        submitForm();
        assertThat(page.locator("dialog .alarm")).containsText("It will not be saved twice.");
        save();
        page.close();

        page = late;
        submitForm();
        assertThat(page.locator("dialog :is(.alarm, .change-review .notice, p.right[role=status])")
                        .first())
                .containsText(Pattern.compile("in the meantime|has changed|has a new request|Someone else"));
        page.close();
        entryCount += form.added();
        assertThat(countEntries(form.organization())).as(form.button()).isEqualTo(entryCount);
    }

    private void loseNextResponse() {
        page.route(
                url -> url.matches(".*(/changes|\\$submit|/assignment)"),
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
    }

    /** Counts the claims with their responses and payments, and the steps of the authorizations. */
    private int countEntries(String organization) {
        return Stream.of("accounts", "authorizations")
                .map(list -> get(organization, "/v1/cards/" + card + "/" + list)
                        .json()
                        .getJsonArray(list))
                .flatMap(rows -> objects(rows).stream())
                .mapToInt(row -> row.containsKey("timeline")
                        ? row.getJsonArray("timeline").size()
                        : objects(row.getJsonArray("claims")).stream()
                                .mapToInt(claim ->
                                        1 + claim.getJsonArray("sources").size())
                                .sum())
                .sum();
    }

    @Test
    void assignmentOfAnUnmatchedAmount() throws IOException {
        register("LINE");
        bill("LINE", "");
        storeCheck();
        Page late = openAssignment();
        page.getByLabel("Note").fill("Account 4100");
        openAssignment();
        click("Find patient");
        page.locator("dialog").getByText("MRN-LINE").click();
        page.getByLabel("Claim LINE").check();
        repeatAfterLostResponse("Assign to the claim", "The amount was assigned.");
        Page undoing = page;
        assertThat(countEntries(BILLING)).isEqualTo(2);

        page = late;
        click("Record as posted elsewhere");
        assertThat(page.locator("dialog .alarm")).containsText("has already assigned this line");
        click("Show the whole check");
        repeatAfterLostResponse("Undo assignment", "The assignment was undone.");
        page.locator("dialog").locator(button("Assign")).click();
        page.getByLabel("Note").fill("Account 4100");
        repeatAfterLostResponse("Record as posted elsewhere", "The amount was assigned.");

        page = undoing;
        click("Undo assignment");
        assertThat(page.locator("dialog .alarm")).containsText("assigned in the meantime");
        assertThat(page.locator("dialog table")).containsText("Account 4100");
    }

    private Page openAssignment() {
        open(BILLING, "unmatched");
        rows("MISTYPED").getByText("Assign").click();
        return page;
    }

    private void repeatAfterLostResponse(String button, String confirmation) {
        loseNextResponse();
        click(button);
        assertThat(page.locator("dialog .alarm")).containsText("The service did not confirm the request.");
        click(button);
        assertThat(page.locator("dialog .outcome")).containsText(confirmation);
    }

    private static void storeCheck() {
        HttpRequest.Builder request = ConsortiumFixtures.request(
                        address(INSURER).resolve("/v1/checks/" + UUID.randomUUID()),
                        token(INSURER, LocalTokenScopes.ALL))
                .header("content-type", "application/json")
                .header("prefer", "wait=20")
                .PUT(HttpRequest.BodyPublishers.ofString(CHECK));
        assertThat(until(() -> ConsortiumFixtures.send(request), response -> response.statusCode() != 202)
                        .statusCode())
                .isEqualTo(200);
        until(() -> get(BILLING, "/v1/unmatched-amounts").body().toString().contains("MISTYPED"));
    }
}
