package health.countersign.lab;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.lab.X12Text.remittance;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the billing office's tasks in a browser, with the gateways of the office and of the payer. */
@LongRunning
class BillingOfficePageIT extends X12PayerTestBase {
    private static final String NAME = "NM1*QC*1*EXAMPLE*ANN~";
    private static final String DAY = "2026-03-09T08:00:00-05:00";

    @AutoClose
    private static Chromium chromium;

    private Page page;

    @BeforeAll
    static void startBrowser() {
        chromium = Chromium.start();
    }

    @AfterEach
    void closePage() {
        if (page != null) {
            page.close();
        }
    }

    @Test
    void deniedX12ClaimIsCorrectedDeliveredAndPaid() throws IOException {
        billNewPatient("FIX", "");
        decide("FIX", "100", "0", "SVC*HC:99213*100*0~DTM*472*20260309~CAS*CO*11*100~LQ*HE*M76~");
        openAccount("FIX", "Denied");
        checkAccessibility("denied");
        click("Correct and replace");
        assertThat(line(1)).containsText("The diagnosis does not fit the procedure (CO 11): $100.00");
        assertThat(line(1)).containsText("The diagnosis is missing or wrong (M76)");
        editProfessionalClaim();
        checkAccessibility("correction");
        save("Send corrected claim");

        assertThat(awaitCorrection("FIX"))
                .contains("CLM*FIX*120.3***22:B:7*Y*A*Y*Y~", "REF*F8*ICN-FIX~", "REF*G1*AUTH-9~", "REF*EI*390000001~")
                .contains("NM1*IL*1*EXAMPLE*ANN****MI*W2~", "N3*4 BIRCH LANE~", "N3*12 SHORE ROAD~")
                .contains("HI*ABK:J029*ABF:R051~", "SV1*HC:99214:25*120.1*UN*1***1:2~", "SV1*HC:J1100*0.2*UN*2***2~");
        assertThat(page.locator(".claim-state")).hasText(new String[] {"Replaced by a newer claim", "Submitted"});
        decide("FIX", "120.3", "100", "CAS*PR*3*20.3~");
        eventually(() -> assertThat(outputFiles(".835")).anyMatch(advice -> advice.contains("CLP*FIX*1*120.3*100*")));
        assertThat(page.locator(".debts")).hasText("Patient owes $20.30");
        assertThat(chromium.errors()).isEmpty();
    }

    private void editProfessionalClaim() {
        page.getByLabel("Member ID").fill("W2");
        page.getByLabel("Prior authorization number").fill("AUTH-9");
        page.getByLabel("Principal diagnosis code").fill("j029");
        click("Add diagnosis");
        page.keyboard().type("R05.1");
        Map.of("Procedure code", "99214", "Modifiers", "25", "Charge", "1,200", "Place of service", "22")
                .forEach((label, value) -> line(1).getByLabel(label).fill(value));
        line(1).getByLabel("Diagnosis numbers").fill("1, 2");
        click("Add line");
        Map.of("Procedure code", "j1100", "Units", "2", "Charge", "0.20", "Place of service", "22")
                .forEach((label, value) -> line(2).getByLabel(label).fill(value));
        line(2).getByLabel("Diagnosis numbers").fill("2");
        click("Send corrected claim");
        assertThat(page.locator("input:invalid")).hasValue("1,200");
        line(1).getByLabel("Charge").fill("120.10");
        assertThat(page.locator(".claim-total")).hasText("Total: $120.30 (was $100.00)");
    }

    @Test
    void institutionalClaimLosesALine() throws IOException {
        String sam = patient("hospital-b", "MRN-2001", "1961-01-15", "Baker", "Sam");
        visit("hospital-b", sam, "2026-03-02T07:15:00-06:00/2026-03-05T11:30:00-06:00", "\"language\": \"en\"");
        submitUntilDecided(EXAMPLES.resolve("institutional.837")).ok();
        awaitClaim("I-2001", "CLM");
        String denial = "CLP*I-2001*4*9400*0**12*ICN-I~CAS*CO*197*9400~NM1*QC*1*BAKER*SAM~";
        respondWith(remittance("EFT-I", BigDecimal.ZERO, "1122334455", denial));
        openAccount("2001", "Denied");
        click("Correct and replace");
        assertThat(page.locator("dialog")).containsText("Prior authorization is missing (CO 197)");
        page.getByLabel("Remove: Line 1").click();
        click("Add diagnosis");
        page.keyboard().type("E11.9");
        page.getByLabel("Present on admission").last().selectOption("y");
        line(2).getByLabel("Service date").fill("2026-03-03");
        checkAccessibility("institutional");
        save("Send corrected claim");

        assertThat(awaitCorrection("I-2001"))
                .contains("CLM*I-2001*4000***11:A:7*", "HI*ABF:E119:::::::Y~", "HI*DR:343~", "DTP*472*D8*20260303~")
                .doesNotContain("SV2*0120");
    }

