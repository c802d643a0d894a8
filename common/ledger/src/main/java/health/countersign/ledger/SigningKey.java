package health.countersign.ledger;

import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;
import java.util.List;

/**
 * An Ed25519 private key that can sign but never exposes its key material. Thread-safe.
 *
 * <p>The key can be in a remote key service. Signing can therefore block or fail temporarily, and must not run on an
 * event loop.
 */
public interface SigningKey {
    PublicKey publicKey();

    /** Returns a signature that is valid for {@link #publicKey}. Callers need not verify it. */
    Signature sign(byte[] message);

    /** Signs each message, and returns the signatures in the same order. A remote key needs only one request. */
    default List<Signature> signAll(List<byte[]> messages) {
        return messages.stream().map(this::sign).toList();
    }

    /** Fails as {@link #sign} would if the key cannot sign now. */
    default void requireAvailable() {}
}
