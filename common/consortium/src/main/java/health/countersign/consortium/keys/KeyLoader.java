package health.countersign.consortium.keys;

import health.countersign.consortium.keys.KeyDirectory.KeyPurpose;
import health.countersign.consortium.vault.KeyServiceException;
import health.countersign.consortium.vault.TransitKey;
import health.countersign.domain.PublicKey;
import health.countersign.ledger.SigningKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the stored keys of a directory into usable keys. It asks the key service about each generation only once, so
 * that rereading the directory also works during an outage. Thread-safe.
 */
final class KeyLoader {
    private static final Logger LOG = LoggerFactory.getLogger(KeyLoader.class);

    private final KeyDirectory directory;
    private final Map<Map<KeyPurpose, StoredKey>, Optional<OnlinePrivateKeys>> loaded = new HashMap<>();

    KeyLoader(KeyDirectory directory) {
        this.directory = directory;
    }

    /** Returns the usable generations, newest first. */
    synchronized List<OnlinePrivateKeys> load() throws IOException {
        List<Map<KeyPurpose, StoredKey>> stored = directory.workingGenerations();
        loaded.keySet().retainAll(stored);
        List<OnlinePrivateKeys> usable = stored.stream()
                .flatMap(generation -> loaded.computeIfAbsent(generation, this::open).stream())
                .toList();
        if (usable.isEmpty()) {
            throw new KeyServiceException("the key service has none of the keys that " + directory.directory()
                    + " refers to; check 'vault.mount', or see docs/operations/guide.md if the keys are lost");
        }
        return usable;
    }

    /** A replica or a backup can still have the file of a destroyed generation, which must not prevent a start. */
    private Optional<OnlinePrivateKeys> open(Map<KeyPurpose, StoredKey> generation) {
        StoredKey wrapping = generation.get(KeyPurpose.WRAPPING);
        if (wrapping instanceof StoredKey.Encrypted encrypted
                && !directory.requireTransit().exists(encrypted.key())) {
            LOG.atWarn()
                    .addKeyValue("key", encrypted.key().name())
                    .log("ignoring a generation of keys, because the key service no longer has its transit key");
            return Optional.empty();
        }
        return Optional.of(new OnlinePrivateKeys(
                signingKey(generation.get(KeyPurpose.APPROVAL)),
                signingKey(generation.get(KeyPurpose.SEAL)),
                wrappingKey(wrapping)));
    }

    SigningKey signingKey(StoredKey stored) {
        if (stored instanceof StoredKey.Remote remote) {
            SigningKey key = directory.requireTransit().signingKey(remote.key(), directory.ed25519());
            requireMatch(stored, key.publicKey(), remote.key());
            return key;
        }
        return directory
                .ed25519()
                .signingKey(((StoredKey.Plain) stored).secret().array());
    }

    private PrivateWrappingKey wrappingKey(StoredKey stored) {
        if (stored instanceof StoredKey.Encrypted encrypted) {
            PrivateWrappingKey key = PrivateWrappingKey.of(directory
                    .requireTransit()
                    .decrypt(
                            encrypted.key(),
                            encrypted.ciphertext(),
                            stored.publicKey().bytes()));
            requireMatch(stored, key.publicKey(), encrypted.key());
            return key;
        }
        return PrivateWrappingKey.of(((StoredKey.Plain) stored).secret().array());
    }

    private void requireMatch(StoredKey stored, PublicKey actual, TransitKey key) {
        if (!stored.publicKey().equals(actual)) {
            throw new KeyServiceException("the transit key " + key.name() + " has another public key than its file in "
                    + directory.directory() + " states; restore the original key and file");
        }
    }
}