    @Test
    void confidentialFhirClaimIsCorrectedAndLeftOutOfTheStatement() throws IOException {
        billRestrictedVisit();
        decide("SECRET", "100", "0", "CAS*PR*204*100~");
        openAccount("SECRET", "Denied");
        click("Correct and replace");
        assertThat(page.locator("dialog")).containsText("An 837 file that is attached to this claim cannot be read.");
        line(1).getByLabel("Procedure code").fill("99212");
        save("Send corrected claim");

        assertThat(awaitClaim("SECRET", "11:B:7*")).contains("HC:99212", "REF*F8*ICN-SECRET~");
        assertThat(claims(BILLING, "SECRET", 2))
                .allMatch(claim -> claim.getJsonObject("meta").encode().contains("confidential"));
        assertThat(page.locator(".claim-state").last()).hasText("Submitted");
        click("Patient statement");
        assertThat(page.locator("dialog .statement")).containsText("No visits to list.");
        page.getByLabel("Include confidential claims").check();
        assertThat(page.locator("dialog .statement")).containsText("Claim SECRET");
    }

    private static void billRestrictedVisit() {
        patient("hospital-a", "MRN-SECRET", "1975-04-03");
        String patient =
                textAt(get(BILLING, "/fhir/Patient?identifier=MRN-SECRET").json(), "/entry/0/resource/id");
        String visit = create("hospital-a", """
                {"resourceType": "Encounter", "status": "finished", "class": {"code": "AMB"},
                 "meta": {"security": [{"system": "http://terminology.hl7.org/CodeSystem/v3-Confidentiality",
                   "code": "R"}]}, "subject": {"reference": "Patient/%s"}, "period": {"start": "%s"}}
                """.formatted(patient, DAY));
        create(BILLING, """
                {"resourceType": "Claim", "status": "active", "use": "claim", "created": "2026-03-10",
                 "identifier": [{"value": "SECRET"}], "type": {"coding": [{"code": "professional"}]},
                 "priority": {"text": "normal"}, "patient": {"reference": "Patient/%s"},
                 "provider": {"identifier": {"system": "%s", "value": "1234567893"}, "display": "Lakeside"},
                 "insurer": {"display": "Prairie"},
                 "supportingInfo": [{"sequence": 1, "category": {"text": "837"},
                   "valueAttachment": {"contentType": "application/edi-x12", "data": "bm90IFgxMg=="}}],
                 "insurance": [{"sequence": 1, "focal": true, "coverage": {"identifier": {"value": "W1"}}}],
                 "diagnosis": [{"sequence": 1, "diagnosisCodeableConcept":
                   {"coding": [{"system": "http://hl7.org/fhir/sid/icd-10-cm", "code": "F11.20"}]}}],
                 "item": [{"sequence": 1, "servicedDate": "2026-03-09", "encounter": [{"reference": "Encounter/%s"}],
                   "productOrService": {"coding": [{"system": "http://www.ama-assn.org/go/cpt", "code": "99213"}]},
                   "locationCodeableConcept":
                     {"coding": [{"system": "http://terminology.hl7.org/CodeSystem/ex-serviceplace", "code": "11"}]},
                   "net": {"value": 100.00, "currency": "USD"}}], "total": {"value": 100.00, "currency": "USD"}}
                """.formatted(patient, NPI, visit));
    }

    @Test
    void officeRecordsItsActionsAndPrintsAStatement() throws IOException {
        billNewPatient("DESK", "");
        decide("DESK", "100", "40", "CAS*CO*45*10**50*20~CAS*PR*1*30~");
        openAccount("DESK", "Partially paid");
        recordPaymentWhoseResponseIsLost();
        repeatReceipt();
        click("Record appeal");
        page.getByLabel("Grounds for the appeal").fill("<b>Necessary</b>");
        save("Save");
        assertThat(page.locator(".claim-account")).containsText("Under appeal");
        assertThat(page.locator(".reply").last()).containsText("Appeal <b>Necessary</b>");

        click("Patient statement");
        assertThat(page.locator("dialog .statement-total td"))
                .hasText(new String[] {"$100.00", "$40.00", "$10.00", "$20.00", "$12.50", "$17.50"});
        assertThat(page.locator("dialog .statement")).containsText("Amount due from you: $17.50");
        checkAccessibility("statement");
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(page.locator("body").innerText())
                .contains("LAKESIDE FAMILY PRACTICE", "12 SHORE ROAD", "Ann Example", "4 BIRCH LANE")
                .doesNotContain("J06", "99213", "Necessary");
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        click("Close");

        writeOffRefundAndCancel();
        page.getByText("Postings (").click();
        assertThat(page.locator(".postings")).containsText("Reversal: Adjustment");
        checkAccessibility("postings");
        assertOthersOnlyRead("DESK");
    }

