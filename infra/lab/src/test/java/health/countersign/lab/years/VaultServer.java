package health.countersign.lab.years;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.ConsortiumFixtures;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.ProcessSpec;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.Assertions;

/** A real Vault in development mode on the loopback interface. Its tokens have only the policies from the manual. */
final class VaultServer implements AutoCloseable {
    private static final Path MANUAL = Path.of("../../docs/operations/guide.md");

    private final String rootToken = UUID.randomUUID().toString();
    private final URI url =
            URI.create("http://127.0.0.1:" + FreePortAllocator.take(1).get(0));
    private final Path directory;
    private final DetachedProcess process;

    VaultServer(Path directory) throws IOException {
        Path program = TestPrerequisiteCheck.require(
                () -> ExecutableLocator.require("vault", "install vault from conda-forge"));
        this.directory = Files.createDirectories(directory);
        List<String> command = List.of(
                program.toString(),
                "server",
                "-dev",
                "-dev-no-store-token",
                "-dev-root-token-id=" + rootToken,
                "-dev-listen-address=" + url.getAuthority());
        process = DetachedProcess.start(new ProcessSpec("vault", command, Map.of(), directory));
        try {
            process.await(
                    "Vault has started",
                    MultiHostConsortium.TIMEOUT,
                    () -> process.logTail(50).contains("Root Token"));
            configure();
        } catch (IOException | RuntimeException | AssertionError failure) {
            process.kill();
            throw failure;
        }
    }

    private void configure() throws IOException {
        List<String> policies = Pattern.compile("(?s)```hcl(.*?)```")
                .matcher(Files.readString(MANUAL))
                .results()
                .map(block -> block.group(1))
                .toList();
        administer("POST", "sys/mounts/transit", JsonObject.of("type", "transit"));
        administer("PUT", "sys/policies/acl/service", JsonObject.of("policy", policies.get(0)));
        administer("PUT", "sys/policies/acl/operator", JsonObject.of("policy", policies.get(1)));
        Files.writeString(directory.resolve("vault.token"), token("operator"));
        Files.writeString(directory.resolve("vault.yaml"), section());
    }

    private String section() {
        return "vault: {url: '%s', token-file: vault.token}%n".formatted(url);
    }

    /** Returns the option with which the operator runs commands, with a leading space. */
    String option() {
        return " --vault " + directory.resolve("vault.yaml");
    }

    /** Makes a service's settings name this server, and gives the service a token. */
    void connect(Path settings) throws IOException {
        Files.writeString(settings, Files.readString(settings).replaceAll("(?m)^vault: .*\\R", "") + section());
        writeServiceToken(settings);
    }

    void writeServiceToken(Path settings) {
        Uncheck.get(() -> Files.writeString(settings.resolveSibling("vault.token"), token("service")));
    }

    String token(String policy) {
        return createToken(JsonObject.of("policies", JsonArray.of(policy), "no_default_policy", true));
    }

    String createToken(JsonObject request) {
        return administer("POST", "auth/token/create", request)
                .getJsonObject("auth")
                .getString("client_token");
    }

    JsonObject administer(String method, String path, JsonObject body) {
        HttpResponse<String> response = send(rootToken, method, path, body);
        assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
        return response.body().isEmpty() ? new JsonObject() : new JsonObject(response.body());
    }

    HttpResponse<String> send(String token, String method, String path, JsonObject body) {
        return Assertions.assertDoesNotThrow(
                () -> ConsortiumFixtures.send(ConsortiumFixtures.request(url.resolve("/v1/" + path), token)
                        .method(method, BodyPublishers.ofString(body.encode()))));
    }

    /** Returns the API path of the newest transit key for the given use that a key file names. */
    static String keyPath(Path file, String use) throws IOException {
        return Pattern.compile("countersign-" + use + "-\\w+")
                .matcher(Files.readString(file))
                .results()
                .map(name -> "transit/keys/" + name.group())
                .reduce((older, newer) -> newer)
                .orElseThrow();
    }

    URI url() {
        return url;
    }

    DetachedProcess process() {
        return process;
    }

    @Override
    public void close() {
        process.kill();
    }
}
