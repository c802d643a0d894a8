package health.countersign.page;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.auth.SmartSettings;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.http.WebFile;
import health.countersign.platform.http.WebPage;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("campaign")
class RecordPageTest {
    private static final Pattern NEEDED = Pattern.compile("(?:from |import\\(|href=|src=)['\"]([\\w./-]+\\.\\w+)['\"]");
    private static final Pattern STATIC_IMPORT = Pattern.compile("(?m)^import [^']+'([^']+)';");
    private static final OrganizationId CLINIC = new OrganizationId("clinic");

    @TempDir
    private Path directory;

    private WebClient client;

    @Test
    void servesEveryReferencedFile(Vertx vertx) throws Exception {
        serve(vertx, Optional.empty());

        assertThat(files().keySet()).contains("app.css", "app.js", "verify.js", "words.js", "uplot.js");
        assertThat(get("/record/app.css").bodyAsString())
                .contains(
                        get("/record/colors.css").bodyAsString(),
                        get("/record/style.css").bodyAsString());
        assertThat(await(client.get("/record/nothing.js").send()).statusCode()).isEqualTo(404);
    }

    /** The browser would request each library, one after another, before it could show the record. */
    @Test
    void opensARecordWithoutLoadingLibraries() {
        Map<String, WebFile> bundled = WebPage.read("/record/").files();
        Set<String> needed = new HashSet<>();
        Deque<String> rest = new ArrayDeque<>(List.of("app.js", "record-frame.js"));
        while (!rest.isEmpty()) {
            String name = rest.remove();
            assertThat(bundled.keySet()).contains(name);
            STATIC_IMPORT
                    .matcher(bundled.get(name).bytes().toString())
                    .results()
                    .map(match -> URI.create(name).resolve(match.group(1)).toString())
                    .filter(needed::add)
                    .forEach(rest::add);
        }
        assertThat(needed).contains("chart/summary.js");
    }

    @Test
    void sendsFileAgainOnlyIfBrowserHasAnotherVersion(Vertx vertx) throws Exception {
        serve(vertx, Optional.empty());
        String etag = get("/record/app.js").getHeader("etag");

        HttpResponse<Buffer> unchanged = await(client.get("/record/app.js")
                .putHeader("if-none-match", "W/" + etag)
                .send());
        HttpResponse<Buffer> other = await(
                client.get("/record/app.css").putHeader("if-none-match", etag).send());

        assertThat(unchanged.statusCode()).isEqualTo(304);
        assertThat(unchanged.getHeader("content-security-policy")).contains("script-src 'self';");
        assertThat(other.statusCode()).isEqualTo(200);
    }

    @Test
    void rootUrlRedirectsToPage(Vertx vertx) throws Exception {
        serve(vertx, Optional.empty());

        assertThat(get("/").bodyAsString()).contains("app.js");
        assertThat(get("/record").bodyAsString()).contains("app.js");
    }

    @Test
    void contentSecurityPolicyAllowsOnlyIdentityProvider(Vertx vertx) throws Exception {
        SmartSettings smart = new SmartSettings(
                URI.create("https://login.example:8443/token"),
                Optional.of(URI.create("https://login.example:8443/authorize")),
                Set.of(),
                Optional.of("records"),
                Optional.of("cards:read"),
                Optional.of(URI.create("https://login.example:8443/logout")),
                Duration.ofMinutes(5));
        serve(vertx, Optional.of(new SmartConfiguration("https://login.example", Optional.empty(), smart)));

        assertThat(get("/record/").getHeader("content-security-policy"))
                .contains("connect-src 'self' https://login.example:8443;");
        assertThat(get("/record/settings.json").bodyAsJsonObject()).isEqualTo(json("""
                {organization: 'clinic', signIn: {authorize: 'https://login.example:8443/authorize',
                 token: 'https://login.example:8443/token', client: 'records', scope: 'openid cards:read',
                 endSession: 'https://login.example:8443/logout', idleMillis: 300000}}"""));
    }

