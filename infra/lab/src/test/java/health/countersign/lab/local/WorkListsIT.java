package health.countersign.lab.local;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the work lists in a browser, and {@code countersign messages}, with a running consortium and its gateways. */
@LongRunning
class WorkListsIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId OTHER = new OrganizationId("hospital-b");
    private static final OrganizationId BILLING = new OrganizationId("billing-office");
    private static final OrganizationId CLINIC = new OrganizationId("clinic");

    @TempDir
    static Path directory;

    @AutoClose
    private static Chromium chromium;

    @AutoClose
    private static LocalConsortium consortium;

    @AutoClose
    private static LocalGatewayRunner gateways;

    private Page page;

    @BeforeAll
    static void start() {
        chromium = Chromium.start();
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        consortium = ConsortiumFixtures.startLocal(
                files, FoundingTerms.localExample().withLanes(1));
        gateways = new LocalGatewayRunner(files, false, Optional.empty());
        gateways.start(List.of(HOSPITAL.value(), OTHER.value(), BILLING.value()));
    }

    @AfterEach
    void closePage() {
        if (page != null) {
            page.close();
        }
    }

    @Test
    void clerkCorrectsRefusedMessageAndFindsItsRecord() throws Exception {
        refuse("W1", "4711");
        open(HOSPITAL, "messages");
        Locator item = page.locator(".worklists li").filter(new Locator.FilterOptions().setHasText("W1"));
        assertThat(item).containsText("patient-mismatch");
        item.getByText("Find record").click();
        assertThat(item).containsText("Open the record with the identifier 4711");
        checkAccessibility("messages");

        item.locator("button").first().click();
        Locator text = page.getByLabel("Message text");
        String original = text.inputValue();
        text.fill("not a message");
        click("Resend");
        assertThat(page.locator("dialog")).containsText("The message is not valid");
        text.fill(original);
        checkAccessibility("message");
        text.fill(original.replace("Okafor^Ben||19610507", "Weber^Ann||19800203"));
        click("Resend");
        assertThat(page.locator("dialog")).containsText("The message was delivered.");
        click("Close");

        assertThat(page.locator("main .count")).not().isEmpty();
        assertThat(item).hasCount(0);
        assertThat(service(HOSPITAL, "GET", "/v1/cards/" + card("4711") + "/reads", ""))
                .containsPattern("\\{(?=[^{}]*\"clerk\")(?=[^{}]*\"message [0-9a-f]{8})(?=[^{}]*TREAT)");
    }

    @Test
    void clerkAssignsDocumentWithoutIdentifier() throws Exception {
        register("4718");
        call(gateways.api(HOSPITAL).resolve("/v1/documents"), HOSPITAL, "POST", """
                <ClinicalDocument xmlns="urn:hl7-org:v3"><id root="2.999.5" extension="LETTER-1"/>
                <recordTarget><patientRole><patient><birthTime value="19510708"/></patient></patientRole></recordTarget>
                </ClinicalDocument>""");
        eventually(() -> messages("list").is(ExitCode.OK, "patient-unidentified"));
        open(HOSPITAL, "messages");

        click("Assign or correct");
        page.getByLabel("Name, date of birth or identifier").fill("4718");
        click("Find patient");
        page.getByText("Assign to Ann Weber").click();
        assertThat(page.locator("dialog")).containsText("The birth dates differ.");
        checkAccessibility("assignment");
        page.getByText("This is the same person.").click();

        assertThat(page.locator("dialog")).containsText("The message was delivered.");
        assertThat(page.getByText("Find patient")).isHidden();
    }

    @Test
    void clerkReviewsAWarningThatTheChartAlsoShows() throws Exception {
        importNarrative("NARRATIVE");
        assertThat(service(HOSPITAL, "GET", "/v1/cards/" + card("4720"), "")).contains("entry-not-stored");

        open(HOSPITAL, "warnings");
        Locator item = page.locator(".worklists li").filter(new Locator.FilterOptions().setHasText("NARRATIVE"));
        assertThat(item.locator(".attention")).containsText("Not stored");
        checkAccessibility("warnings");
        item.getByText("Mark as reviewed").click();

        assertThat(page.locator("main .count")).not().isEmpty();
        assertThat(item).hasCount(0);
        assertThat(service(HOSPITAL, "GET", "/v1/gateway/messages?state=delivered", ""))
                .contains("\"reviewed\"");
    }

    @Test
    void warningIsReviewedOnce() throws Exception {
        importNarrative("TWICE");
        open(HOSPITAL, "warnings");
        Locator item = page.locator(".worklists li:has-text('TWICE')");
        try (Page late = chromium.page(Chromium.WIDE)) {
            late.navigate(
                    page.url().replaceFirst("#.*", "") + "#token=" + token(HOSPITAL, "late", LocalTokenScopes.ALL));
            Locator lateItem = late.locator(".worklists li:has-text('TWICE')");
            assertThat(lateItem).isVisible();
            loseNextResponse();
            item.getByText("Mark as reviewed").click();
            assertThat(item).containsText("The service did not confirm the request");
            checkAccessibility("warning-unconfirmed");
            for (Locator each : List.of(item, lateItem)) {
                each.getByText("Mark as reviewed").click();
                assertThat(each).containsText("The message has already been reviewed.");
            }
        }
    }

    /** Imports a document whose only section has no entries, which needs attention. */
    private static void importNarrative(String id) throws Exception {
        call(gateways.api(HOSPITAL).resolve("/v1/messages?format=cda"), HOSPITAL, "POST", """
                <ClinicalDocument xmlns="urn:hl7-org:v3">
                <id root="2.999.2" extension="%s"/><code code="34133-9" codeSystem="2.16.840.1.113883.6.1"/>
                <effectiveTime value="20260309083000+0000"/>
                <recordTarget><patientRole><id root="2.999.1" extension="4720"/><patient>
                <name><given>Nora</given><family>Quist</family></name><birthTime value="19700405"/>
                </patient></patientRole></recordTarget>
                <component><structuredBody><component><section>
                <code code="11369-6" codeSystem="2.16.840.1.113883.6.1"/><title>Immunizations</title>
                <text>Tetanus booster in 2024.</text>
                </section></component></structuredBody></component></ClinicalDocument>
                """.formatted(id));
        eventually(() -> messages("list", "--attention").is(ExitCode.OK, id, "attention: "));
    }

    @Test
    void pagesThroughManyMessagesAndDiscardsOne() throws Exception {
        send(
                OTHER,
                IntStream.range(0, 103)
                        .mapToObj(number -> "MSH|^~\\&|LAB|A|||20260309083000||ZZZ^Z01|P" + number + "|P|2.5.1\r")
                        .collect(Collectors.joining()));
        messages("list", "--as", OTHER.value()).is(ExitCode.OK, "P0", "P102", "messages: 103");

        open(OTHER, "messages");
        assertThat(page.locator("main .count")).hasText("Showing 100 of 103 items");
        click("Show more");
        assertThat(page.locator("main .count")).hasText("103 items");
        page.getByText("Discard").last().click();
        click("Discard message");
        assertThat(page.locator("dialog")).containsText("The message was discarded.");
        click("Close");
        assertThat(page.locator("main .count")).hasText("Showing 100 of 102 items");
        messages("list", "--as", OTHER.value()).is(ExitCode.OK, "messages: 102");
        messages("list", "--as", OTHER.value(), "--state", "rejected").is(ExitCode.OK, "erased", "messages: 103");
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void commandCorrectsAndDiscardsMessages() throws Exception {
        String id = refuse("C1", "4712");
        Path file = directory.resolve("message.hl7");

        messages("show", id, "--save", file.toString()).is(ExitCode.OK, "patient-mismatch");
        messages("resend", id).is(ExitCode.NO, "refused");
        Files.writeString(file, Files.readString(file).replace("Okafor^Ben||19610507", "Weber^Ann||19800203"));
        messages("resend", id, file.toString()).is(ExitCode.OK, "delivered");
        messages("show", id, "--original").is(ExitCode.OK, "Okafor");
        messages("discard", id).is(ExitCode.OK, "had already been delivered");
        messages("show", id).is(ExitCode.OK, "erased");
    }

    @Test
    void waitingClaimLeadsToItsPatient() throws Exception {
        register("4715");
        call(gateways.api(BILLING).resolve("/v1/claims"), BILLING, "POST", """
                ISA*00**00**ZZ*LAKESIDE*ZZ*COUNTERSIGN*260310*1745*^*00501*000000001*0*P*:~
                GS*HC*LAKESIDE*COUNTERSIGN*20260310*1745*77*X*005010X222A1~
                ST*837*0001*005010X222A1~BHT*0019*00*B77*20260310*1745*CH~
                HL*1**20*1~NM1*85*2*LAKESIDE FAMILY PRACTICE*****XX*1234567893~
                HL*2*1*22*0~SBR*P*18~NM1*IL*1*WEBER*ANN****MI*W1~DMG*D8*19800203*U~NM1*PR*2*PRAIRIE*****PI*60054~
                CLM*C-1*100***11:B:1*Y*A*Y*Y~REF*EA*4715~HI*ABK:J069~
                LX*1~SV1*HC:99213*100*UN*1***1~DTP*472*D8*20200309~
                SE*16*0001~GE*1*77~IEA*1*000000001~
                """);
        eventually(() -> messages("list", "--as", BILLING.value()).is(ExitCode.OK, "C-1"));

        open(BILLING, "messages");
        click("Find record");
        page.getByText("Open the matching record").click();

        assertThat(page.locator("h1")).containsText("Ann Weber");
    }

    @Test
    void correctedChangeLeavesTheList() throws Exception {
        register("4713");
        bill("4713", "EUR", 71.5, 17.5);
        until(() -> service(BILLING, "GET", "/v1/failed-changes", "").contains("items-do-not-add-up"));

        open(BILLING, "");
        assertThat(page.locator(".worklists li").first()).containsText("Ann Weber");
        checkAccessibility("changes");
        click("Correct and resubmit");
        page.locator("dialog input").last().fill("71.5");
        click("Resubmit");
        assertThat(page.locator("dialog p.right[role=status]")).isVisible();
        click("Close");

        assertThat(page.locator("main .count")).hasText("No rejected or expired changes.");
    }

    @Test
    void showsReceivablesAndDuplicates() throws Exception {
        register("4716");
        register("4717");
        bill("4716", "GBP", 0.1, 0.1);
        bill("4717", "GBP", 1250.2, 1250.2);
        bill("4717", "CHF", 80, 80);
        until(() ->
                objects(new JsonObject(service(BILLING, "GET", "/v1/receivables", "")).getJsonArray("receivables"))
                                .stream()
                                .filter(claim -> claim.getString("currency").matches("GBP|CHF"))
                                .count()
                        == 3);

        open(BILLING, "receivables");
        assertThat(page.locator(".totals")).containsText("£1,250.30");
        assertThat(page.locator(".totals")).containsText("CHF 80.00");
        checkAccessibility("receivables");
        page.getByLabel("Show").selectOption("overpaid");
        assertThat(page.locator("main .count")).hasText("No claims in this list.");

        open(HOSPITAL, "duplicates");
        assertThat(page.locator(".pair").first()).isVisible();
        checkAccessibility("duplicates");
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void anotherPersonReviewsEmergencyAccess() throws Exception {
        register("4714");
        String request = JsonObject.of("reason", "Unconscious after a fall").encode();
        service(HOSPITAL, "POST", "/v1/cards/" + card("4714") + "/emergency", request);
        service(HOSPITAL, "GET", "/v1/cards/" + card("4714"), "");

        open(HOSPITAL, "emergencies", token(HOSPITAL, "sender", LocalTokenScopes.ALL));
        click("Review");
        assertThat(page.locator("dialog")).containsText("another person must review it");

        open(HOSPITAL, "", token(HOSPITAL, "auditor", Set.of("audit:read")));
        assertThat(page.locator(".worklists nav a")).hasText(new String[] {"Emergency access"});
        assertThat(page.locator(".worklists li")).containsText("Unconscious after a fall");
        checkAccessibility("emergencies");
        click("Review");
        assertThat(page.locator("dialog li").first()).containsText("sender");
        checkAccessibility("review");
        page.getByLabel("Review note").fill("Confirmed with the ward");
        page.keyboard().press("Enter");
        assertThat(page.locator("main .count")).hasText("No emergency access to review.");
    }

    @Test
    void explainsWhyAListCannotBeShown() throws Exception {
        open(CLINIC, "messages");
        assertThat(page.locator("main")).containsText("No gateway is connected");
        checkAccessibility("no-gateway");
        open(BILLING, "emergencies");
        assertThat(page.locator("main")).containsText("Your organization does not have access");
        open(HOSPITAL, "emergencies", token(HOSPITAL, "clerk", Set.of("cards:read")));
        assertThat(page.locator("main")).containsText("requires the permission “audit:read”");
        open(HOSPITAL, "nothing");
        assertThat(page.locator("main")).containsText("There is no work list named “nothing”.");
    }

    @Test
    void messageIsResentAssignedOrDiscardedOnce() throws Exception {
        refuse("T1", "4730");
        compete(HOSPITAL, "messages", "Resend", "already been delivered", () -> {
            page.locator("li:has-text('T1 ') button").first().click();
            Locator text = page.getByLabel("Message text");
            text.fill(text.inputValue().replace("Okafor^Ben||19610507", "Weber^Ann||19800203"));
        });
        refuse("T2", "4731");
        compete(
                HOSPITAL,
                "messages",
                "Discard message",
                "discarded|erased",
                () -> page.locator("li:has-text('T2 ')").getByText("Discard").click());
        call(gateways.api(HOSPITAL).resolve("/v1/documents"), HOSPITAL, "POST", """
                <ClinicalDocument xmlns="urn:hl7-org:v3"><id root="2.999.5" extension="LETTER-2"/>
                <recordTarget><patientRole><patient><birthTime value="19800203"/></patient></patientRole></recordTarget>
                </ClinicalDocument>""");
        eventually(() -> messages("list").is(ExitCode.OK, "patient-unidentified"));
        compete(HOSPITAL, "messages", "Assign to Ann Weber", "already been (assigned|delivered)", () -> {
            click("Assign or correct");
            page.getByLabel("Name, date of birth or identifier").fill("4730");
            click("Find patient");
        });
    }

    @Test
    void emergencyIsReviewedAndAChangeIsResubmittedOnce() throws Exception {
        register("4732");
        service(HOSPITAL, "POST", "/v1/cards/" + card("4732") + "/emergency", "{\"reason\": \"Found unresponsive\"}");
        compete(HOSPITAL, "emergencies", "Mark as reviewed", "This access has already been reviewed", () -> {
            click("Review");
            page.getByLabel("Review note").fill("Confirmed");
        });
        bill("4732", "SEK", 71.5, 17.5);
        until(() -> service(BILLING, "GET", "/v1/failed-changes", "").contains("SEK"));
        compete(BILLING, "changes", "Resubmit", "Saved\\.|Someone else", () -> {
            click("Correct and resubmit");
            page.locator("dialog input").last().fill("71.5");
        });
        assertThat(page.locator("dialog")).containsText("Someone else has changed this entry.");
    }

    /** Fills in a form twice. The first user loses the response and tries again, and then the second user submits. */
    private void compete(OrganizationId organization, String list, String button, String outcome, Runnable fill) {
        open(organization, list);
        fill.run();
        Page late = page;
        page = null;
        open(organization, list);
        fill.run();
        loseNextResponse();
        page.locator("dialog button:has-text('" + button + "')").click();
        assertThat(page.locator("dialog")).containsText(Pattern.compile("did not confirm|It is not known whether"));
        for (Page each : List.of(page, late)) {
            each.locator("dialog button:has-text('" + button + "')").click();
            assertThat(each.locator("dialog :is(.alarm, .outcome, [role=status])")
                            .filter(new Locator.FilterOptions().setHasText(Pattern.compile(outcome)))
                            .first())
                    .isVisible();
        }
        closePage();
        page = late;
    }

    private void loseNextResponse() {
        page.route(
                url -> url.matches(".*/(resend|review|changes|assign\\?.*|messages/\\w+)"),
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
    }

    private void checkAccessibility(String view) throws IOException {
        AccessibilityAssertions.assertAccessible(page, view);
    }

    private void open(OrganizationId organization, String list) {
        open(organization, list, token(organization, "clerk", LocalTokenScopes.ALL));
    }

    private void open(OrganizationId organization, String list, String token) {
        closePage();
        page = chromium.page(Chromium.WIDE);
        page.navigate("%s/record/?worklists=%s#token=%s"
                .formatted(consortium.addresses().services().get(organization), list, token));
    }

    private void click(String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .last()
                .click();
    }

    /** Registers a patient, sends a result for another person with her identifier, and returns that message's id. */
    private static String refuse(String control, String identifier) throws Exception {
        register(identifier);
        send(
                HOSPITAL,
                message("ORU^R01", control, identifier, "Okafor^Ben||19610507")
                        + "OBR|1||F1|2823-3^Potassium^LN|||20260309073000\r"
                        + "OBX|1|NM|2823-3^Potassium^LN||4.10|mmol/L|||||F\r");
        return until(() -> messages("list", "--number", control).text(), text -> text.contains("refused"))
                .split(" ", -1)[0];
    }

    private static void register(String identifier) throws Exception {
        send(HOSPITAL, message("ADT^A08", "R" + identifier, identifier, "Weber^Ann||19800203"));
        eventually(() -> messages("list", "--number", "R" + identifier).is(ExitCode.OK, "delivered"));
        until(() -> service(BILLING, "GET", "/v1/cards?identifier=" + identifier, "")
                .contains(card(identifier)));
    }

    /** Submits a claim with one item. It is rejected if the two amounts differ. */
    private static void bill(String identifier, String currency, double net, double total) throws Exception {
        String card = "/v1/cards/" + card(identifier);
        String patient = textAt(new JsonObject(service(BILLING, "GET", card, "")), "/sections/identity/entries/0/id");
        JsonObject change = json("""
                {reason: 'a test', entries: [{resource: {resourceType: 'Claim', id: ?, status: 'active',
                 insurer: {display: 'Insurer'},
                 patient: {reference: ?}, item: [{sequence: 1, net: {currency: ?, value: ?}}],
                 total: {currency: ?, value: ?}}}]}
                """, currency, "Patient/" + patient, currency, net, currency, total);
        service(BILLING, "POST", card + "/changes", change.encode());
    }

    private static String message(String type, String control, String identifier, String person) {
        return "MSH|^~\\&|LAB|A|||20260309083000||%s|%s|P|2.5.1\rPID|1||%s^^^&2.999.1&ISO^MR||%s\r"
                .formatted(type, control, identifier, person);
    }

    private static String card(String identifier) throws Exception {
        return textAt(new JsonObject(service(HOSPITAL, "GET", "/v1/cards?identifier=" + identifier, "")), "/cards/0");
    }

    private static CommandResult messages(String... arguments) {
        return CommandResult.runIn(
                consortium.files(),
                Stream.concat(Stream.of("messages"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static void send(OrganizationId organization, String messages) throws Exception {
        call(gateways.api(organization).resolve("/v1/messages?format=hl7v2"), organization, "POST", messages);
    }

    private static String service(OrganizationId organization, String method, String path, String body)
            throws Exception {
        return call(consortium.addresses().services().get(organization).resolve(path), organization, method, body);
    }

    private static String call(URI address, OrganizationId organization, String method, String body) throws Exception {
        HttpResponse<String> response = ConsortiumFixtures.send(
                ConsortiumFixtures.request(address, token(organization, "sender", LocalTokenScopes.ALL))
                        .header("content-type", body.startsWith("{") ? "application/json" : "text/plain")
                        .method(method, BodyPublishers.ofString(body)));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    private static String token(OrganizationId organization, String subject, Set<String> scopes) {
        return LocalKeyTokenIssuer.of(consortium.files()).token(organization, subject, scopes);
    }
}
