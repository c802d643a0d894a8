package health.countersign.partners;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.ProcessSpec;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A real Keycloak server that listens on the loopback address, together with a client for its admin API. Keycloak is
 * installed from its Maven distribution.
 */
final class KeycloakServer implements AutoCloseable {
    private static final String VERSION = "26.7.3";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String adminPassword = UUID.randomUUID().toString();
    private final int port = FreePortAllocator.take(1).get(0);
    private final DetachedProcess process;

    /** Installs Keycloak in an empty directory and starts it. Call {@link #awaitReady} before any request. */
    KeycloakServer(Path directory) {
        this(directory, home -> {});
    }

    /** Installs Keycloak, passes its home directory to {@code configure}, and then starts it. */
    KeycloakServer(Path directory, Consumer<Path> configure) {
        Path home = install(directory);
        configure.accept(home);
        List<String> command = List.of(
                home.resolve("bin/kc.sh").toString(),
                "start-dev",
                "--db=dev-mem",
                "--http-host=127.0.0.1",
                "--http-port=" + port);
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "JAVA_OPTS_APPEND",
                "-XX:TieredStopAtLevel=1",
                "KC_BOOTSTRAP_ADMIN_USERNAME",
                "admin",
                "KC_BOOTSTRAP_ADMIN_PASSWORD",
                adminPassword);
        process = DetachedProcess.start(new ProcessSpec("keycloak", command, environment, directory));
    }

    private static Path install(Path directory) {
        Path maven = TestPrerequisiteCheck.require(() -> ExecutableLocator.require("mvn", "Maven 3.10 or newer"));
        // Run Maven in the project's directory, so that it uses the plugin version that the build pins.
        CommandRunner.run(
                Path.of("").toAbsolutePath(),
                maven.toString(),
                "-B",
                "-q",
                "dependency:copy",
                "-Dartifact=org.keycloak:keycloak-quarkus-dist:" + VERSION + ":tar.gz",
                "-DoutputDirectory=" + directory);
        CommandRunner.run(directory, "tar", "-xzf", "keycloak-quarkus-dist-" + VERSION + ".tar.gz");
        return directory.resolve("keycloak-" + VERSION);
    }

    void awaitReady() {
        process.await("is ready", START_TIMEOUT, () -> process.logTail(50).contains("Listening on"));
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Requests an access token from a realm. The form must be URL-encoded. */
    String token(String realm, String form) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(url() + "/realms/" + realm + "/protocol/openid-connect/token"))
                .header("content-type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form));
        return new JsonObject(send(request).body()).getString("access_token");
    }

    /** Sends a GET request to a path below {@code /admin/realms}, and returns the response body. */
    String get(String path) {
        return send(adminRequest(path)).body();
    }

    /** Posts JSON to a path below {@code /admin/realms}. Returns the id of the created object, if there is one. */
    String post(String path, Object body) {
        return send(adminRequest(path).POST(BodyPublishers.ofString(Json.encode(body))))
                .headers()
                .firstValue("location")
                .map(location -> location.substring(location.lastIndexOf('/') + 1))
                .orElse("");
    }

    /** Replaces the JSON at a path below {@code /admin/realms}. */
    void put(String path, Object body) {
        send(adminRequest(path).PUT(BodyPublishers.ofString(Json.encode(body))));
    }

    private HttpRequest.Builder adminRequest(String path) {
        String form = "grant_type=password&client_id=admin-cli&username=admin&password=" + adminPassword;
        return HttpRequest.newBuilder(URI.create(url() + "/admin/realms" + path))
                .header("authorization", "Bearer " + token("master", form))
                .header("content-type", "application/json");
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        HttpResponse<String> response =
                CLIENT.sendAsync(request.build(), BodyHandlers.ofString()).join();
        if (response.statusCode() >= 300) {
            throw new IllegalStateException("Keycloak returned %d for %s: %s"
                    .formatted(response.statusCode(), response.uri(), response.body()));
        }
        return response;
    }

    @Override
    public void close() {
        process.terminate(STOP_TIMEOUT);
    }
}
