package health.countersign.lab.local;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.RandomSecretFile;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.page.RecordPage;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.auth.SmartSettings;
import health.countersign.platform.http.Chromium;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests how local users sign in to the records page. */
@ExtendWith(VertxExtension.class)
class LocalIdentityProviderIT {
    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final URI DASHBOARD = URI.create("http://127.0.0.1:8080");
    private static final String CHALLENGE = "&state=s&code_challenge_method=S256&code_challenge=";
    /** The example PKCE code verifier from RFC 7636, appendix B. */
    private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";

    private static final String VERIFIER_CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

    @TempDir
    private Path directory;

    private final List<String> callers = new CopyOnWriteArrayList<>();
    private ConsortiumSettingsWriter folder;
    private LocalIdentityProvider identityProvider;
    private URI service;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        folder = ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample());
        identityProvider = await(LocalIdentityProvider.start(
                vertx, LocalKeyTokenIssuer.of(files), RandomSecretFile.loadOrCreate(files.signInKey())));
        serve(vertx, Optional.of(identityProvider.address().resolve("/logout")));
    }

    private void serve(Vertx vertx, Optional<URI> endSessionEndpoint) {
        SmartSettings smart = new SmartSettings(
                identityProvider.address().resolve("/token"),
                Optional.of(identityProvider.address().resolve("/authorize")),
                Set.of(),
                Optional.of("records"),
                Optional.of("cards:read"),
                endSessionEndpoint,
                Duration.ofHours(1));
        Router router = Router.router(vertx);
        new RecordPage(CLINIC, Optional.of(new SmartConfiguration("local", Optional.empty(), smart))).mountOpen(router);
        router.get("/v1/consortium").handler(context -> {
            callers.add(context.request().getHeader("authorization"));
            context.json(new JsonObject(folder.consortium().tree()));
        });
        router.get("/v1/consortium/amendments").handler(context -> context.json(json("{amendments: []}")));
        router.get("/fhir/Patient/amy")
                .handler(context -> context.json(
                        json("{resourceType: 'Patient', id: 'amy', name: [{family: 'Baxter', given: ['Amy']}]}")));
        HttpServer server =
                await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
        service = URI.create("http://127.0.0.1:" + server.actualPort());
        identityProvider.registerPages(Map.of(CLINIC, service), DASHBOARD);
    }

    @Test
    void printedLinkSignsInUntilSignOut() {
        try (Chromium chromium = Chromium.start()) {
            Page page = chromium.page(Chromium.WIDE);
            page.navigate(service.toString());
            assertThat(page.locator("body")).containsText("Open the link that 'countersign up' printed");

            page.navigate(identityProvider.link(CLINIC).toString());
            assertThat(page.getByRole(AriaRole.SEARCHBOX)).isVisible();
            assertThat(claims(callers.get(0)).getString("organization")).isEqualTo("clinic");
            assertThat(page.url()).isEqualTo(service + "/record/");

            page.getByText("Sign out").click();
            assertThat(page.locator("main")).containsText("You are signed out");
            page.getByText("Sign in").click();
            assertThat(page.locator("body")).containsText("Open the link that 'countersign up' printed");
            page.navigate(identityProvider.link(CLINIC).toString());
            assertThat(page.getByRole(AriaRole.SEARCHBOX)).isVisible();
        }
    }

    @Test
    void linksSwitchOneTabBetweenStaffAndPatient() {
        try (Chromium chromium = Chromium.start()) {
            Page page = chromium.page(Chromium.WIDE);
            assertThat(signIn(page, identityProvider.link(CLINIC)).getString("name"))
                    .isEqualTo(System.getProperty("user.name"));

            JsonObject patient = signIn(page, identityProvider.patientLink(CLINIC, "amy", "tab=sharing&card=1"));
            assertThat(patient.getMap())
                    .containsEntry("patient", "amy")
                    .containsEntry("name", "Amy Baxter")
                    .containsEntry("scope", "patient/*.read patient/Consent.cu");
            assertThat(page.url()).isEqualTo(service + "/record/?tab=sharing&card=1");

            assertThat(signIn(page, identityProvider.link(CLINIC)).getMap()).doesNotContainKey("patient");
        }
    }

    private static JsonObject signIn(Page page, URI link) {
        return claims(page.waitForRequest("**/v1/consortium", () -> page.navigate(link.toString()))
                .headerValue("authorization"));
    }

    @Test
    void refreshTokenOfAPatientRenewsOnlyThatPatientsAccess() throws Exception {
        String cookies = cookies(get(identityProvider.patientLink(CLINIC, "amy", ""), ""));
        String refreshToken = new JsonObject(token(code(cookies), VERIFIER).body()).getString("refresh_token");
        String request = "grant_type=refresh_token&refresh_token=";

        JsonObject renewed = new JsonObject(post(request + refreshToken).body());

        assertThat(claims(renewed.getString("access_token")).getString("patient"))
                .isEqualTo("amy");
        assertThat(post(request + refreshToken.replace("amy:", "bob:")).statusCode())
                .isEqualTo(400);
        assertThat(post(request + refreshToken.replace("amy:", "")).statusCode())
                .isEqualTo(400);
    }

    @Test
    void refreshTokenOfASiteRenewsOnlyThatSitesAccess() throws Exception {
        String cookies = cookies(get(identityProvider.siteLink(new SiteId(CLINIC, "south")), ""));
        String refreshToken = new JsonObject(token(code(cookies), VERIFIER).body()).getString("refresh_token");
        String request = "grant_type=refresh_token&refresh_token=";

        JsonObject claims = claims(new JsonObject(post(request + refreshToken).body()).getString("access_token"));

        assertThat(claims.getString("hosted_site")).isEqualTo("south");
        assertThat(claims.getString("scope").split(" ")).containsExactlyInAnyOrder("site:read", "site:write");
        assertThat(post(request + refreshToken.replace("/south:", "/east:")).statusCode())
                .isEqualTo(400);
        assertThat(post(request + refreshToken.replace("clinic/south:", "")).statusCode())
                .isEqualTo(400);
    }

    @Test
    void inputInAnyTabExtendsTheSessionAndIdleTimeEndsItInAllTabs() {
        try (Chromium chromium = Chromium.start()) {
            BrowserContext browser =
                    chromium.page(Chromium.WIDE).context().browser().newContext();
            browser.clock().install();
            Page background = openSearch(browser.newPage(), identityProvider.link(CLINIC));
            Page foreground = openSearch(browser.newPage(), service);
            background.evaluate("sessionStorage.setItem('countersign.record.draft', '555-0134')");

            browser.clock().fastForward("40:00");
            foreground.keyboard().type("Okafor");
            browser.clock().fastForward("40:00");
            assertThat(background.getByRole(AriaRole.SEARCHBOX)).isVisible();
            browser.clock().fastForward("21:00");

            for (Page tab : List.of(background, foreground)) {
                assertThat(tab.locator("main")).containsText("You are signed out");
                assertThat(tab.evaluate("sessionStorage.length")).isEqualTo(0);
            }
            foreground.getByText("Sign in").click();
            assertThat(foreground.locator("body")).containsText("Open the link that 'countersign up' printed");
        }
    }

    @Test
    void withoutAnEndSessionEndpointTheNextUserMustAuthenticate(Vertx vertx) {
        serve(vertx, Optional.empty());
        try (Chromium chromium = Chromium.start()) {
            Page page = openSearch(chromium.page(Chromium.WIDE), identityProvider.link(CLINIC));
            page.getByText("Sign out").click();
            assertThat(page.locator("main")).containsText("You are signed out");

            String authorization = page.waitForRequest(
                            request -> request.url().contains("/authorize"),
                            () -> page.getByText("Sign in").click())
                    .url();

            assertThat(authorization).contains("&prompt=login").doesNotContain("openid");
        }
    }

    private static Page openSearch(Page page, URI address) {
        page.navigate(address.toString());
        assertThat(page.getByRole(AriaRole.SEARCHBOX)).isVisible();
        return page;
    }

    @Test
    void codeIsSingleUseAndRequiresItsVerifier() throws Exception {
        assertThat(token(code(), "another").statusCode()).isEqualTo(400);
        String code = code();
        JsonObject response = new JsonObject(token(code, VERIFIER).body());

        assertThat(claims(response.getString("access_token")).getString("organization"))
                .isEqualTo("clinic");
        assertThat(token(code, VERIFIER).statusCode()).isEqualTo(400);
        HttpResponse<String> renewed =
                post("grant_type=refresh_token&refresh_token=" + response.getString("refresh_token"));
        assertThat(new JsonObject(renewed.body()).getString("access_token")).isNotEmpty();
        assertThat(post("grant_type=refresh_token&refresh_token=guessed").statusCode())
                .isEqualTo(400);
    }

    @Test
    void dashboardUsesTheOrganizationOfTheLink() throws Exception {
        HttpResponse<String> entered = get(identityProvider.dashboardLink(CLINIC), "");
        HttpResponse<String> authorized = authorize(DASHBOARD + "/", cookies(entered));

        assertThat(entered.headers().firstValue("location")).contains(DASHBOARD + "/");
        String code = authorized.headers().firstValue("location").orElseThrow().replaceAll(".*code=|&.*", "");
        HttpResponse<String> token = post("grant_type=authorization_code&code=%s&code_verifier=%s&redirect_uri=%s/"
                .formatted(code, VERIFIER, DASHBOARD));
        assertThat(claims(new JsonObject(token.body()).getString("access_token"))
                        .getString("organization"))
                .isEqualTo("clinic");
    }

    @Test
    void noOtherPageAndNoOtherBrowserGetsACode() throws Exception {
        assertThat(authorize("http://127.0.0.1:1/record/", cookie()).statusCode())
                .isEqualTo(400);
        URI logout = identityProvider.address().resolve("/logout?post_logout_redirect_uri=http://127.0.0.1:1/record/");
        assertThat(get(logout, cookie()).statusCode()).isEqualTo(400);
        assertThat(authorize(service + "/record/", "").statusCode()).isEqualTo(403);
        assertThat(get(identityProvider.address().resolve("/enter/clinic?key=guessed"), "")
                        .statusCode())
                .isEqualTo(403);
    }

    private static String cookies(HttpResponse<String> response) {
        return response.headers().allValues("set-cookie").stream()
                .map(cookie -> cookie.replaceFirst(";.*", ""))
                .collect(Collectors.joining("; "));
    }

    private String code() throws Exception {
        return code(cookie());
    }

    private String code(String cookies) throws Exception {
        String address = authorize(service + "/record/", cookies)
                .headers()
                .firstValue("location")
                .orElseThrow();
        assertThat(address).startsWith(service + "/record/?code=").endsWith("&state=s");
        return address.replaceAll(".*code=|&.*", "");
    }

    private String cookie() throws Exception {
        return get(identityProvider.link(CLINIC), "")
                .headers()
                .firstValue("set-cookie")
                .orElseThrow()
                .replaceFirst(";.*", "");
    }

    private HttpResponse<String> authorize(String page, String cookie) throws Exception {
        return get(
                identityProvider.address().resolve("/authorize?redirect_uri=" + page + CHALLENGE + VERIFIER_CHALLENGE),
                cookie);
    }

    private HttpResponse<String> token(String code, String verifier) throws Exception {
        return post("grant_type=authorization_code&code=%s&code_verifier=%s&redirect_uri=%s/record/"
                .formatted(code, verifier, service));
    }

    private HttpResponse<String> post(String form) throws IOException, InterruptedException {
        return ConsortiumFixtures.send(
                HttpRequest.newBuilder(identityProvider.address().resolve("/token"))
                        .header("content-type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form)));
    }

    private static HttpResponse<String> get(URI address, String cookie) throws IOException, InterruptedException {
        return ConsortiumFixtures.send(HttpRequest.newBuilder(address).header("cookie", cookie));
    }

    private static JsonObject claims(String token) {
        return new JsonObject(new String(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]), UTF_8));
    }
}
