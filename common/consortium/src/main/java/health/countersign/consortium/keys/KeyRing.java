package health.countersign.consortium.keys;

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
 * All private keys of an organization's service: the current ones, those that a pending amendment introduces, and
 * earlier ones. Earlier keys decrypt data that was encrypted to them until they are destroyed. Thread-safe.
 */
public final class KeyRing {
    private static final Logger LOG = LoggerFactory.getLogger(KeyRing.class);

    private final IOSupplier<List<OrganizationKeys>> source;
    private final boolean rotated;
    private volatile List<OrganizationKeys> generations;

    KeyRing(IOSupplier<List<OrganizationKeys>> source, boolean rotated) throws IOException {
        this.rotated = rotated;
        this.source = source;
        this.generations = source.get();
    }

    /** Returns whether keys were generated for an amendment. Such keys are not in the founding document. */
    public boolean hasRotatedKeys() {
        return rotated;
    }

    /**
     * Returns the private keys for a member's public working keys, if available. Rereads the key files on a miss,
     * because keys may have been added since startup.
     */
    public Optional<OrganizationKeys> of(Organization.Keys publicKeys) {
        return find(publicKeys).or(() -> {
            reload();
            return find(publicKeys);
        });
    }

    /** Returns the key in a wrap, if it is encrypted to one of this ring's keys. */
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

    private Optional<OrganizationKeys> find(Organization.Keys publicKeys) {
        return generations.stream()
                .filter(keys -> keys.approval().publicKey().equals(publicKeys.approval())
                        && keys.seal().publicKey().equals(publicKeys.seal())
                        && keys.wrapping().publicKey().equals(publicKeys.wrapping()))
                .findFirst();
    }

    private void reload() {
        try {
            generations = source.get();
        } catch (IOException | MalformedException e) {
            LOG.atWarn()
                    .addKeyValue("failure", e.getMessage())
                    .log("failed to reload the key files; continuing with the previously loaded keys");
        }
    }
}
