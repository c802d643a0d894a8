package health.countersign.lab.years;

import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import health.countersign.app.command.CommandResult;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.consortium.vault.TransitKey;
import health.countersign.consortium.vault.VaultSettings;
import health.countersign.domain.Base64Url;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.LongRunning;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests token renewal and the Kubernetes login against a real Vault. A stub provides Kubernetes' TokenReview API. */
@LongRunning
class KeyServiceTokenIT {
    private static final TransitKey KEY = new TransitKey("countersign-seal", 1);
    private static final String SERVICE_ACCOUNT = "system:serviceaccount:records:ward";
    private static final List<String> REVIEWED_JWTS = new CopyOnWriteArrayList<>();

    @AutoClose
    private static VaultServer vault;

    @TempDir
    private static Path vaultDirectory;

    private static HttpServer kubernetes;

    private final MeterRegistry metrics = new SimpleMeterRegistry();

    @TempDir
    private Path root;

    @AutoClose
    private TransitClient transit;

    private record VaultPart(VaultSettings vault) {}

    @BeforeAll
    static void startVault() throws IOException {
        kubernetes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        kubernetes.createContext("/apis/authentication.k8s.io/v1/tokenreviews", KeyServiceTokenIT::review);
        kubernetes.start();
        vault = new VaultServer(vaultDirectory);
        vault.administer("POST", "transit/keys/" + KEY.name(), JsonObject.of("type", "ed25519"));
        vault.administer("POST", "sys/auth/kubernetes", JsonObject.of("type", "kubernetes"));
        String host = "http://127.0.0.1:" + kubernetes.getAddress().getPort();
        vault.administer(
                "POST", "auth/kubernetes/config", JsonObject.of("kubernetes_host", host, "disable_local_ca_jwt", true));
        // The service's policy in the manual of 0.5.0 leaves renewal to the policy 'default'.
        vault.administer(
                "PUT",
                "sys/policies/acl/previous",
                JsonObject.of("policy", "path \"transit/keys/countersign-*\" { capabilities = [\"read\"] }"));
    }

    @AfterAll
    static void stopKubernetes() {
        kubernetes.stop(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'policies': ['previous'], 'no_parent': true, 'period': '8s'}",
                "{'policies': ['service'], 'no_default_policy': true, 'ttl': '8s'}"
            })
    void tokenOfAnIdleServiceOutlivesOneThatIsNotRenewed(String request) throws IOException {
        startWithToken(request);
        String control = createToken(request);

        until(() -> vault.send(control, "GET", "auth/token/lookup-self", new JsonObject())
                        .statusCode()
                == 403);
        assertThat(transit.exists(KEY)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'explicit_max_ttl': '8s'", "'renewable': false", "'type': 'batch'"})
    void reportsTheEndOfALimitedTokenAndSwitchesToItsReplacement(String limit) throws IOException {
        startWithToken("{'policies': ['service'], 'ttl': '8s', " + limit + "}");
        until(() -> gauge("remaining") < gauge("lifetime") / 4);

        Files.writeString(root.resolve("token"), createToken("{'policies': ['root']}"));
        until(() -> gauge("remaining") == Double.POSITIVE_INFINITY);
        assertThat(transit.exists(KEY)).isTrue();
    }

    @Test
    void serviceLogsInAgainWithItsCurrentJwtBeforeTheMaximumTtlAndAfterRevocation() throws IOException {
        createRole("service", "8s");
        writeJwt("first");
        start("kubernetes: {role: service, jwt-file: jwt}");
        assertThat(transit.exists(KEY)).isTrue();

        String rotated = writeJwt("rotated");
        until(() -> REVIEWED_JWTS.contains(rotated) && gauge("remaining") > gauge("lifetime") / 2);

        vault.administer("PUT", "sys/leases/revoke-prefix/auth/kubernetes/login", JsonObject.of("sync", true));
        assertThat(transit.exists(KEY)).isTrue();
    }

    @Test
    void commandLogsIn() throws IOException {
        String generate = "keys generate --out @keys --offline @offline --vault @vault.yaml";
        writeJwt("command");
        writeSettings("kubernetes: {role: operator, jwt-file: jwt}");
        CommandResult.runAt(root, generate).is(3, "the Kubernetes login failed");

        createRole("operator", "1h");
        CommandResult.runAt(root, generate).ok();
    }

    private void startWithToken(String request) throws IOException {
        Files.writeString(root.resolve("token"), createToken(request));
        start("token-file: token");
    }

    private void start(String credentials) throws IOException {
        transit = TransitClient.forService(
                Settings.loadPart(VaultPart.class, writeSettings(credentials)).vault(), metrics);
    }

    private Path writeSettings(String credentials) throws IOException {
        return Files.writeString(
                root.resolve("vault.yaml"), "vault: {url: '%s', timeout: 30s, %s}".formatted(vault.url(), credentials));
    }

    private double gauge(String name) {
        return metrics.get("countersign.vault.token." + name + ".seconds")
                .gauge()
                .value();
    }

    private static String createToken(String request) {
        return vault.createToken(new JsonObject(request.replace('\'', '"')));
    }

    private static void createRole(String policy, String maxTtl) {
        JsonObject role = JsonObject.of("token_policies", policy, "token_ttl", maxTtl, "token_max_ttl", maxTtl)
                .put("token_no_default_policy", true)
                .put("bound_service_account_names", "ward")
                .put("bound_service_account_namespaces", "records")
                .put("audience", "vault");
        vault.administer("POST", "auth/kubernetes/role/" + policy, role);
    }

    /** Vault reads the claims, but leaves the signature to the TokenReview API. */
    private String writeJwt(String id) throws IOException {
        JsonObject account = JsonObject.of("name", "ward", "uid", "1");
        JsonObject claims = JsonObject.of("sub", SERVICE_ACCOUNT, "aud", JsonArray.of("vault"), "jti", id)
                .put("iat", 1L)
                .put("nbf", 1L)
                .put("exp", 4_000_000_000L)
                .put("kubernetes.io", JsonObject.of("namespace", "records", "serviceaccount", account));
        String jwt = String.join(".", encode("{\"alg\":\"RS256\"}"), encode(claims.encode()), encode("signature"));
        Files.writeString(root.resolve("jwt"), jwt);
        return jwt;
    }

    private static String encode(String text) {
        return Base64Url.encode(text.getBytes(UTF_8));
    }

    private static void review(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonObject spec =
                    new JsonObject(Buffer.buffer(exchange.getRequestBody().readAllBytes())).getJsonObject("spec");
            REVIEWED_JWTS.add(spec.getString("token"));
            JsonObject status = JsonObject.of("authenticated", true, "audiences", spec.getJsonArray("audiences"))
                    .put("user", JsonObject.of("username", SERVICE_ACCOUNT, "uid", "1"));
            exchange.sendResponseHeaders(201, 0);
            exchange.getResponseBody()
                    .write(JsonObject.of("status", status).toBuffer().getBytes());
        }
    }
}
