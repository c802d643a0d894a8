package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import health.countersign.chart.merge.Stamp;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests in a real browser how clinicians write to a record, read its documents and see the changes of others. */
@LongRunning
class ClinicalEditingPageIT extends MemberApiTestBase {
    private static final String HOST = "hospital-a";
    private static final String HOSPITAL_B = "hospital-b";
    private static final String CLINIC = "clinic";
    private static final String VERIFIED = "Signatures verified against the ledger. Signed by ";

    /** A PDF with two pages and a script. Its comment makes it large enough to be stored as a separate file. */
    private static final byte[] PDF = ("""
            %PDF-1.4
            1 0 obj <</Type/Catalog/Pages 2 0 R/OpenAction<</S/JavaScript/JS(app.alert(1))>>>> endobj
            2 0 obj <</Type/Pages/Kids[3 0 R 4 0 R]/Count 2/MediaBox[0 0 400 200]
              /Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
            3 0 obj <</Type/Page/Parent 2 0 R/Contents 5 0 R>> endobj
            4 0 obj <</Type/Page/Parent 2 0 R/Contents 6 0 R>> endobj
            5 0 obj <</Length 42>> stream
            BT /F 24 Tf 20 99 Td (No fracture.) Tj ET
            endstream endobj
            6 0 obj <</Length 42>> stream
            BT /F 24 Tf 20 99 Td (Rest a week.) Tj ET
            endstream endobj
            trailer <</Root 1 0 R>>
            """ + "%" + "x".repeat(300_000) + "\n%%EOF\n").getBytes(UTF_8);

    /** A black page as a fax machine encodes it, and a page whose font needs a Japanese character map. */
    private static final byte[] FAX_PDF = """
            %PDF-1.4
            1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
            2 0 obj <</Type/Pages/Kids[3 0 R 4 0 R]/Count 2/MediaBox[0 0 400 200]/Resources<</XObject<</I 7 0 R>>
              /Font<</F<</Type/Font/Subtype/Type0/BaseFont/HeiseiMin-W3/Encoding/UniJIS-UCS2-H/DescendantFonts[
              <</Type/Font/Subtype/CIDFontType0/BaseFont/HeiseiMin-W3/FontDescriptor<</FontName/HeiseiMin-W3/Flags 6>>
              /CIDSystemInfo<</Registry(Adobe)/Ordering(Japan1)/Supplement 2>>>>]>>>>>>>> endobj
            3 0 obj <</Type/Page/Parent 2 0 R/Contents 5 0 R>> endobj
            4 0 obj <</Type/Page/Parent 2 0 R/Contents 6 0 R>> endobj
            5 0 obj <</Length 25>> stream
            400 0 0 200 0 0 cm /I Do
            endstream endobj
            6 0 obj <</Length 34>> stream
            BT /F 24 Tf 20 99 Td <9AA8> Tj ET
            endstream endobj
            7 0 obj <</Subtype/Image/Width 8/Height 8/BitsPerComponent 1/ColorSpace/DeviceGray/Length 10
              /Filter[/ASCIIHexDecode/CCITTFaxDecode]/DecodeParms[null<</K -1/Columns 8/Rows 8/BlackIs1 true>>]>> stream
            FF001001>
            endstream endobj
            trailer <</Root 1 0 R>>
            %%EOF
            """.getBytes(UTF_8);

    private static final String HAS_INK = """
        (canvas) => canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data
            .some((value, index) => index % 4 === 0 && value < 50)""";

    @AutoClose
    private Chromium chromium;

    private Page page;
    private String card;

    @BeforeAll
    void openBrowser() throws Exception {
        // The reviewers fetch files from the host, so they must know its address.
        restart(CLINIC);
        restart(HOSPITAL_B);
        chromium = Chromium.start();
    }

