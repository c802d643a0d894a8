package health.countersign.platform.operations;

import health.countersign.domain.ProtocolFeature;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /livez}, {@code /readyz}, {@code /metrics} and {@code /version} on a separate port. */
public final class ManagementServer {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementServer.class);
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final HttpServer server;

    private ManagementServer(HttpServer server) {
        this.server = server;
    }

    /** Starts the server. Fails if the port is in use. */
    public static Future<ManagementServer> start(
            Vertx vertx, ManagementSettings settings, HealthCheckRegistry health, PrometheusMeterRegistry metrics) {
        Map<String, Handler<HttpServerResponse>> endpoints = new TreeMap<>();
        endpoints.put("/livez", response -> json(response, 200, new JsonObject().put("status", "up")));
        endpoints.put("/readyz", response -> health.check().onSuccess(report -> sendReadiness(response, report)));
        endpoints.put(
                "/metrics",
                response -> health.check()
                        .onSuccess(checked -> response.putHeader("content-type", PROMETHEUS_TEXT)
                                .end(metrics.scrape())));
        endpoints.put("/version", response -> json(response, 200, version()));
        return vertx.createHttpServer()
                .requestHandler(request -> serve(request, endpoints))
                .listen(settings.port(), settings.host())
                .onSuccess(server -> LOG.atInfo()
                        .addKeyValue("port", server.actualPort())
                        .addKeyValue("routes", "GET " + String.join(", GET ", endpoints.keySet()))
                        .log("listening for health checks and metrics"))
                .map(ManagementServer::new);
    }

    public int port() {
        return server.actualPort();
    }

    private static void serve(HttpServerRequest request, Map<String, Handler<HttpServerResponse>> endpoints) {
        HttpServerResponse response = request.response();
        if (!request.method().equals(HttpMethod.GET)) {
            response.setStatusCode(405).putHeader("allow", "GET").end();
            return;
        }
        endpoints
                .getOrDefault(
                        request.path(), unknown -> unknown.setStatusCode(404).end())
                .handle(response);
    }

    /**
     * Returns the software version and the protocol features that it supports. The version is {@code unknown} unless
     * the classes are loaded from a jar.
     */
    private static JsonObject version() {
        String version = ManagementServer.class.getPackage().getImplementationVersion();
        return new JsonObject()
                .put("version", version == null ? "unknown" : version)
                .put("forms", new JsonArray(ProtocolFeature.supportedNames()));
    }

    private static void sendReadiness(HttpServerResponse response, HealthCheckRegistry.Report report) {
        JsonObject parts = new JsonObject();
        report.up().forEach((name, up) -> parts.put(name, up ? "up" : "down"));
        JsonObject body =
                new JsonObject().put("status", report.ready() ? "up" : "down").put("checks", parts);
        if (!report.outages().isEmpty()) {
            body.put("away", new JsonArray(report.outages()));
        }
        json(response, report.ready() ? 200 : 503, body);
    }

    private static void json(HttpServerResponse response, int status, JsonObject body) {
        response.setStatusCode(status)
                .putHeader("content-type", "application/json")
                .end(body.toBuffer());
    }
}
