package health.countersign.partners;

import com.microsoft.playwright.Page;
import health.countersign.processes.ThirdPartyScriptRunner;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Serves a SMART app that consists only of the browser build of {@code fhirclient}, and drives it in a browser. */
final class BrowserSmartApp implements AutoCloseable {
    static final String CLIENT_ID = "growth-chart";

    private static final String PAGE = """
            <!doctype html><title>App</title><script src="fhir-client.js"></script>
            <script>
              const query = new URLSearchParams(location.search);
              FHIR.oauth2.init({ clientId: '%s', scope: query.get('scope'), pkceMode: 'required' })
                .then((client) => { window.client = client; }, (error) => { window.failure = error.message; });
            </script>
            """.formatted(CLIENT_ID);

    private final Vertx vertx = Vertx.vertx();
    private final HttpServer server;

    BrowserSmartApp() throws IOException {
        Path packages = ThirdPartyScriptRunner.javascript().packages();
        String library = Files.readString(packages.resolve("node_modules/fhirclient/build/fhir-client.js"));
        Router router = Router.router(vertx);
        router.get("/")
                .handler(context -> context.response()
                        .putHeader("content-type", "text/html; charset=utf-8")
                        .end(PAGE));
        router.get("/fhir-client.js").handler(context -> context.end(library));
        server = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await();
    }

    String origin() {
        return "http://localhost:" + server.actualPort();
    }

    /** Starts a standalone launch, which takes the browser to the authorization server. */
    void launch(Page page, String fhirBase, String scope) {
        page.navigate(origin() + "/?iss=" + fhirBase + "&scope=" + URLEncoder.encode(scope, StandardCharsets.UTF_8));
        page.waitForURL(url -> !url.startsWith(origin()));
    }

    /** Waits for the launch, and evaluates a JavaScript expression in which {@code client} is defined. */
    Object evaluate(Page page, String expression) {
        page.waitForFunction("window.client || window.failure");
        return page.evaluate(
                "async () => { if (window.failure) throw new Error(failure); return %s; }".formatted(expression));
    }

    /** Returns the HTTP status with which the app reads a path. */
    Object status(Page page, String path) {
        return evaluate(page, "client.request('%s').then(() => 200, (error) => error.status)".formatted(path));
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
