package health.countersign.partners;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.RunningService;
import health.countersign.platform.auth.OutboundTokenProvider;
import health.countersign.platform.auth.PeerServiceCallSettings;
import health.countersign.platform.http.Chromium;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.LongRunning;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.hl7.fhir.r4.model.Patient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests sign-in, roles, sign-out and outbound tokens against a real Keycloak that is configured as documented. */
@LongRunning
@ExtendWith(ProxiedConsortiumExtension.class)
class KeycloakIT {
    private static final String HOSPITAL = "hospital-a";
    private static final String FAMILY = "Lindqvist";

    @TempDir
    static Path directory;

    @AutoClose
    private static KeycloakServer keycloak;

    @AutoClose
    private static Chromium chromium;

    @AutoClose
    private static Vertx vertx;

    private static KeycloakRealm realm;
    private static String service;

    @BeforeAll
    static void start(ProxiedConsortiumFixture organizations) throws IOException {
        keycloak = new KeycloakServer(directory);
        vertx = Vertx.vertx();
        HapiClientFactory.client(organizations.url(HOSPITAL), organizations.token(HOSPITAL))
                .create()
                .resource(new Patient().addName(GrowthChartFixture.name(FAMILY)))
                .execute();
        chromium = Chromium.start();
        keycloak.awaitReady();
        realm = new KeycloakRealm(keycloak);
        JsonNode issuer = documentedIssuer();
        organizations.stop(HOSPITAL);
        organizations.start(HOSPITAL, settings -> {
            settings.withObject("/auth/issuers").setAll((ObjectNode) issuer);
            service = "http://127.0.0.1:" + settings.at("/http/port").asInt();
        });
        realm.addPageClient(service);
    }

    /**
     * Removes Keycloak from the hospital's trusted token issuers and restarts the hospital's service. This cleanup is
     * needed because other test classes use the same service and run without Keycloak.
     */
    @AfterAll
    static void removeIssuer(ProxiedConsortiumFixture organizations) throws IOException {
        organizations.stop(HOSPITAL);
        organizations.start(
                HOSPITAL, settings -> settings.withObject("/auth/issuers").remove("keycloak"));
    }

    private static JsonNode documentedIssuer() throws IOException {
        String manual = Files.readString(Path.of("../../docs/authentication/guide.md"));
        int start = manual.indexOf("keycloak:\n");
        return new YAMLMapper()
                .readTree(manual.substring(start, manual.indexOf("```", start))
                        .replace("https://login.example", keycloak.url())
                        .replace("REALM", KeycloakRealm.NAME));
    }

    @Test
    void userWithoutTheRoleCannotReadPatientsAndCanSignOut() {
        realm.addUser("gardener");
        try (Page page = signIn(chromium.page(Chromium.WIDE), "gardener")) {
            assertThat(page.getByText("Sign out")).isVisible();
            String token = (String) page.evaluate("JSON.parse(sessionStorage['countersign.record.access']).token");

            assertThat(searchStatus(token)).isEqualTo(403);
            page.getByText("Sign out").click();
            assertSessionEnded(page, "gardener");
        }
    }

    @Test
    void signOutEndsTheProviderSession() {
        realm.addUser("surgeon", "cards:read", "cards:write");
        try (Page page = signIn(chromium.page(Chromium.WIDE), "surgeon")) {
            findPatient(page);
            assertThat(sessionsOf("surgeon")).hasSize(1);

            page.getByText("Sign out").click();

            assertSessionEnded(page, "surgeon");
        }
    }

    @Test
    void idleTimeoutEndsTheProviderSessionAfterTokensWereRenewed() {
        realm.addUser("nurse", "cards:read");
        try (Page page = chromium.page(Chromium.WIDE)) {
            page.clock().install();
            assertThat(signIn(page, "nurse").getByRole(AriaRole.SEARCHBOX)).isVisible();
            page.clock().fastForward("10:00");
            page.waitForResponse(
                    response -> response.url().endsWith("/token") && response.ok(), () -> findPatient(page));

            page.clock().fastForward("15:05");

            assertThat(page.locator("main")).containsText("because of inactivity");
            assertSessionEnded(page, "nurse");
        }
    }

