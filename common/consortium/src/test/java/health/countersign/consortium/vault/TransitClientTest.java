package health.countersign.consortium.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import health.countersign.domain.Signature;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.SigningKey;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.SignerUnavailableException;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client against a stub that can misbehave in ways that a real key service does not. */
class TransitClientTest {
    private static final Ed25519 ED25519 = Ed25519.preferred();
    private static final TransitKey KEY = new TransitKey("countersign-approval", 1);
    private static final byte[] MESSAGE = {1};

    private final AtomicInteger signingRequests = new AtomicInteger();
    private volatile SigningKey held = ED25519.signingKey(Ed25519.newSeed());
    private volatile String validToken = "first";
    private volatile String property = "supports_signing";
    private volatile boolean disconnects;

    @TempDir
    private Path folder;

    private HttpServer server;
    private TransitClient client;
    private SigningKey key;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/transit/", this::respond);
        server.start();
        Files.writeString(folder.resolve("token"), validToken + "\n");
        client = TransitClient.forCommand(
                settings("http://127.0.0.1:" + server.getAddress().getPort()));
        key = client.signingKey(KEY, ED25519);
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @Test
    void signsManyMessagesInOneRequest() {
        List<byte[]> messages = List.of(MESSAGE, new byte[] {2}, new byte[] {3});

        assertThat(key.signAll(messages)).isEqualTo(held.signAll(messages));
        assertThat(key.signAll(List.of())).isEmpty();
        assertThat(signingRequests).hasValue(1);
    }

    @Test
    void rejectsSignatureOfAnotherKey() {
        held = ED25519.signingKey(Ed25519.newSeed());

        assertThatThrownBy(() -> key.sign(MESSAGE)).isInstanceOf(SignerUnavailableException.class);
        assertThatThrownBy(key::requireAvailable).hasMessageContaining("no valid signature");
    }

    @Test
    void rereadsRejectedToken() throws IOException {
        validToken = "second";
        assertThatThrownBy(() -> key.sign(MESSAGE)).hasMessageContaining("403");

        Files.writeString(folder.resolve("token"), validToken);
        assertThat(key.sign(MESSAGE)).isEqualTo(held.sign(MESSAGE));
    }

    @Test
    void failsWithoutRequestDuringAnOutage() {
        disconnects = true;

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThatThrownBy(() -> key.sign(MESSAGE))
                    .satisfies(failure ->
                            assertThat(Problems.of(failure, 500).code()).isEqualTo("signer-unavailable"));
        }
        assertThat(signingRequests).hasValue(1);
    }

    @Test
    void rejectsUnsafeKeys() {
        for (String unsafe : List.of("exportable", "derived", "allow_plaintext_backup", "imported_key")) {
            property = unsafe;
            assertThatThrownBy(() -> client.signingKey(KEY, ED25519))
                    .isInstanceOf(KeyServiceException.class)
                    .hasMessageContaining(unsafe);
        }
    }

    @Test
    void neverBlocksAnEventLoop() {
        Vertx vertx = Vertx.vertx();
        try {
            CompletableFuture<Signature> signed =
                    CompletableFuture.supplyAsync(() -> key.sign(MESSAGE), task -> vertx.runOnContext(v -> task.run()));
            assertThatThrownBy(signed::join).hasMessageContaining("event loop");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void settingsRequireHttpsExceptOnLoopback() {
        assertThatThrownBy(() -> settings("http://127.0.0.1.example")).hasMessageContaining("HTTPS");
        assertThat(settings("https://vault.example/").urlOf("keys")).isEqualTo("https://vault.example/v1/transit/keys");
    }

    private VaultSettings settings(String url) {
        return new VaultSettings(
                URI.create(url), "transit", Optional.of("ward"), folder.resolve("token"), Duration.ofSeconds(1));
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            JsonObject data = request.length == 0 ? describe() : sign(new JsonObject(Buffer.buffer(request)));
            boolean allowed = validToken.equals(exchange.getRequestHeaders().getFirst("X-Vault-Token"))
                    && "ward".equals(exchange.getRequestHeaders().getFirst("X-Vault-Namespace"));
            if (!disconnects) {
                exchange.sendResponseHeaders(allowed ? 200 : 403, 0);
                exchange.getResponseBody()
                        .write(JsonObject.of("data", data).toBuffer().getBytes());
            }
        }
    }

    private JsonObject describe() {
        JsonObject version = JsonObject.of(
                "public_key",
                Base64.getEncoder().encodeToString(held.publicKey().bytes()));
        return JsonObject.of("type", "ed25519", property, true, "keys", JsonObject.of("1", version));
    }

    private JsonObject sign(JsonObject request) {
        signingRequests.incrementAndGet();
        JsonArray results = new JsonArray();
        for (Object item : request.getJsonArray("batch_input")) {
            Signature signature = held.sign(Base64.getDecoder().decode(((JsonObject) item).getString("input")));
            results.add(
                    JsonObject.of("signature", "vault:v1:" + Base64.getEncoder().encodeToString(signature.bytes())));
        }
        return JsonObject.of("batch_results", results);
    }
}
