package health.countersign.app.laptop;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.consortium.LocalTokens;
import health.countersign.domain.OrganizationId;
import health.countersign.member.keys.Agreement;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongCampaign;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An integration engineer looks for what was sent, on the dashboard of a whole consortium. */
@LongCampaign
class WhereIsMyClaimIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final double PATIENCE_MILLIS = 60_000;

    @TempDir
    static Path directory;

    private static Chromium chromium;
    private static Laptop laptop;

    @BeforeAll
    static void start() {
        chromium = Chromium.start();
        laptop = Laptop.start(
                new LaptopSettings(new ConsortiumFiles(directory), LaptopPorts.free(), Agreement.laptop()),
                (part, millis) -> {});
    }

    @AfterAll
    static void stop() {
        if (laptop != null) {
            laptop.close();
        }
        if (chromium != null) {
            chromium.close();
        }
    }

    @Test
    void itsNumberAndTheTimeWhenItWasSentLeadToWhatBecameOfIt() throws Exception {
        String change = submit("R-2026-117");
        Page page = chromium.page(Chromium.WIDE);
        page.navigate(laptop.dashboard(HOSPITAL).toString());
        eventually(page.locator("#caller")).hasText("as Hospital A", patiently());

        find(page, "R-2026-117");
        eventually(page.locator("#detail h2").first()).containsText("Committed", containing());
        eventually(page.locator("#detail .facts")).containsText(change, containing());
        eventually(page.locator("#detail .step[data-kind=told]")).containsText("Hospital A", containing());
        eventually(page.locator("#found-text")).hasText("R-2026-117: 1 change", patiently());

        Page colleague = chromium.page(Chromium.WIDE);
        colleague.navigate(laptop.dashboard(HOSPITAL).toString());
        eventually(colleague.locator("#caller")).hasText("as Hospital A", patiently());
        colleague.navigate(page.url());
        eventually(colleague.locator("#detail .facts")).containsText(change, containing());

        // The stream's time: a service that had to send a change again has a later one.
        find(page, change);
        eventually(page.locator("#found-text")).hasText(change + ": 1 change", patiently());
        eventually(page.locator("#detail details").first()).containsText("signature", containing());
        String sent = page.locator("#detail .step[data-kind=submitted] time").textContent();
        assertThat(sent).matches("\\d\\d:\\d\\d:\\d\\d");
        find(page, sent);
        eventually(page.locator("#found-text")).containsText(sent, containing());
        eventually(page.locator("#change-" + change)).isVisible(visible());
        find(page, "R-2026-118");
        eventually(page.locator("#found-text")).hasText("Nothing found for R-2026-118", patiently());
        assertThat(chromium.complaints()).isEmpty();
    }

    @Test
    void theOwnServiceSaysWhatWaitsForWhomAndWhichCertificateEnds() {
        Page page = chromium.page(Chromium.WIDE);
        page.navigate(laptop.dashboard(HOSPITAL).toString());
        Locator waiting = page.locator("#waiting");
        eventually(waiting).containsText("No change that Hospital A knows of waits", containing());

        // Nobody is away on this machine, and it has no certificates.
        page.route("**/v1/consortium/status", route -> {
            APIResponse real = route.fetch();
            JsonObject status = new JsonObject(real.text()).mergeIn(new JsonObject("""
                    {"waiting":[{"section":"medical","awaiting":["hospital-b"],"changes":7,"since":1777799560000},
                                {"section":"billing","awaiting":[],"changes":1,"since":1777799560000}],
                     "certificates":[{"use":"kafka","subject":"CN=<hospital-a>","ends":1700000000000},
                                     {"use":"http","subject":"CN=records","ends":7700000000000}]}"""));
            route.fulfill(new Route.FulfillOptions().setResponse(real).setBody(status.encode()));
        });
        page.locator("#members").click();

        eventually(waiting).containsText("7 changes for Hospital B", containing());
        eventually(waiting).containsText("1 change for seals", containing());
        eventually(waiting.locator("[data-soon=true]")).containsText("CN=<hospital-a>Kafkaended", containing());
        eventually(waiting.locator("[data-soon=false]")).containsText("CN=recordsHTTPSends", containing());
        page.close();
    }

    private static void find(Page page, String text) {
        page.locator("#find").fill(text);
        page.keyboard().press("Enter");
    }

    /** Opens the card of a patient who has this number. */
    private static String submit(String number) throws Exception {
        JsonObject patient = new JsonObject()
                .put("resourceType", "Patient")
                .put("id", "4711")
                .put("identifier", new JsonArray().add(new JsonObject().put("value", number)));
        JsonObject change = new JsonObject()
                .put("reason", "registered")
                .put("entries", new JsonArray().add(new JsonObject().put("resource", patient)));
        HttpRequest request = HttpRequest.newBuilder(
                        laptop.addresses().services().get(HOSPITAL).resolve("/v1/cards"))
                .header("content-type", "application/json")
                .header(
                        "authorization",
                        "Bearer " + LocalTokens.of(laptop.files()).token(HOSPITAL, "sender", Set.of("cards:write")))
                .POST(BodyPublishers.ofString(change.encode()))
                .build();
        HttpResponse<String> answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
        return new JsonObject(answer.body()).getString("change");
    }

    private static LocatorAssertions eventually(Locator locator) {
        return assertThat(locator);
    }

    private static LocatorAssertions.HasTextOptions patiently() {
        return new LocatorAssertions.HasTextOptions().setTimeout(PATIENCE_MILLIS);
    }

    private static LocatorAssertions.ContainsTextOptions containing() {
        return new LocatorAssertions.ContainsTextOptions().setTimeout(PATIENCE_MILLIS);
    }

    private static LocatorAssertions.IsVisibleOptions visible() {
        return new LocatorAssertions.IsVisibleOptions().setTimeout(PATIENCE_MILLIS);
    }
}