    @Test
    void dashboardRenewsTheSignInOfAViewerUntilSheSignsOut(ProxiedConsortiumFixture organizations) throws IOException {
        realm.addUser("operator", "cards:read");
        ObjectNode issuer = (ObjectNode) documentedIssuer();
        issuer.withObject("/keycloak/smart").put("page-client", "countersign-dashboard");
        RunningService dashboard = organizations.startNotification(settings -> settings.withObject("/auth")
                .put("audience", HOSPITAL)
                .withObject("/issuers")
                .setAll(issuer));
        try (Page page = chromium.page(Chromium.WIDE)) {
            realm.addPageClient("countersign-dashboard", organizations.notificationUrl(), "/");
            page.clock().install();
            assertThat(signIn(page, organizations.notificationUrl(), "operator").locator("#state-text"))
                    .hasText("live");

            for (int step = 0; step < 3; step++) {
                page.waitForResponse(
                        response -> response.url().endsWith("/token") && response.ok(),
                        () -> page.clock().fastForward("10:00"));
                assertThat(page.locator("#state-text")).hasText("live");
            }
            assertThat(sessionsOf("operator")).hasSize(1);

            page.locator("#sign-out").click();
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("You are signed out");
            assertThat(sessionsOf("operator")).isEmpty();
            page.locator("#access-sign-in").click();
            assertThat(page.locator("#username")).isEmpty();
        } finally {
            dashboard.stop().await();
        }
    }

    @Test
    void outboundTokenNeedsTheRoleAndTheAudienceScope() {
        realm.addAudienceScope();
        realm.addServiceClient("gateway", "cards:read");
        realm.addServiceClient("printer");

        assertThat(searchStatus(outboundToken("gateway", "{scope} for-{audience}")))
                .isEqualTo(200);
        assertThat(searchStatus(outboundToken("gateway", "{scope}"))).isEqualTo(401);
        assertThat(searchStatus(outboundToken("printer", "{scope} for-{audience}")))
                .isEqualTo(403);
    }

    private static String outboundToken(String client, String scope) {
        String endpoint = keycloak.url() + "/realms/" + KeycloakRealm.NAME + "/protocol/openid-connect/token";
        Map<String, String> oauth = Map.of(
                "token-uri", endpoint, "client-id", client, "client-secret", KeycloakRealm.SECRET, "scope", scope);
        PeerServiceCallSettings settings =
                Settings.of(PeerServiceCallSettings.class, Map.of("oauth", oauth, "timeout", "1m"));
        OrganizationId hospital = new OrganizationId(HOSPITAL);
        return new OutboundTokenProvider(vertx, settings, hospital, InstantSource.system(), "cards:read")
                .tokenFor(hospital)
                .await();
    }

    private static Page signIn(Page page, String user) {
        return signIn(page, service + "/record/", user);
    }

    private static Page signIn(Page page, String address, String user) {
        page.navigate(address);
        page.fill("#username", user);
        page.fill("#password", KeycloakRealm.SECRET);
        page.click("#kc-login");
        return page;
    }

    private static void findPatient(Page page) {
        page.getByRole(AriaRole.SEARCHBOX).fill(FAMILY);
        page.keyboard().press("Enter");
        assertThat(page.locator("main li")).containsText(FAMILY);
    }

    private static void assertSessionEnded(Page page, String user) {
        assertThat(page.locator("main")).containsText("You are signed out");
        assertThat(sessionsOf(user)).isEmpty();
        page.getByText("Sign in").click();
        assertThat(page.locator("#username")).isEmpty();
        assertThat(page.locator("#password")).isVisible();
    }

    private static JsonArray sessionsOf(String user) {
        String users = "/" + KeycloakRealm.NAME + "/users";
        String id = new JsonArray(keycloak.get(users + "?exact=true&username=" + user))
                .getJsonObject(0)
                .getString("id");
        return new JsonArray(keycloak.get(users + "/" + id + "/sessions"));
    }

    private static int searchStatus(String token) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(service + "/fhir/Patient"))
                .header("authorization", "Bearer " + token)
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, BodyHandlers.discarding())
                .join()
                .statusCode();
    }
}
