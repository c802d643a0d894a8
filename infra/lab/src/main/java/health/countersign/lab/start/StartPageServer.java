package health.countersign.lab.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.app.consortium.RandomSecretFile;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.demonstration.DemonstrationRunner;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.samples.DemonstrationPatient;
import health.countersign.lab.samples.SampleProgressFile;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.WebPage;
import health.countersign.platform.settings.Secret;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.URI;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Serves the start page on a loopback port. The page's files are public. Its links sign a browser in and its
 * demonstrations write to the consortium, so both need the key in {@link #link}. The methods block, so do not call them
 * on an event loop.
 */
public final class StartPageServer implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final String key;
    private final Optional<DemonstrationRunner> demonstrations;
    private final SiteLinkFinder sites;
    private final int port;

    private StartPageServer(Secret signInKey, LocalConsortium local, Optional<DemonstrationPatient> patient, int port) {
        this.port = port;
        this.key =
                Digest.of((signInKey.reveal() + " start page").getBytes(UTF_8)).hex();
        this.demonstrations = patient.map(each -> new DemonstrationRunner(vertx, local, each));
        this.sites = new SiteLinkFinder(vertx, local);
    }

    /**
     * Starts the server.
     *
     * @param main the organization whose dashboard, work lists and API reference the page links
     * @throws IOException if the consortium's sign-in key cannot be read
     */
    public static StartPageServer start(
            LocalConsortium local, OrganizationId main, SampleProgressFile samples, int port) throws IOException {
        Optional<DemonstrationPatient> patient = samples.demonstrationPatient();
        JsonObject links = StartPageLinks.of(local, main, samples.patients());
        patient.ifPresent(each -> links.put("demonstrationPatient", each.name()));
        StartPageServer server =
                new StartPageServer(RandomSecretFile.loadOrCreate(local.files().signInKey()), local, patient, port);
        links.put(
                "hasCompetitors",
                server.demonstrations
                        .filter(runner -> runner.has(DemonstrationRunner.COMPETITOR))
                        .isPresent());
        server.listen(links, main);
        return server;
    }

    private void listen(JsonObject links, OrganizationId main) {
        HttpSettings settings = Settings.of(HttpSettings.class, Map.of("port", port));
        WebPage page = WebPage.read("/start/");
        Router router = HttpServerFactory.router(vertx, settings);
        router.get("/links.json").handler(context -> sendLinks(context, links));
        router.get("/sites.json").handler(context -> sendSites(context, main));
        router.post("/demonstrations/:name").handler(this::demonstrate);
        router.get("/").handler(context -> page.send(context, ""));
        router.get("/:name").handler(context -> page.send(context, context.pathParam("name")));
        HttpServerFactory.serve(vertx, router, settings).await();
    }

    private void sendLinks(RoutingContext context, JsonObject links) {
        requireKey(context);
        context.response().putHeader("cache-control", "no-store");
        ApiResponse.json(200, links.toBuffer()).send(context);
    }

    private void sendSites(RoutingContext context, OrganizationId main) {
        requireKey(context);
        context.response().putHeader("cache-control", "no-store");
        sites.find(main)
                .onSuccess(found -> ApiResponse.json(200, found.toBuffer()).send(context))
                .onFailure(context::fail);
    }

    /** Runs a demonstration, and streams one line of JSON for each step and a last line for the result. */
    private void demonstrate(RoutingContext context) {
        requireKey(context);
        String name = context.pathParam("name");
        DemonstrationRunner runner =
                demonstrations.filter(each -> each.has(name)).orElseThrow(Problems::notFound);
        HttpServerFactory.disableTimeout(context);
        HttpServerResponse response =
                context.response().setChunked(true).putHeader("content-type", "application/x-ndjson");
        Context eventLoop = vertx.getOrCreateContext();
        runner.start(name, step -> eventLoop.runOnContext(v -> response.write(step.encode() + "\n")))
                .onSuccess(result -> eventLoop.runOnContext(v -> response.end(result.encode() + "\n")));
    }

    private void requireKey(RoutingContext context) {
        String given = Objects.toString(context.request().getHeader("authorization"), "");
        if (!MessageDigest.isEqual(given.getBytes(UTF_8), ("Bearer " + key).getBytes(UTF_8))) {
            throw Problems.unauthenticated();
        }
    }

    /** Returns the page's address. Anyone who has it can sign in to all organizations. */
    public URI link() {
        return URI.create("http://127.0.0.1:" + port + "/#" + key);
    }

    @Override
    public void close() {
        demonstrations.ifPresent(DemonstrationRunner::close);
        sites.close();
        vertx.close().await();
    }
}
