package health.countersign.consortium.vault;

import static health.countersign.consortium.vault.StubKeyService.KEY;
import static health.countersign.consortium.vault.StubKeyService.LOGIN;
import static health.countersign.consortium.vault.StubKeyService.SIGN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Signature;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.SigningKey;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.SignerUnavailableException;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client against a stub that can misbehave in ways that a real key service does not. */
class TransitClientTest {
    private static final Ed25519 ED25519 = Ed25519.preferred();
    private static final StubKeyService.Token TOKEN = new StubKeyService.Token(60, 60, true);
    private static final String KUBERNETES = "kubernetes: {role: service, mount: cluster, jwt-file: jwt}";
    private static final byte[] MESSAGE = {1};

    @TempDir
    private Path folder;

    @AutoClose
    private StubKeyService vault;

    @AutoClose
    private TransitClient client;

    private SigningKey key;

    @BeforeEach
    void start() throws IOException {
        vault = new StubKeyService();
        vault.tokens.put("first", TOKEN);
        Files.writeString(folder.resolve("token"), "first\n");
        connect("token-file: token");
    }

    @Test
    void signsManyMessagesInOneRequest() {
        List<byte[]> messages = List.of(MESSAGE, new byte[] {2}, new byte[] {3});

        assertThat(key.signAll(messages)).isEqualTo(vault.held.signAll(messages));
        assertThat(key.signAll(List.of())).isEmpty();
        assertThat(vault.count(SIGN)).isOne();
    }

    @Test
    void splitsBatchThatExceedsTheJsonLimitOfOpenBao() {
        List<byte[]> messages = IntStream.range(0, 501)
                .mapToObj(i -> ByteBuffer.allocate(Integer.BYTES).putInt(i).array())
                .toList();

        assertThat(key.signAll(messages)).isEqualTo(vault.held.signAll(messages));
    }

    @Test
    void logsInWithTheCurrentJwtWhenItsTokenIsRejected() throws IOException {
        logIn();
        vault.tokens.clear();
        vault.validJwt = "rotated";
        Files.writeString(folder.resolve("jwt"), vault.validJwt);

        assertThat(key.sign(MESSAGE)).isEqualTo(vault.held.sign(MESSAGE));
    }

    @Test
    void deniedRequestsDoNotEachCauseALogin() throws IOException {
        logIn();
        vault.failures.put(SIGN, 403);

        for (int attempt = 0; attempt < 20; attempt++) {
            assertThatThrownBy(() -> key.sign(MESSAGE)).hasMessageContaining("vault.kubernetes.role");
        }
        assertThat(vault.count(LOGIN)).isLessThan(20);
    }

    @Test
    void failedLoginNamesTheRoleButNotTheJwt() throws IOException {
        logIn();
        vault.tokens.clear();
        Files.writeString(folder.resolve("jwt"), "expired-jwt");

        assertThatThrownBy(() -> key.sign(MESSAGE))
                .isInstanceOf(SignerUnavailableException.class)
                .hasMessageContaining("role 'service'")
                .hasMessageNotContaining("expired-jwt");
    }

    @Test
    void rejectsSignatureOfAnotherKey() {
        vault.held = ED25519.signingKey(Ed25519.newSeed());

        assertThatThrownBy(() -> key.sign(MESSAGE)).isInstanceOf(SignerUnavailableException.class);
        assertThatThrownBy(key::requireAvailable).hasMessageContaining("no valid signature");
    }

    @Test
    void rereadsRejectedToken() throws IOException {
        vault.tokens.clear();
        vault.tokens.put("second", TOKEN);
        assertThatThrownBy(() -> key.sign(MESSAGE)).hasMessageContaining("403");

        Files.writeString(folder.resolve("token"), "second");
        assertThat(key.sign(MESSAGE)).isEqualTo(vault.held.sign(MESSAGE));
    }

    @Test
    void failsWithoutRequestDuringAnOutage() {
        vault.disconnects = true;

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThatThrownBy(() -> key.sign(MESSAGE))
                    .satisfies(failure ->
                            assertThat(Problems.of(failure, 500).code()).isEqualTo("signer-unavailable"));
        }
        assertThat(vault.count(SIGN)).isOne();
    }

    @Test
    void rejectsUnsafeKeys() {
        for (String unsafe : List.of("exportable", "derived", "allow_plaintext_backup", "imported_key")) {
            vault.property = unsafe;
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
    void settingsRequireHttpsExceptOnLoopback() throws IOException {
        assertThatThrownBy(() -> settings("http://127.0.0.1.example")).hasMessageContaining("HTTPS");
        assertThat(settings("https://vault.example/").urlOf("transit/keys"))
                .isEqualTo("https://vault.example/v1/transit/keys");
    }

    @Test
    void settingsRequireExactlyOneKindOfCredentials() {
        for (String credentials : List.of("mount: transit", "token-file: token, " + KUBERNETES)) {
            assertThatThrownBy(() -> vault.settings(folder, credentials)).hasMessageContaining("either 'token-file'");
        }
    }

    private VaultSettings settings(String url) throws IOException {
        return StubKeyService.parse(folder, "url: '" + url + "', token-file: token");
    }

    private void connect(String credentials) throws IOException {
        client = TransitClient.forCommand(vault.settings(folder, credentials));
        key = client.signingKey(KEY, ED25519);
    }

    private void logIn() throws IOException {
        client.close();
        Files.writeString(folder.resolve("jwt"), vault.validJwt);
        connect(KUBERNETES);
    }
}
