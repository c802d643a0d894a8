package health.countersign.ledger;

import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;

/** An Ed25519 private key that can sign but never exposes its key material. Thread-safe. */
public final class SigningKey {
    private final PublicKey publicKey;
    private final SignatureInstancePool signatures;

    SigningKey(PublicKey publicKey, SignatureInstancePool signatures) {
        this.publicKey = publicKey;
        this.signatures = signatures;
    }

    public PublicKey publicKey() {
        return publicKey;
    }

    public Signature sign(byte[] message) {
        return Signature.of(signatures.execute(signature -> {
            signature.update(message);
            return signature.sign();
        }));
    }

    @Override
    public String toString() {
        return "the private key of " + publicKey;
    }
}
