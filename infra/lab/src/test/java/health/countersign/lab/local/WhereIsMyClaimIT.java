package health.countersign.lab.local;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how an integration engineer traces a submission on the dashboard of a running consortium. */
@LongRunning
class WhereIsMyClaimIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");

    @TempDir
    static Path directory;

    @AutoClose
    private static Chromium chromium;

    @AutoClose
    private static LocalConsortium consortium;

    @BeforeAll
    static void start() {
        chromium = Chromium.start();
        consortium = ConsortiumFixtures.startLocal(new ConsortiumDirectoryLayout(directory));
    }

    @Test
    void findsOutcomeByIdentifierAndBySubmissionTime() throws Exception {
        String change = submit("R-2026-117");
        Page page = chromium.page(Chromium.WIDE);
        page.navigate(consortium.dashboard(HOSPITAL).toString());
        assertThat(page.locator("#caller")).hasText("as Hospital A");

        find(page, "R-2026-117");
        assertThat(page.locator("#detail h2").first()).containsText("Committed");
        assertThat(page.locator("#detail .facts")).containsText(change);
        assertThat(page.locator("#detail .step[data-kind=told]")).containsText("Hospital A");
        assertThat(page.locator("#found-text")).hasText("R-2026-117: 1 change");

        Page colleague = chromium.page(Chromium.WIDE);
        colleague.navigate(consortium.dashboard(HOSPITAL).toString());
        assertThat(colleague.locator("#caller")).hasText("as Hospital A");
        colleague.navigate(page.url());
        assertThat(colleague.locator("#detail .facts")).containsText(change);

        // The test needs the submission time from the event stream, and the page shows that time after a search by
        // change id. The time that the service itself reports can be later, if the service had to resend the change.
        find(page, change);
        assertThat(page.locator("#found-text")).hasText(change + ": 1 change");
        assertThat(page.locator("#detail details").first()).containsText("signature");
        String sent = page.locator("#detail .step[data-kind=submitted] time").textContent();
        assertThat(sent).matches("\\d\\d:\\d\\d:\\d\\d");
        find(page, sent);
        assertThat(page.locator("#found-text")).containsText(sent);
        assertThat(page.locator("#change-" + change)).isVisible();
        find(page, "R-2026-118");
        assertThat(page.locator("#found-text")).hasText("Nothing found for R-2026-118");
        assertThat(chromium.errors()).isEmpty();
    }

    @Test
    void showsPendingChangesAndExpiringCertificates() {
        Page page = chromium.page(Chromium.WIDE);
        page.navigate(consortium.dashboard(HOSPITAL).toString());
        Locator waiting = page.locator("#waiting");
        assertThat(waiting).containsText("Hospital A has no pending changes");

        // Stub the status response so that it lists pending changes and expiring certificates, because the local
        // consortium has neither.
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

        assertThat(waiting).containsText("7 changes waiting for Hospital B");
        assertThat(waiting).containsText("1 change waiting for seals");
        assertThat(waiting.locator("[data-soon=true]")).containsText("CN=<hospital-a>Kafkaexpired");
        assertThat(waiting.locator("[data-soon=false]")).containsText("CN=recordsHTTPSexpires");
        page.close();
    }

    private static void find(Page page, String text) {
        page.locator("#find").fill(text);
        page.keyboard().press("Enter");
    }

    /** Creates a card for a patient with the given identifier and returns the change id. */
    private static String submit(String identifier) throws Exception {
        JsonObject change = json("""
                {reason: 'registered', entries: [{resource: {resourceType: 'Patient', id: '4711',
                 identifier: [{value: ?}]}}]}
                """, identifier);
        String token = LocalKeyTokenIssuer.of(consortium.files()).token(HOSPITAL, "sender", Set.of("cards:write"));
        URI cards = consortium.addresses().services().get(HOSPITAL).resolve("/v1/cards");
        HttpResponse<String> response = ConsortiumFixtures.send(ConsortiumFixtures.request(cards, token)
                .header("content-type", "application/json")
                .POST(BodyPublishers.ofString(change.encode())));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        return new JsonObject(response.body()).getString("change");
    }
}
