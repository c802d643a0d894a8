package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.objects;
import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.processes.DetachedProcess;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.ProcessSpec;
import health.countersign.processes.RepositoryFiles;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Prometheus server that scrapes programs every few seconds and evaluates the alert rules that we ship. */
public final class PrometheusScraperFixture implements AutoCloseable {
    private static final Path RULES = RepositoryFiles.resolve("helm/countersign/alerts.yaml");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final HttpClient client = HttpClient.newHttpClient();
    private final DetachedProcess process;
    private final int port = FreePortAllocator.take(1).get(0);

    /** A program on this machine, with its management port and the labels that the chart would give it. */
    public record Target(int port, String organization, String program) {
        private String staticConfig() {
            return "{targets: ['127.0.0.1:%d'], labels: {countersign_organization: %s, countersign_program: %s}}"
                    .formatted(port, organization, program);
        }
    }

    /** Starts Prometheus and waits until it is ready. */
    public PrometheusScraperFixture(Path directory, List<Target> targets) throws IOException {
        Path program = ExecutableLocator.require("prometheus", "apt-get install prometheus");
        // Let alerts fire immediately by setting their "for" durations to zero. The tests of the alert rules cover the
        // real durations.
        String rules = Files.readString(RULES).replaceAll("for: \\d+m", "for: 0s");
        Files.writeString(directory.resolve("alerts.yaml"), rules);
        Files.writeString(directory.resolve("prometheus.yml"), """
            global: {scrape_interval: 5s, scrape_timeout: 5s, evaluation_interval: 1s}
            rule_files: [alerts.yaml]
            scrape_configs: [{job_name: countersign, static_configs: %s}]
            """.formatted(
                        targets.stream().map(Target::staticConfig).toList()));
        process = DetachedProcess.start(new ProcessSpec(
                "prometheus",
                List.of(
                        program.toString(),
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=127.0.0.1:" + port),
                Map.of(),
                directory));
        process.await("answers", TIMEOUT, () -> get("/-/ready").length() > 0);
    }

    /** Returns the names of the alerts that are currently firing. */
    Set<String> firing() {
        return objects(new JsonObject(get("/api/v1/alerts")), "/data/alerts").stream()
                .filter(alert -> alert.getString("state").equals("firing"))
                .map(alert -> alert.getJsonObject("labels").getString("alertname"))
                .collect(Collectors.toSet());
    }

    /** Returns the latest value of a series, or an empty string if it has none. */
    String value(String series) {
        JsonObject found = new JsonObject(get("/api/v1/query?query=" + URLEncoder.encode(series, UTF_8)));
        JsonArray results = found.getJsonObject("data").getJsonArray("result");
        return results.isEmpty()
                ? ""
                : results.getJsonObject(0).getJsonArray("value").getString(1);
    }

    /** Returns the labels of each series that a query yields. The list is empty if the query is invalid. */
    public List<Map<String, Object>> series(String query) {
        return results("/api/v1/query?query=" + URLEncoder.encode(query, UTF_8), "/data/result")
                .map(result -> result.getJsonObject("metric").getMap())
                .toList();
    }

    /** Returns, for each rule, {@code ok} if its last evaluation succeeded, and otherwise the error. */
    public List<String> ruleHealth() {
        return results("/api/v1/rules", "/data/groups/0/rules")
                .map(rule -> rule.getString("lastError", rule.getString("health")))
                .toList();
    }

    private Stream<JsonObject> results(String path, String pointer) {
        Buffer body = get(path);
        return body.length() == 0 ? Stream.empty() : objects(new JsonObject(body), pointer).stream();
    }

    private Buffer get(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        return client.sendAsync(request, BodyHandlers.ofByteArray())
                .thenApply(response -> response.statusCode() == 200 ? Buffer.buffer(response.body()) : Buffer.buffer())
                .exceptionally(failure -> Buffer.buffer())
                .join();
    }

    @Override
    public void close() {
        process.kill();
    }
}
