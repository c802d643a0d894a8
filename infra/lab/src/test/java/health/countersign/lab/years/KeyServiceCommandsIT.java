package health.countersign.lab.years;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.app.command.CommandResult;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.vault.KeyServiceException;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.consortium.vault.VaultSettings;
import health.countersign.domain.Organization;
import health.countersign.domain.Signature;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.settings.Settings;
import health.countersign.postgres.PostgresServer;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the key files, the key commands and the manual's policies against a real Vault, without a consortium. */
@LongRunning
class KeyServiceCommandsIT {
    private static final String GENERATE = "keys generate --out @keys --offline @offline";

    @AutoClose
    private static VaultServer vault;

    @TempDir
    private static Path vaultDirectory;

    @TempDir
    private Path root;

    @AutoClose
    private TransitClient transit;

    private KeyDirectory keys;

    private record VaultPart(VaultSettings vault) {}

    @BeforeAll
    static void startVault() throws IOException {
        vault = new VaultServer(vaultDirectory);
    }

    @BeforeEach
    void connectAsService() throws IOException {
        Path settings = Files.writeString(root.resolve("service.yaml"), "keys: keys\nmanagement: {port: 0}\n");
        vault.connect(settings);
        transit = TransitClient.forCommand(
                Settings.loadPart(VaultPart.class, settings).vault());
        keys = new KeyDirectory(root.resolve("keys"), Ed25519.preferred(), Optional.of(transit));
    }

    @Test
    void policiesLetNeitherTheServiceManageKeysNorTheOperatorExportThem() throws IOException {
        run(GENERATE + " --vault @service.yaml").is(3, "403");
        assertThat(keys.directory()).doesNotExist();
        run(GENERATE + vault.option()).ok();

        assertThat(status("service", "DELETE", path("seal"), new JsonObject())).isEqualTo(403);
        assertThat(status("operator", "POST", path("seal") + "/config", JsonObject.of("exportable", true)))
                .isEqualTo(403);
    }

    @Test
    void signsWithTheFixedVersionAndRejectsAnExportableKey() throws IOException {
        run(GENERATE + vault.option()).ok();
        Signature before = keys.read().seal().sign(new byte[] {1});
        vault.administer("POST", path("seal") + "/rotate", new JsonObject());
        assertThat(keys.read().seal().sign(new byte[] {1})).isEqualTo(before);

        vault.administer("POST", path("seal") + "/config", JsonObject.of("exportable", true));
        assertThatThrownBy(keys::ring).isInstanceOf(KeyServiceException.class).hasMessageContaining("exportable");
    }

    @ParameterizedTest
    @CsvSource({"approval, another public key", "wrapping, authentication failed"})
    void rejectsFileWithAnotherPublicKey(String use, String message) throws IOException {
        run(GENERATE + vault.option()).ok();
        JsonObject content = new JsonObject(Files.readString(file(use)));
        Files.writeString(
                file(use),
                content.put("public", keys.read().seal().publicKey().base64()).encode());

        assertThatThrownBy(keys::ring).isInstanceOf(KeyServiceException.class).hasMessageContaining(message);
    }

    @Test
    void copyOfADestroyedGenerationIsUselessButPreventsNoStart() throws IOException {
        KeyDirectory files = new KeyDirectory(keys.directory(), Ed25519.preferred());
        Organization.Keys old = files.generate(root.resolve("offline"));
        Organization.Keys current = files.rotate(root.resolve("offline"));
        run("keys protect --keys @keys" + vault.option()).ok();
        assertThat(keys.hasPlainWrappingKeys()).isFalse();
        assertThat(keys.ring().of(old)).isPresent();
        assertThatThrownBy(files::ring).hasMessageContaining("need a key service");

        vault.administer("POST", path("wrapping") + "/config", JsonObject.of("deletion_allowed", true));
        vault.administer("DELETE", path("wrapping"), new JsonObject());
        assertThat(keys.ring().of(old)).isEmpty();
        assertThat(keys.ring().of(current)).isPresent();
    }

    @Test
    void protectsKeysInPostgres(@TempDir Path postgresDirectory) throws IOException {
        PostgresServer postgres = TestPrerequisiteCheck.require(() -> PostgresServer.start(postgresDirectory));
        try {
            postgres.createRole("owner", "a word for tests");
            postgres.createDatabase("records", "owner", List.of());
            String store = "store: {postgres: {url: '%s', user: owner, password: a word for tests}}";
            Files.writeString(
                    root.resolve("service.yaml"), store.formatted(postgres.url("records")), StandardOpenOption.APPEND);
            String protect = "keys protect --settings @service.yaml" + vault.option();
            run(GENERATE).ok();
            run(protect).ok();
            String key = "0123456789abcdefghijklmnopqrstuv";
            postgres.execute("records", "INSERT INTO countersign.restricted_keys VALUES ('c', '" + key + "')");

            String output = run(protect).ok().text();
            postgres.execute(
                    "records",
                    output.substring(output.indexOf("VACUUM"))
                            .lines()
                            .findFirst()
                            .orElseThrow());
            assertThat(postgres.execute("records", "SELECT length(secret) FROM countersign.restricted_keys"))
                    .contains("60");
        } finally {
            postgres.delete();
        }
    }

    private static int status(String policy, String method, String path, JsonObject body) {
        return vault.send(vault.token(policy), method, path, body).statusCode();
    }

    private String path(String use) throws IOException {
        return VaultServer.keyPath(file(use), use);
    }

    private Path file(String use) {
        return keys.directory().resolve(use + ".key");
    }

    private CommandResult run(String command) {
        return CommandResult.runAt(root, command);
    }
}
