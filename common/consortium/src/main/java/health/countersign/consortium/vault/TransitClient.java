package health.countersign.consortium.vault;

import health.countersign.domain.Bytes;
import health.countersign.domain.PublicKey;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.SigningKey;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

/**
 * Client for the transit secrets engine of HashiCorp Vault and OpenBao. Thread-safe. All operations block. They throw
 * {@code SignerUnavailableException} if a retry can help, and {@link KeyServiceException} otherwise.
 */
public final class TransitClient implements AutoCloseable {
    private static final String SIGNING = "ed25519";
    private static final String ENCRYPTION = "aes256-gcm96";

    /** The properties with which a key can have copies, or depends on a context. */
    private static final List<String> UNSAFE =
            List.of("exportable", "allow_plaintext_backup", "imported_key", "derived");

    /**
     * By default, OpenBao accepts 1,000 JSON strings in a request, including field names, and a message takes two.
     * Vault accepts 10,000 array elements.
     */
    private static final int MAX_BATCH_SIZE = 250;

    private static final Duration MIN_COMMAND_TIMEOUT = Duration.ofSeconds(30);

    private final VaultConnection connection;
    private final Timer signing;

    private TransitClient(VaultConnection connection, MeterRegistry metrics) {
        this.connection = connection;
        this.signing = Timer.builder("countersign.signing")
                .description("duration of the signing requests that the key service has completed")
                .register(metrics);
    }

    /** Creates the client of a service, which renews its token until it is closed. */
    public static TransitClient forService(VaultSettings settings, MeterRegistry metrics) {
        VaultConnection connection = new VaultConnection(settings, settings.timeout());
        connection.startRenewal(metrics);
        return new TransitClient(connection, metrics);
    }

    /** Creates the client of a command. A command delays no writes and does not retry, so it waits longer. */
    public static TransitClient forCommand(VaultSettings settings) {
        Duration timeout = Collections.max(List.of(settings.timeout(), MIN_COMMAND_TIMEOUT));
        return new TransitClient(new VaultConnection(settings, timeout), new SimpleMeterRegistry());
    }

    /** Creates a non-exportable Ed25519 key, named {@code countersign-USE-RANDOM}. */
    public TransitKey createSigningKey(String use) {
        return create(use, SIGNING);
    }

    /** Creates a non-exportable AES-256-GCM key, named {@code countersign-USE-RANDOM}. */
    public TransitKey createEncryptionKey(String use) {
        return create(use, ENCRYPTION);
    }

    private TransitKey create(String use, String type) {
        String name = "countersign-" + use + "-"
                + HexFormat.of().formatHex(Bytes.random(12).array());
        connection.post("keys/" + name, JsonObject.of("type", type));
        return new TransitKey(name, 1);
    }

    public boolean exists(TransitKey key) {
        return connection.get("keys/" + key.name()).isPresent();
    }

    /** Returns a signing key with the public key that the key service reports. Fails if the key can have copies. */
    public SigningKey signingKey(TransitKey key, SignatureVerifier verifier) {
        Object version = requireSafe(key, SIGNING).getJsonObject("keys").getValue(String.valueOf(key.version()));
        if (version == null) {
            throw new KeyServiceException("the transit key %s has no version %d; check its 'min_decryption_version'"
                    .formatted(key.name(), key.version()));
        }
        return new TransitSigningKey(this, key, PublicKey.of(decode(field(version, "public_key"))), verifier);
    }

    private JsonObject requireSafe(TransitKey key, String type) {
        JsonObject description = connection
                .get("keys/" + key.name())
                .orElseThrow(() -> new KeyServiceException("the key service has no transit key " + key.name()
                        + "; check 'vault.mount', or see docs/operations/guide.md if the key is lost"));
        if (!field(description, "type").equals(type)) {
            throw new KeyServiceException(
                    "the transit key " + key.name() + " is not of type " + type + "; restore the original key file");
        }
        for (String property : UNSAFE) {
            if (description.getBoolean(property, false)) {
                throw new KeyServiceException(
                        "the transit key %s is unsafe, because '%s' is set".formatted(key.name(), property)
                                + "; replace it as described in docs/operations/guide.md");
            }
        }
        return description;
    }

    /** Signs all messages in batches. The signatures are not verified yet. */
    List<byte[]> sign(TransitKey key, List<byte[]> messages) {
        List<byte[]> signatures = new ArrayList<>();
        for (int from = 0; from < messages.size(); from += MAX_BATCH_SIZE) {
            signatures.addAll(signBatch(key, messages.subList(from, Math.min(from + MAX_BATCH_SIZE, messages.size()))));
        }
        return signatures;
    }

    private List<byte[]> signBatch(TransitKey key, List<byte[]> messages) {
        JsonArray inputs = new JsonArray();
        messages.forEach(message -> inputs.add(JsonObject.of("input", encode(message))));
        long start = System.nanoTime();
        JsonObject response = connection.post(
                "sign/" + key.name(), JsonObject.of("key_version", key.version(), "batch_input", inputs));
        signing.record(Duration.ofNanos(System.nanoTime() - start));
        // A signature has the form vault:v1:BASE64.
        return response.getJsonArray("batch_results", new JsonArray()).stream()
                .map(result -> field(result, "signature"))
                .map(signature -> decode(signature.substring(signature.lastIndexOf(':') + 1)))
                .toList();
    }

    /** Encrypts a secret, and confirms that it can be decrypted, because the caller will discard the original. */
    public String encrypt(TransitKey key, byte[] secret, byte[] associatedData) {
        JsonObject request = JsonObject.of(
                "key_version", key.version(), "plaintext", encode(secret), "associated_data", encode(associatedData));
        String ciphertext = field(connection.post("encrypt/" + key.name(), request), "ciphertext");
        if (!Arrays.equals(secret, decrypt(key, ciphertext, associatedData))) {
            throw unexpected("plaintext");
        }
        return ciphertext;
    }

    /** Decrypts the result of {@link #encrypt}. Fails if the key can have copies. */
    public byte[] decrypt(TransitKey key, String ciphertext, byte[] associatedData) {
        requireSafe(key, ENCRYPTION);
        JsonObject request = JsonObject.of("ciphertext", ciphertext, "associated_data", encode(associatedData));
        return decode(field(connection.post("decrypt/" + key.name(), request), "plaintext"));
    }

    /** Deletes all versions of a key permanently. Does nothing if the key does not exist. */
    public void delete(TransitKey key) {
        if (exists(key)) {
            connection.post("keys/" + key.name() + "/config", JsonObject.of("deletion_allowed", true));
            connection.delete("keys/" + key.name());
        }
    }

    private static String field(Object tree, String name) {
        if (tree instanceof JsonObject object && object.getValue(name) instanceof String value) {
            return value;
        }
        throw unexpected(name);
    }

    private static String encode(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] decode(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException malformed) {
            throw unexpected("Base64");
        }
    }

    static KeyServiceException unexpected(String part) {
        return new KeyServiceException("the key service's response has no valid " + part
                + "; check that 'vault.url' and 'vault.mount' name the transit engine that created the keys");
    }

    @Override
    public void close() {
        connection.close();
    }
}
