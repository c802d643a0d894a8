package health.countersign.lab.start;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.Eventually;
import health.countersign.processes.LongRunning;
import health.countersign.server.page.RecordPageDriver;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests in a real browser how the sites of {@code up --network} work, and how a patient excludes one. */
@LongRunning
class SitePageIT {

    private static final OrganizationId HOST = new OrganizationId("site-host");
    private static final String SOUTH = "South Orthopedics";
    private static final String EAST = "East Pediatrics";

    @Test
    void sitesWorkApartAndThePatientExcludesOne(@TempDir Path directory) throws IOException {
        try (Chromium chromium = Chromium.start();
                UpFixture up = UpFixture.start(directory, "--network");
                Page start = up.openStartPage(chromium, Chromium.WIDE)) {
            Page south = signIn(start, SOUTH);
            register(south, "Achterberg");
            addAllergy(south);
            assertThat(new RecordPageDriver(south).banner())
                    .containsText("Shared by South Orthopedics, Billing Office, Hospital A, Site Host");

            bill(up, south);
            assertAllTabsLoad(south);

            Page east = signIn(start, EAST);
            register(east, "Quintero");
            assertFindsOnly(east, "Quintero", "Achterberg");
            assertThat(chromium.errors()).isEmpty();

            Page patient = openAsPatient(chromium, up, south);
            exclude(patient);
            south.reload();
            assertThat(new RecordPageDriver(south).banner()).containsText("the patient has excluded " + SOUTH);
            endExclusion(patient);

            CommandResult.runIn(up.files(), "site", "add", "west", "--name", "West Dermatology", "--as", "site-host")
                    .ok();
            Eventually.until(() -> {
                start.reload();
                assertThat(start.locator("#sites")).containsText(SOUTH);
                return start.locator("#sites li").count() == 3;
            });
            signIn(start, "West Dermatology");

            assertThat(requestedScope(chromium, up, "?site")).isEqualTo("openid site:read site:write");
            assertThat(requestedScope(chromium, up, "")).contains("cards:read").doesNotContain("site:");
        }
    }

    private static Page signIn(Page start, String site) {
        Page page = UpFixture.follow(start, site);
        assertThat(page.locator(".brand")).hasText(site);
        return page;
    }

    /** Returns the scopes that the host's page requests in a new browser, which has no session at the provider. */
    private static String requestedScope(Chromium chromium, UpFixture up, String query) throws IOException {
        try (Page page = chromium.page(Chromium.WIDE)) {
            page.navigate(service(up, HOST) + "/record/" + query);
            page.waitForURL("**/authorize?*");
            return URLDecoder.decode(page.url().replaceAll(".*scope=([^&]*).*", "$1"), StandardCharsets.UTF_8);
        }
    }

    private static URI service(UpFixture up, OrganizationId member) throws IOException {
        return ProgramAddresses.read(up.files().addresses()).services().get(member);
    }

    private static void register(Page page, String family) {
        click(page, "Register a patient");
        assertThat(dialog(page))
                .containsText("shared by " + page.locator(".brand").textContent());
        Map.of("family", family, "given", "Ines", "birthDate", "1984-03-09")
                .forEach((name, text) ->
                        dialog(page).locator("[name=%s]".formatted(name)).fill(text));
        dialog(page).locator("[type=submit]").click();
        dialog(page).locator(".next-step a").click();
        assertThat(page.locator("h1")).hasText("Ines " + family);
    }

    private static void addAllergy(Page page) {
        click(page, "Add allergy");
        dialog(page).locator("[name=name]").fill("Latex");
        dialog(page).locator("[type=submit]").click();
        assertThat(dialog(page).locator(".right")).isVisible();
        click(page, "Close");
        assertThat(new RecordPageDriver(page).section("Summary", "Allergies")).containsText(SOUTH);
    }

