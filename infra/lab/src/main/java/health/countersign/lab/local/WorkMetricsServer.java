package health.countersign.lab.local;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.lab.cluster.MetricsAddress;
import health.countersign.platform.operations.WorkMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.function.Uncheck;

/** Serves the work counts of a consortium in one JVM to {@code load}, because its services have no management ports. */
record WorkMetricsServer(HttpServer server, Path addressFile) {

    private static final String HOST = "127.0.0.1";

    /** Starts the server on a free port. Blocks. */
    static WorkMetricsServer start(Vertx vertx, ConsortiumDirectoryLayout files) {
        HttpServer server = vertx.createHttpServer()
                .requestHandler(request -> request.response().end(scrape()))
                .listen(0, HOST)
                .await();
        URI uri = URI.create("http://" + HOST + ":" + server.actualPort() + "/metrics");
        MetricsAddress address = new MetricsAddress(ProcessHandle.current().pid(), uri);
        return new WorkMetricsServer(server, address.write(files.log().getParent(), "up"));
    }

    /** Creates a registry for each request, so that startup does not have to load its classes. */
    private static String scrape() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new WorkMetrics().bindTo(registry);
        return registry.scrape();
    }

    void close() {
        Uncheck.run(() -> Files.deleteIfExists(addressFile));
        server.close().await();
    }
}
