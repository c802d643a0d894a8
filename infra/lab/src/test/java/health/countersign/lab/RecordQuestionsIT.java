package health.countersign.lab;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.server.page.RecordPageDriver.VERIFIED;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that users, such as hospital or insurer staff, can answer their typical questions with the patient record web
 * page. The tests use the demo data.
 */
@LongRunning
class RecordQuestionsIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId INSURER = new OrganizationId("insurer");
    private static final String PATIENT = "Cremin516";

    @TempDir
    private static Path directory;

    @AutoClose
    private static Chromium chromium;

    @AutoClose
    private static LocalConsortium consortium;

    @AutoClose
    private Page page;

    private RecordPageDriver record;

    @BeforeAll
    static void runTheDemo() throws IOException {
        chromium = Chromium.start();

        Path input = Files.createDirectory(directory.resolve("input"));
        try (InputStream patient = LabMain.class.getResourceAsStream("/patients/patient-6.json.gz")) {
            Files.copy(patient, input.resolve("patient.json.gz"));
        }
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        CommandResult.run(
                        LabMain.commandLine(),
                        "demo",
                        "--input",
                        input.toString(),
                        "--dir",
                        files.directory().toString())
                .ok();
        consortium = ConsortiumFixtures.startLocal(files);
    }

    @Test
    void showsCurrentMedicationsAndWhoRecordedThem() {
        openRecord(HOSPITAL, PATIENT);

        Locator medicines = record.section("Summary", "Current medications");
        for (String each : new String[] {"Loratadine 5 MG", "Epinephrine", "Vitamin B12", "Ibuprofen 400 MG"}) {
            assertThat(medicines.locator("li").filter(having(each)).first()).containsText("Recorded by Hospital A");
        }
        assertThat(medicines.locator("ul").first().locator("> li")).hasCount(4);
    }

    @Test
    void showsNewsSinceLastVisit() {
        openRecord(HOSPITAL, PATIENT);

        assertThat(record.section("Summary", "Recent activity"))
                .containsText(Pattern.compile("Last visit.*May 3, 2025.*New since"));
        Locator more = record.section("Summary", "Recent activity").locator(".more button");
        while (more.isVisible()) {
            more.click();
        }
        assertThat(record.section("Summary", "Recent activity")).containsText("Dental consultation and report");
    }

    @Test
    void showsPaidAmountOfClaim() {
        openRecord(INSURER, PATIENT);

        Locator claim =
                record.section("Billing", "Claims").getByRole(AriaRole.ROW).filter(having("May 3, 2025"));
        assertThat(claim).containsText("$2,673.95");
        assertThat(claim).containsText("$2,070.72");
        assertThat(claim).containsText("Partially paid");
    }

    @Test
    void showsReasonForRefusal() throws Exception {
        openAttackedRecord(INSURER);

        Locator refused =
                record.section("History", "Rejected changes").locator("li").filter(having("Payment $120.00"));
        assertThat(refused.first()).containsText("This payment has already been recorded for the claim.");
    }

    @Test
    void showsAccessLogToPatient() throws IOException {
        openRecord(HOSPITAL, PATIENT);
        String patient = page.url().replaceAll(".*patient=", "");
        page.close();

        page = chromium.page(Chromium.NARROW);
        record = new RecordPageDriver(page);
        page.navigate("%s/record/#token=%s"
                .formatted(consortium.addresses().services().get(HOSPITAL), token(patient)));

        assertThat(page.locator("h1")).containsText(PATIENT);
        assertThat(record.section("Sharing", "Access log")).containsText("treatment");
    }

    @Test
    void verifiesRecordAgainstLedger() throws Exception {
        openAttackedRecord(HOSPITAL);

        Locator details = record.openVerification();
        assertThat(details).containsText("entries are " + VERIFIED);
        page.getByText("Not verified: whether the latest changes are withheld").click();
        page.getByText("Check the ledger for invalid changes").click();
        assertThat(details).containsText("No entries are missing.");
        assertThat(details).containsText("1 invalid change on the ledger was ignored");
    }

    private static String token(String patient) {
        return CommandResult.runIn(consortium.files(), "token", HOSPITAL.value(), "--patient", patient)
                .lines()
                .get(0);
    }

    private void openRecord(OrganizationId organization, String patient) {
        page = chromium.page(Chromium.WIDE);
        record = new RecordPageDriver(page);
        page.navigate(consortium.page(organization).toString());
        record.search(patient);
        page.locator("main li a").last().click();
        assertThat(record.banner()).isVisible();
    }

    /**
     * Opens the card that the demo's simulated attacks targeted. Only two cards have a PaymentNotice: this card and the
     * sample patient's. The method finds the card by that resource.
     */
    private void openAttackedRecord(OrganizationId organization) throws Exception {
        String victim = null;
        try (DemoClientSession demoSession = new DemoClientSession(consortium.files())) {
            RestClient hospital = demoSession.clients().members().of(HOSPITAL);
            for (Object card : body(hospital, "/v1/cards?limit=999").getJsonArray("cards")) {
                String record = body(hospital, "/v1/cards/" + card).encode();
                victim = record.contains("PaymentNotice") && !record.contains(PATIENT) ? (String) card : victim;
            }
        }
        page = chromium.page(Chromium.WIDE);
        record = new RecordPageDriver(page);
        page.navigate(consortium.page(organization).toString());
        assertThat(page.getByRole(AriaRole.SEARCHBOX)).isVisible();
        page.navigate(page.url() + "?card=" + victim);
        assertThat(record.banner()).isVisible();
    }

    private static JsonObject body(RestClient hospital, String path) {
        return new JsonObject(hospital.get(path).await().body());
    }

    private static Locator.FilterOptions having(String text) {
        return new Locator.FilterOptions().setHasText(text);
    }
}