    /** Sends a claim as the site's billing system would, and finds it on the billing tab and in the work lists. */
    private static void bill(UpFixture up, Page page) throws IOException {
        String token = CommandResult.runIn(up.files(), "token", HOST.value(), "--site", "south")
                .ok()
                .text()
                .strip();
        String patient = findPatient(page, service(up, HOST), token);
        String visit = UUID.randomUUID().toString();
        for (byte[] resource : List.of(
                FhirSamples.encounter(visit, patient),
                FhirSamples.claim(UUID.randomUUID().toString(), patient, visit))) {
            JsonObject json = new JsonObject(Buffer.buffer(resource));
            String url =
                    "%s/fhir/%s/%s".formatted(service(up, HOST), json.getString("resourceType"), json.getString("id"));
            // The plan first has to join, and the service asks the sender to repeat the claim until it has.
            RequestOptions request = bearer(token)
                    .setHeader("content-type", "application/fhir+json")
                    .setData(resource);
            APIResponse response = Eventually.until(
                    () -> page.request().put(url, request), each -> each.status() != 503 && each.status() != 504);
            assertThat(response.ok()).as(response.text()).isTrue();
        }
        String record = page.url();
        page.reload();
        assertThat(new RecordPageDriver(page).tab("Billing").locator(".accounts"))
                .containsText("120.00");
        follow(page, "Work lists");
        assertThat(page.locator("main")).containsText("120.00");
        for (String list : page.locator(".tabs a").allTextContents()) {
            page.locator(".tabs a")
                    .getByText(list, new Locator.GetByTextOptions().setExact(true))
                    .click();
            assertThat(page.locator("h1")).hasText(list);
            assertThat(page.locator("main .loading")).hasCount(0);
            assertThat(page.locator("main .alarm")).hasCount(0);
        }
        page.navigate(record);
    }

    private static void assertAllTabsLoad(Page page) {
        RecordPageDriver record = new RecordPageDriver(page);
        record.awaitLoaded();
        for (String title : record.tabs().allTextContents()) {
            record.tab(title);
            record.awaitLoaded();
            assertThat(page.locator("main .tab-content .alarm")).hasCount(0);
        }
    }

    private static String findPatient(Page page, URI service, String token) {
        String found = page.request()
                .get(service + "/fhir/Patient?family=Achterberg", bearer(token))
                .text();
        return new JsonObject(found)
                .getJsonArray("entry")
                .getJsonObject(0)
                .getJsonObject("resource")
                .getString("id");
    }

    private static RequestOptions bearer(String token) {
        return RequestOptions.create().setHeader("authorization", "Bearer " + token);
    }

    private static void follow(Page page, String link) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link)).click();
    }

    private static void assertFindsOnly(Page page, String own, String foreign) {
        follow(page, "Find a patient");
        new RecordPageDriver(page).search("Ines");
        assertThat(page.locator("main")).containsText(own);
        new RecordPageDriver(page).search(foreign);
        assertThat(page.locator("main")).containsText("No patients found.");
    }

    /** Opens the record that another page shows, at the service of the host's partner. */
    private static Page openAsPatient(Chromium chromium, UpFixture up, Page staff) throws IOException {
        String card = staff.url().replaceAll(".*card=([0-9a-f-]+).*", "$1");
        OrganizationId partner = new OrganizationId("hospital-a");
        URI service = service(up, partner);
        LocalKeyTokenIssuer tokens = LocalKeyTokenIssuer.of(up.files());
        String id = findPatient(staff, service, tokens.token(partner, "test", Set.of("cards:read")));
        Page page = chromium.page(Chromium.NARROW);
        page.navigate(
                "%s/record/?card=%s&tab=sharing#token=%s".formatted(service, card, tokens.patientToken(partner, id)));
        return page;
    }

    private static void exclude(Page page) throws IOException {
        click(page, "Exclude an organization");
        assertThat(dialog(page).locator("optgroup"))
                .hasText(new String[] {SOUTH + " (Site Host)", EAST + " (Site Host)"});
        dialog(page).getByLabel("Organization").selectOption("site-host/south");
        assertThat(dialog(page)).containsText(SOUTH + " uses the service of Site Host");
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        confirm(page, "Yes, exclude it");
        assertThat(page.locator("main")).containsText("Exclusion of " + SOUTH);
        assertThat(new RecordPageDriver(page).banner())
                .containsText("Shared by Billing Office, Hospital A, Insurer, Site Host");
    }

    private static void endExclusion(Page page) {
        click(page, "End this exclusion");
        assertThat(dialog(page)).containsText("End the exclusion of " + SOUTH);
        confirm(page, "Yes, end it");
        assertThat(new RecordPageDriver(page).banner()).containsText("Shared by " + SOUTH);
    }

    private static void confirm(Page page, String button) {
        click(page, button);
        assertThat(dialog(page)).containsText(RecordPageDriver.COUNTERSIGNED);
        click(page, "Close");
    }

    private static void click(Page page, String button) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button))
                .first()
                .click();
    }

    private static Locator dialog(Page page) {
        return page.getByRole(AriaRole.DIALOG);
    }
}