    private void recordPaymentWhoseResponseIsLost() throws IOException {
        click("Record payment or refund");
        page.getByLabel("Amount").fill("12,50");
        page.getByLabel("Receipt or check number").fill("R-1");
        checkAccessibility("payment");
        page.keyboard().press("Escape");
        assertThat(page.locator("dialog")).containsText("Your input has not been saved.");
        String today = page.locator("[name=date]").inputValue();
        page.locator("[name=date]").fill("0027-01-10");
        click("Save");
        assertThat(page.locator("[name=date]:invalid")).isFocused();
        page.locator("[name=date]").fill(today);
        page.route(
                "**/changes",
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
        click("Save");
        assertThat(page.locator("dialog")).containsText("It is not known whether the change was saved.");
        save("Save");
        assertThat(page.locator(".debts")).hasText("PRAIRIE owes $20.00 Patient owes $17.50");
    }

    private void repeatReceipt() {
        click("Record payment or refund");
        page.getByLabel("Amount").fill("12.50");
        page.getByLabel("Receipt or check number").fill("R-1");
        click("Save");
        assertThat(page.locator("dialog .alarm")).containsText("already");
        assertThat(page.getByLabel("Amount")).hasValue("12.50");
        click("Close");
    }

    private void writeOffRefundAndCancel() {
        click("Write off");
        page.getByLabel("Amount").fill("20.01");
        page.getByLabel("Reason").fill("Appeal lost");
        click("Save");
        assertThat(page.locator("input:invalid")).hasValue("20.01");
        page.getByLabel("Amount").fill("20");
        save("Save");
        assertThat(page.locator(".debts")).hasText("Patient owes $17.50");
        click("Write off");
        page.getByLabel("Reason").fill("Hardship");
        save("Save");
        assertThat(page.locator(".debts")).hasText("Nothing is owed.");
        click("Cancel: Write-off of the patient balance");
        save("Cancel this entry");
        assertThat(page.locator(".debts")).hasText("Patient owes $17.50");
        click("Record payment or refund");
        page.getByLabel("Type").selectOption("refund");
        page.getByLabel("Amount").fill("2.50");
        save("Save");
        assertThat(page.locator(".debts")).hasText("Patient owes $20.00");
    }

    private void assertOthersOnlyRead(String number) {
        String patient =
                textAt(claims(BILLING, number, 1).get(0), "/patient/reference").replace("Patient/", "");
        String patientToken = CommandResult.runIn(layout(), "token", "hospital-a", "--patient", patient)
                .text()
                .strip();
        List.of(
                        Map.entry(INSURER, token(INSURER, LocalTokenScopes.ALL)),
                        Map.entry("hospital-a", token("hospital-a", Set.of("cards:read"))),
                        Map.entry("hospital-a", patientToken),
                        Map.entry(BILLING, token(BILLING, Set.of("cards:read"))))
                .forEach(user -> {
                    open(user.getKey(), user.getValue(), number, "");
                    assertThat(page.locator(".debts")).hasText("Patient owes $20.00");
                    assertThat(page.locator(".billing .edit")).hasCount(0);
                });
    }

    @Test
    void linkOpensOneOfManyAccounts() throws IOException {
        patient("hospital-a", "MRN-MANY", "1975-04-03");
        String path = "/v1/cards/" + card("MANY");
        String patient = textAt(get(BILLING, path).json(), "/sections/identity/entries/0/id");
        LocalDate firstDay = LocalDate.of(2020, 1, 1);
        for (int first = 0; first < 1500; first += 100) {
            String entries = IntStream.range(first, first + 100)
                    .mapToObj(number -> """
                            {"resource": {"resourceType": "Claim", "id": "c%d", "status": "active", "created": "%s",
                             "identifier": [{"value": "N-%d"}], "patient": {"reference": "Patient/%s"},
                             "total": {"value": %d, "currency": "USD"}}}
                            """.formatted(number, firstDay.plusDays(number), number, patient, number + 1))
                    .collect(Collectors.joining(",", "{\"reason\": \"a test\", \"entries\": [", "]}"));
            Response response = client(BILLING)
                    .post(path + "/changes", Buffer.buffer(entries), Map.of())
                    .await();
            String report = response.json().getString("proposal");
            assertThat(until(() -> get(BILLING, report).json(), json -> json.getBoolean("final"))
                            .getString("state"))
                    .isEqualTo("committed");
        }

        open(BILLING, token(BILLING, LocalTokenScopes.ALL), "MANY", "&claim=c7");
        assertThat(page.locator(".requested")).containsText("N-7");
        assertThat(page.locator(".requested")).isInViewport();
        assertThat(page.locator(".claim-account")).hasCount(10);
        page.getByLabel("Claim number, date").fill("N-1499");
        assertThat(page.locator(".debts:visible")).hasText("Payer owes $1,500.00");
    }

    private static void decide(String number, String charge, String paid, String details) {
        awaitClaim(number, "CLM*" + number + "*" + charge + "*");
        String start = "CLP*%s*%s*%s*%s**12*ICN-%s~".formatted(number, paid.equals("0") ? 4 : 1, charge, paid, number);
        String loop = start + (details.startsWith("SVC") ? NAME + details : details + NAME);
        respondWith(remittance("EFT-" + number + paid, new BigDecimal(paid), PRACTICE_NPI, loop));
    }

    /** Returns the replacement. The gateway must have used its attached 837, and therefore has no notice for it. */
    private static String awaitCorrection(String number) {
        String replacement = awaitClaim(number, ":7*");
        assertThat(fetch("format=json&number=" + number).body().toString()).doesNotContain("claim-incomplete");
        return replacement;
    }

    private static String create(String author, String resource) {
        JsonObject json = new JsonObject(resource).put("id", UUID.randomUUID().toString());
        JsonObject request =
                JsonObject.of("method", "PUT", "url", json.getString("resourceType") + "/" + json.getString("id"));
        JsonObject bundle = JsonObject.of(
                "resourceType",
                "Bundle",
                "type",
                "batch",
                "entry",
                JsonArray.of(JsonObject.of("request", request, "resource", json)));
        assertThat(until(
                        () -> client(author)
                                .post("/fhir", bundle.toBuffer(), Map.of())
                                .await()
                                .body()
                                .toString(),
                        text -> !text.matches("(?s).*\"status\":\"(202|50).*")))
                .containsPattern("\"status\":\"20[01]");
        return json.getString("id");
    }

    private void openAccount(String number, String state) {
        open(BILLING, token(BILLING, LocalTokenScopes.ALL), number, "");
        assertThat(page.locator(".claim-state")).hasText(state);
    }

    private void open(String organization, String token, String number, String query) {
        closePage();
        page = chromium.page(Chromium.WIDE);
        page.navigate("%s/record/?card=%s&tab=billing%s#token=%s"
                .formatted(address(organization), card(number), query, token));
    }

    private void save(String button) {
        button(button).dblclick();
        assertThat(page.locator("dialog .outcome")).containsText("Saved.");
        click("Close");
    }

    private void click(String name) {
        button(name).click();
    }

    private Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name))
                .last();
    }

    private Locator line(int number) {
        return page.getByRole(AriaRole.GROUP, new Page.GetByRoleOptions().setName("Line " + number));
    }

    private void checkAccessibility(String view) throws IOException {
        for (int width : List.of(Chromium.NARROW, Chromium.WIDE)) {
            ColorScheme scheme = width == Chromium.NARROW ? ColorScheme.DARK : ColorScheme.LIGHT;
            page.setViewportSize(width, 1200);
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            assertThat(Chromium.a11yViolations(page)).as(view).isEmpty();
            assertThat(page.evaluate("document.documentElement.scrollWidth"))
                    .as(view)
                    .isEqualTo(width);
        }
    }

    private static String card(String number) {
        return textAt(get(BILLING, "/v1/cards?identifier=MRN-" + number).json(), "/cards/0");
    }

    private static String token(String organization, Set<String> scopes) {
        return LocalKeyTokenIssuer.of(layout()).token(new OrganizationId(organization), "clerk", scopes);
    }

    private static ConsortiumDirectoryLayout layout() {
        return new ConsortiumDirectoryLayout(directory.resolve("data"));
    }
}
