package health.countersign.consortium.keys;

import health.countersign.consortium.vault.KeyServiceException;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.domain.Wrap;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.function.IOSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All private keys of an organization's service: the current keys, earlier keys, and new keys that the consortium
 * document does not list yet. Until an earlier key is destroyed, it can still be used to decrypt old data. Thread-safe.
 */
public final class KeyRing {
    private static final Logger LOG = LoggerFactory.getLogger(KeyRing.class);

    private final IOSupplier<List<OnlinePrivateKeys>> source;
    private final boolean rotated;
    private volatile List<OnlinePrivateKeys> generations;

    KeyRing(IOSupplier<List<OnlinePrivateKeys>> source, boolean rotated) throws IOException {
        this.rotated = rotated;
        this.source = source;
        this.generations = source.get();
    }

    /**
     * Returns whether the organization has ever rotated its keys. If so, its keys may differ from the keys listed in
     * the original consortium document.
     */
    public boolean hasRotatedKeys() {
        return rotated;
    }

    /**
     * Returns the private keys that match the given public keys, if available. Keys may have been added since startup,
     * so this method rereads the key files if it finds no match in memory.
     */
    public Optional<OnlinePrivateKeys> of(Organization.Keys publicKeys) {
        return find(publicKeys).or(() -> {
            reload();
            return find(publicKeys);
        });
    }

    /** Decrypts a wrap and returns the key inside. Returns empty if none of this ring's keys can decrypt it. */
    public Optional<byte[]> unwrap(Wrap wrap) {
        return open(wrap).or(() -> {
            reload();
            return open(wrap);
        });
    }

    private Optional<byte[]> open(Wrap wrap) {
        return generations.stream()
                .flatMap(keys -> keys.wrapping().unwrap(wrap).stream())
                .findFirst();
    }

    private Optional<OnlinePrivateKeys> find(Organization.Keys publicKeys) {
        return generations.stream()
                .filter(keys -> keys.approval().publicKey().equals(publicKeys.approval())
                        && keys.seal().publicKey().equals(publicKeys.seal())
                        && keys.wrapping().publicKey().equals(publicKeys.wrapping()))
                .findFirst();
    }

    /** An outage of the key service is passed on, so that callers retry and do not conclude that a key is missing. */
    private void reload() {
        try {
            generations = source.get();
        } catch (IOException | MalformedException | KeyServiceException e) {
            LOG.atWarn()
                    .addKeyValue("failure", e.getMessage())
                    .log("failed to reload the key files; continuing with the previously loaded keys");
        }
    }
}
