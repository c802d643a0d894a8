package health.countersign.ledger;

import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;

/** An Ed25519 private key in the memory of this process. Thread-safe. */
final class LocalSigningKey implements SigningKey {
    private final PublicKey publicKey;
    private final SignatureInstancePool signatures;

    LocalSigningKey(PublicKey publicKey, SignatureInstancePool signatures) {
        this.publicKey = publicKey;
        this.signatures = signatures;
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    @Override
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
