package health.countersign.consortium.vault;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import health.countersign.domain.Signature;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.SigningKey;
import health.countersign.platform.settings.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/** A key service on the loopback interface that can misbehave. Its tokens report a fixed TTL and never expire. */
final class StubKeyService implements AutoCloseable {
    static final TransitKey KEY = new TransitKey("countersign-approval", 1);
    static final String SIGN = "transit/sign/" + KEY.name();
    static final String LOOKUP = "auth/token/lookup-self";
    static final String RENEW = "auth/token/renew-self";
    static final String LOGIN = "auth/cluster/login";

    /** OpenBao's default for {@code max_request_json_strings}, which counts field names too. */
    private static final int MAX_STRINGS = 1_000;

    private static final Pattern STRING = Pattern.compile("\"[^\"]*\"");

    /** A token's state in seconds. A lifetime of 0 means that it does not expire. */
    record Token(long lifetime, long ttl, boolean renewable) {}

    final Map<String, Token> tokens = new ConcurrentHashMap<>();

    /** The status with which a path fails. */
    final Map<String, Integer> failures = new ConcurrentHashMap<>();

    volatile SigningKey held = Ed25519.preferred().signingKey(Ed25519.newSeed());
    volatile String property = "supports_signing";
    volatile String validJwt = "jwt";
    volatile boolean disconnects;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    StubKeyService() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/", this::respond);
        server.start();
    }

    /** Returns settings for this server, with the given credentials in YAML. */
    VaultSettings settings(Path folder, String credentials) throws IOException {
        return parse(
                folder,
                "url: 'http://127.0.0.1:%d', %s".formatted(server.getAddress().getPort(), credentials));
    }

    static VaultSettings parse(Path folder, String fields) throws IOException {
        record Part(VaultSettings vault) {}
        Path file = Files.writeString(
                folder.resolve("vault.yaml"), "vault: {namespace: ward, timeout: 30s, %s}".formatted(fields));
        return Settings.loadPart(Part.class, file).vault();
    }

    long count(String path) {
        return requests.stream().filter(path::equals).count();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath().substring("/v1/".length());
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Token token = tokens.get(String.valueOf(exchange.getRequestHeaders().getFirst("X-Vault-Token")));
            boolean allowed = (path.equals(LOGIN) ? isValidLogin(body) : token != null)
                    && "ward".equals(exchange.getRequestHeaders().getFirst("X-Vault-Namespace"));
            boolean tooComplex = STRING.matcher(body).results().count() > MAX_STRINGS;
            int status = tooComplex ? 400 : failures.getOrDefault(path, allowed ? 200 : 403);
            requests.add(path);
            JsonObject response = status == 200 ? handle(path, token, body) : new JsonObject();
            if (!disconnects) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(response.toBuffer().getBytes());
            }
        }
    }

    private boolean isValidLogin(String body) {
        return new JsonObject(body).equals(JsonObject.of("role", "service", "jwt", validJwt));
    }

    private JsonObject handle(String path, Token token, String body) {
        return switch (path) {
            case LOGIN -> logIn();
            case LOOKUP ->
                JsonObject.of(
                        "data",
                        JsonObject.of("ttl", token.ttl(), "creation_ttl", token.lifetime())
                                .put("renewable", token.renewable())
                                .put("expire_time", token.lifetime() == 0 ? null : "2100-01-01T00:00:00Z"));
            case RENEW -> JsonObject.of("auth", JsonObject.of("lease_duration", token.ttl()));
            default -> JsonObject.of("data", body.isEmpty() ? describe() : sign(new JsonObject(body)));
        };
    }

    private JsonObject logIn() {
        String token = "login-" + count(LOGIN);
        tokens.put(token, new Token(3, 3, true));
        return JsonObject.of("auth", JsonObject.of("client_token", token));
    }

    private JsonObject describe() {
        JsonObject version = JsonObject.of(
                "public_key",
                Base64.getEncoder().encodeToString(held.publicKey().bytes()));
        return JsonObject.of("type", "ed25519", property, true, "keys", JsonObject.of("1", version));
    }

    private JsonObject sign(JsonObject request) {
        JsonArray results = new JsonArray();
        for (Object item : request.getJsonArray("batch_input")) {
            Signature signature = held.sign(Base64.getDecoder().decode(((JsonObject) item).getString("input")));
            results.add(
                    JsonObject.of("signature", "vault:v1:" + Base64.getEncoder().encodeToString(signature.bytes())));
        }
        return JsonObject.of("batch_results", results);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