    @Test
    void modulesRenderFhirCorrectly() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "page.mjs").run("page.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void historyShowsDifferencesAndMergesPages() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "history.mjs").run("history.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void modulesWriteEntriesAndReadDocuments() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "editing.mjs").run("editing.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void modulesFindTheChangesThatConcernASave() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "seen-record.mjs").run("seen-record.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void modulesDoTheDailyTasks() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "tasks.mjs").run("tasks.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void modulesArrangeTheFlowsheetAndFilterLists() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "flowsheet.mjs").run("flowsheet.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void modulesFollowThePagesOfALongRecord() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "paging.mjs").run("paging.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void modulesLoadAndOverrideClinicalWarnings() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "clinical-warnings.mjs")
                        .run("clinical-warnings.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void servesThePdfViewer(Vertx vertx) throws Exception {
        serve(vertx, Optional.empty());

        assertThat(get("/record/pdfjs/pdf.worker.js").getHeader("content-type")).startsWith("text/javascript");
        assertThat(get("/record/pdfjs/FoxitSymbol.pfb").body().length()).isPositive();
        assertThat(await(client.get("/record/pdfjs/package.json").send()).statusCode())
                .isEqualTo(404);
    }

    @Test
    void modulesInterpretPrivacyChoices() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "privacy.mjs").run("privacy.mjs", List.of()))
                .contains("fail 0");
    }

    @Test
    void onlyDefaultScopesIncludeEmergencyAccess(Vertx vertx) throws Exception {
        Map<String, Object> values = new HashMap<>(Map.of(
                "token-endpoint", "https://login.example/token",
                "authorization-endpoint", "https://login.example/authorize",
                "page-client", "records"));

        serve(vertx, smart(values));
        assertThat(get("/record/settings.json").bodyAsString())
                .contains("\"cards:read cards:write emergency:request\"");

        values.put("page-scope", "cards:read cards:write");
        serve(vertx, smart(values));
        assertThat(get("/record/settings.json").bodyAsString()).contains("\"cards:read cards:write\"");
    }

    @Test
    void hashFunctionsAgreeWithNode() throws Exception {
        assertThat(NodeJsModuleRunner.withVerifier(directory, "digests.mjs").run("digests.mjs", List.of()))
                .contains("701 lengths agree");
    }

    /** Returns a map from file name to content for all files that the page references, directly or indirectly. */
    private Map<String, Buffer> files() throws Exception {
        Map<String, Buffer> files = new HashMap<>();
        Deque<String> next = new ArrayDeque<>(List.of("index.html"));
        while (!next.isEmpty()) {
            String name = next.poll();
            HttpResponse<Buffer> response = get("/record/" + name);
            files.put(name, response.body());
            NEEDED.matcher(response.bodyAsString())
                    .results()
                    .map(needed -> URI.create(name).resolve(needed.group(1)).getPath())
                    .filter(needed -> !files.containsKey(needed) && !next.contains(needed))
                    .forEach(next::add);
        }
        return files;
    }

    private static Optional<SmartConfiguration> smart(Map<String, Object> values) {
        return Optional.of(new SmartConfiguration(
                "https://login.example", Optional.empty(), Settings.of(SmartSettings.class, values)));
    }

    private void serve(Vertx vertx, Optional<SmartConfiguration> smart) throws Exception {
        Router router = HttpServerFactory.router(vertx, Settings.of(HttpSettings.class, Map.of("port", 0)));
        new RecordPage(CLINIC, smart).mountOpen(router);
        HttpServer server =
                await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
        client = WebClient.create(
                vertx, new WebClientOptions().setDefaultHost("127.0.0.1").setDefaultPort(server.actualPort()));
    }

    private HttpResponse<Buffer> get(String path) throws Exception {
        HttpResponse<Buffer> response = await(client.get(path).send());
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response;
    }
}