    @BeforeEach
    void register() {
        card = open(patient);
        page = chromium.page(Chromium.NARROW);
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    @Test
    void formsWriteValidFhir() throws Exception {
        openTab("summary");
        add("Add allergy", Map.of("name", "Latex", "reaction", "Hives"), Map.of("severity", "severe"));
        add("Add problem", Map.of("name", "Gout", "onset", "2024-05-01"), Map.of("verification", "confirmed"));
        openTab("medications");
        add(
                "Add medication",
                Map.of("name", "Bisoprolol", "dose", "2,50", "end", "2045-01-31"),
                Map.of("unit", "mg", "frequency", "daily", "route", "oral"));
        add(
                "Add medication",
                Map.of("name", "Ibuprofen", "dose", "1"),
                Map.of("unit", "tablet", "frequency", "q8h", "source", "reported"));
        openTab("results");
        add(
                "Add vital signs",
                Map.of("systolic", "128", "diastolic", "82", "saturation", "97", "temperature", "37.0"),
                Map.of("temperatureUnit", "Cel"));
        openTab("documents");
        add("Add note", Map.of("text", "Levothyroxine 50 µg."), Map.of());

        assertThat(page.locator(".preview")).hasText("Levothyroxine 50 µg.");
        assertThat(cardText()).contains("\"value\":2.50,", "\"value\":37.0,");
        assertThat(section(HOST, card, "medical")).hasSize(8).allSatisfy(entry -> {
            JsonObject resource = ((JsonObject) entry).getJsonObject("resource");
            String path = "/fhir/%s/$validate".formatted(resource.getString("resourceType"));
            assertThat(expect(200, post(HOST, path, resource)).bodyAsString()).doesNotContain("\"error\"");
            assertThat(((JsonObject) entry).getJsonArray("remarks")).isEmpty();
        });
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void stoppingAnotherOrganizationsOrderChangesOnlyItsStatusAndItsEnd() throws Exception {
        JsonObject change = JsonObject.of("reason", "a test", "entries", List.of(JsonObject.of("resource", order())));
        committed(CLINIC, post(CLINIC, changes(card), change).bodyAsJsonObject());
        String before = until(this::cardText, text -> text.contains("\"receipt\"") && text.contains("Warfarin"));
        assertThat(before).contains("\"value\":1.10");
        JsonObject origin = JsonObject.of("system", "https://countersign.health/entry-origin", "code", "record-page");
        openTab("medications");

        openStopForm();
        submit();

        JsonObject stored = section(HOST, card, "medical").getJsonObject(0).getJsonObject("resource");
        JsonObject stamp =
                stored.getJsonObject("meta").getJsonArray("extension").getJsonObject(0);
        JsonObject meta = JsonObject.of("extension", List.of(stamp), "tag", List.of(origin));
        JsonObject end = stored.getJsonArray("extension").getJsonObject(0);
        JsonObject expected =
                order().put("status", "stopped").put("extension", List.of(end)).put("meta", meta);
        assertThat(end.getString("url")).endsWith("effectiveDosePeriod");
        assertThat(stamp.getString("url")).isEqualTo(Stamp.URL);
        assertThat(cardText()).contains("\"resource\":" + expected.encode());
    }

    @Test
    void resolvesProblem() throws Exception {
        commit(CLINIC, card, entryOf("{resourceType: 'Condition', code: {text: 'Otitis'}}"));
        openTab("summary");

        click("Resolve: Otitis");
        submit();

        assertThat(cardText()).contains("\"code\":\"resolved\"");
        assertThat(button("Resolve: Otitis")).hasCount(0);
    }

    @Test
    void staleChangeKeepsItsInput() throws Exception {
        String version = commit(HOST, card, order());
        openTab("medications");
        openStopForm();
        field("reason").fill("Bleeding");
        committed(HOST, correct(HOST, card, order().put("status", "on-hold"), version));

        click("Stop medication");

        assertThat(dialog()).containsText("Someone else has changed this entry.");
        assertThat(field("reason")).hasValue("Bleeding");
        assertThat(field("reason")).isEditable();
    }

    @Test
    void lostResponseDoesNotDuplicateTheEntry() throws Exception {
        openTab("documents");
        click("Add note");
        field("text").fill("Seen today.");
        page.route(
                "**/changes",
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
        click("Save");
        assertThat(dialog()).containsText("It is not known whether the change was saved.");
        assertThat(field("text")).isDisabled();
        until(() -> section(HOST, card, "medical").size() == 1);

        submit();

        assertThat(section(HOST, card, "medical")).hasSize(1);
    }

    @Test
    void showsEachSignatureAsItArrives() throws Exception {
        openTab("documents");
        consortium.stop(CLINIC);
        consortium.stop(HOSPITAL_B);
        try {
            click("Add note");
            field("text").fill("Seen today.");
            click("Save");
            assertThat(dialog()).containsText("Hospital A signed");
            assertThat(dialog()).containsText("Clinic has not responded yet");
            assertThat(button("Save")).isDisabled();
        } finally {
            consortium.start(CLINIC);
            consortium.start(HOSPITAL_B);
        }

        assertThat(dialog().locator(".right")).isVisible();
        assertThat(dialog()).containsText("Insurer countersigned without access to the content");
        assertThat(dialog().locator("[data-state=approved]").first()).containsText("countersigned");
    }

    @Test
    void openChartShowsAnotherOrganizationsEntry() {
        openTab("medications");
        assertThat(page.locator("h1")).containsText("Canary");

        commit(CLINIC, card, order());

        assertThat(button("Change: Warfarin")).isVisible();
        assertThat(page.locator(".live-notice")).isEmpty();
    }

    @Test
    void readersCannotWrite() {
        commit(HOST, card, order());
        for (String token : List.of(
                consortium.patientToken(HOST, patient),
                consortium.tokenWithScopes(HOST, "cards:read"),
                consortium.tokenWithScopes(HOST, "user/Patient.rs", "user/MedicationRequest.cruds"))) {
            openTab("medications", token);

            assertThat(page.locator("main")).containsText("Warfarin");
            assertThat(page.locator("button.edit")).hasCount(0);
        }
    }

    @Test
    void uploadedPdfIsDrawnAndVerified() throws Exception {
        openTab("documents");
        click("Upload file");
        field("file").setInputFiles(new FilePayload("wrist.pdf", "application/pdf", PDF));
        field("title").fill("Wrist X-ray");
        submit();
        assertThat(cardText()).contains("\"_data\"");

        page.locator(".document-row > button").click();

        assertThat(dialog().locator("h2")).hasText("Wrist X-ray");
        assertThat(dialog()).containsText(VERIFIED + "Hospital A, countersigned by");
        assertThat(dialog().locator("pre")).hasText("No fracture.");
        assertThat(dialog().locator("canvas").evaluate(HAS_INK)).isEqualTo(true);
        click("Next");
        assertThat(dialog().locator("pre")).hasText("Rest a week.");
        assertThat(page.waitForDownload(() -> click("Download: wrist.pdf")).path())
                .hasBinaryContent(PDF);
        checkPage();
        assertThat(chromium.errors()).isEmpty();

        click("Close");
        page.route("**/fhir/Binary/*", route -> route.fulfill(new Route.FulfillOptions().setBody("%PDF-forged")));
        page.locator(".document-row > button").click();

        assertThat(dialog()).containsText("The file differs from the file that its author signed");
        assertThat(dialog()).containsText("That does not cover content that is not shown here.");
    }

    @Test
    void faxIsDrawnAndAMissingCharacterMapIsReported() {
        commit(HOST, card, document(attachment("application/pdf", FAX_PDF)));
        openTab("documents");

        page.locator(".document-row > button").click();

        assertThat(dialog().locator("canvas").evaluate(HAS_INK)).isEqualTo(true);
        assertThat(dialog()).not().containsText("Parts of this page cannot be shown.");
        click("Next");
        assertThat(dialog()).containsText("Parts of this page cannot be shown.");
    }

    @Test
    void alteredInlineDocumentIsNotVerified() {
        commit(HOST, card, document(attachment("text/plain", "Take 2.5 mg.".getBytes(UTF_8))));
        page.route("**/v1/cards/" + card + "/chart?*", route -> {
            String forged = route.fetch().text().replace(base64("Take 2.5 mg."), base64("Take 25 mg."));
            route.fulfill(new Route.FulfillOptions().setBody(forged));
        });
        openTab("documents");

        page.locator(".document-row > button").click();

        assertThat(dialog()).containsText("This document does not match the ledger.");
    }

    @Test
    void documentsRunNothingAndLoadNothing() throws Exception {
        String probe = "http://127.0.0.1:%d/probe".formatted(consortium.port(HOST));
        String html = """
                <meta charset="iso-8859-1"><meta http-equiv="refresh" content="0;url=PROBE"><p>50 µg</p>
                <script>window.ran = true</script><img src="PROBE" onerror="window.ran = true" alt="scan">
                <iframe src="PROBE"></iframe><a href="javascript:window.ran = true">link</a>""";
        String svg = """
                <svg xmlns="http://www.w3.org/2000/svg" width="90" height="40" onload="top.ran = true">
                <rect width="40" height="40"/><image href="PROBE" width="9" height="9"/></svg>""";
        String cda = """
                <ClinicalDocument xmlns="urn:hl7-org:v3"><section><title>Plan</title><text><list><item>Rest</item>
                </list><content revised="delete">Surgery</content></text></section></ClinicalDocument>""";
        commit(
                HOST,
                card,
                document(
                        attachment("text/html", html.replace("PROBE", probe).getBytes(ISO_8859_1)),
                        attachment("image/svg+xml", svg.replace("PROBE", probe).getBytes(UTF_8)),
                        attachment("image/png", html.getBytes(UTF_8)),
                        attachment("application/xml", cda.getBytes(UTF_8)),
                        JsonObject.of("contentType", "application/pdf", "url", probe)));
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        openTab("documents");

        page.locator(".document-row > button").click();

        assertThat(dialog()).containsText("The entry matches the ledger.");
        assertThat(dialog().locator(".markup").first())
                .hasText("50 µg [Embedded content not shown: scan] " + "[Embedded content not shown]link");
        assertThat(dialog().locator("canvas").evaluate(HAS_INK)).isEqualTo(true);
        assertThat(dialog()).containsText("This file cannot be shown here.");
        assertThat(dialog().locator(".struck")).hasText("Surgery");
        assertThat(dialog().locator("a, iframe, script, svg, img")).hasCount(0);
        assertThat(page.evaluate("window.ran")).isNull();
        assertThat(requests).doesNotContain(probe);
        checkPage();
    }

    @Test
    void settlesAConflictAndSeparatesAWrongMerge() throws IOException {
        write(HOST, order());
        write(CLINIC, order().put("id", "stopped").put("status", "stopped"));
        write(CLINIC, order().put("id", "other"));
        openTab("medications");
        Locator lines = page.locator("section > ul > li");
        assertThat(lines).hasCount(1);
        assertThat(lines).containsText("conflict: entries disagree");
        checkPage();

        click("Settle conflict: Warfarin");
        dialog().getByLabel("stopped").check();
        field("stopOrders").uncheck();
        field("reason").fill("Bleeding");
        submit();
        assertThat(page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Past medications")))
                .containsText(Pattern.compile("conflict settled by a clinician.*Bleeding"));
        until(() -> summaryAt(HOSPITAL_B), text -> text.contains("Composition") && !text.contains("Warfarin"));

        page.getByText("All 3 entries").click();
        button("List separately: Warfarin").last().click();
        submit();
        assertThat(lines).hasCount(2);
        assertThat(lines.first()).containsText("separated by a clinician");
        assertThat(cardText()).doesNotContain("reference-unresolved", "reference-form-unknown");
    }

    private void openStopForm() {
        click("Change: Warfarin");
        page.getByRole(AriaRole.MENUITEM).getByText("Stop").click();
    }

    private void write(String author, JsonObject resource) {
        until(() -> get(author, "/v1/cards/" + card).statusCode() == 200);
        committed(HOST, submit(author, changes(card), resource));
    }

    private String summaryAt(String organization) {
        return get(organization, "/fhir/Patient/" + patient + "/$summary").bodyAsString();
    }

    private JsonObject entryOf(String template) {
        return json(template).put("id", "entry").put("subject", reference("Patient/" + patient));
    }

    private JsonObject order() {
        JsonObject dose = JsonObject.of("value", new BigDecimal("1.10"), "unit", "mg");
        return entryOf("""
                {resourceType: 'MedicationRequest', status: 'active', intent: 'order',
                 medicationCodeableConcept: {text: 'Warfarin'}}""")
                .put("dosageInstruction", List.of(Map.of("doseAndRate", List.of(Map.of("doseQuantity", dose)))));
    }

    private JsonObject document(JsonObject... attachments) {
        List<JsonObject> content = List.of(attachments).stream()
                .map(attachment -> JsonObject.of("attachment", attachment))
                .toList();
        return entryOf("{resourceType: 'DocumentReference', status: 'current'}").put("content", content);
    }

    private static JsonObject attachment(String type, byte[] bytes) {
        return JsonObject.of("contentType", type, "data", Base64.getEncoder().encodeToString(bytes));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private String cardText() {
        return get(HOST, "/v1/cards/" + card).bodyAsString();
    }

    private void openTab(String tab) {
        openTab(tab, consortium.token(HOST));
    }

    private void openTab(String tab, String token) {
        // A navigation that changes only the fragment would return before the page has reloaded.
        page.navigate("about:blank");
        page.navigate("http://127.0.0.1:%d/record/?card=%s&tab=%s#token=%s"
                .formatted(consortium.port(HOST), card, tab, token));
    }

    private void add(String button, Map<String, String> texts, Map<String, String> choices) throws IOException {
        click(button);
        texts.forEach((name, text) -> field(name).fill(text));
        choices.forEach((name, value) -> field(name).selectOption(value));
        submit();
    }

    /** Submits the open form, waits until the change is committed, and closes the form. */
    private void submit() throws IOException {
        dialog().locator("[type=submit]").click();
        assertThat(dialog().locator(".right")).isVisible();
        assertThat(dialog()).containsText("countersigned");
        checkPage();
        click("Close");
    }

    private void checkPage() throws IOException {
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(Chromium.NARROW);
    }

    private void click(String name) {
        button(name).first().click();
    }

    private Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private Locator field(String name) {
        return dialog().locator("[name=%s]".formatted(name));
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }
}
