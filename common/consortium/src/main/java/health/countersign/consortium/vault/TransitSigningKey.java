package health.countersign.consortium.vault;

import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.SigningKey;
import health.countersign.platform.http.SignerUnavailableException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An Ed25519 key in the key service. It verifies each signature, because callers cache it as valid. */
final class TransitSigningKey implements SigningKey {
    private static final int SIGNATURE_BYTES = 64;

    /** A message that is neither a statement of the protocol nor the hash of a ledger transaction. */
    private static final byte[] PROBE = "availability probe".getBytes(StandardCharsets.US_ASCII);

    private static final Logger LOG = LoggerFactory.getLogger(TransitSigningKey.class);

    private final TransitClient transit;
    private final TransitKey key;
    private final PublicKey publicKey;
    private final SignatureVerifier verifier;

    /** The message of the last failure, or null while the key signs. Each new cause is logged once. */
    private final AtomicReference<String> lastFailure = new AtomicReference<>();

    TransitSigningKey(TransitClient transit, TransitKey key, PublicKey publicKey, SignatureVerifier verifier) {
        this.transit = transit;
        this.key = key;
        this.publicKey = publicKey;
        this.verifier = verifier;
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    @Override
    public Signature sign(byte[] message) {
        return signAll(List.of(message)).get(0);
    }

    @Override
    public List<Signature> signAll(List<byte[]> messages) {
        if (messages.isEmpty()) {
            return List.of();
        }
        List<Signature> signatures = call(() -> verify(messages, transit.sign(key, messages)));
        lastFailure.set(null);
        return signatures;
    }

    /** Signs a probe only after a failure, so that health checks do not fill the audit log with signing requests. */
    @Override
    public void requireAvailable() {
        if (lastFailure.get() != null || !call(() -> transit.exists(key))) {
            sign(PROBE);
        }
    }

    private List<Signature> verify(List<byte[]> messages, List<byte[]> signatures) {
        boolean valid = signatures.size() == messages.size()
                && IntStream.range(0, messages.size())
                        .allMatch(i -> signatures.get(i).length == SIGNATURE_BYTES
                                && verifier.verifies(publicKey, messages.get(i), Signature.of(signatures.get(i))));
        if (!valid) {
            throw TransitClient.unexpected("signature");
        }
        return signatures.stream().map(Signature::of).toList();
    }

    /** Reports every failure as transient, so that the work waits until an operator has repaired the key service. */
    private <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (KeyServiceException | SignerUnavailableException failure) {
            if (!failure.getMessage().equals(lastFailure.getAndSet(failure.getMessage()))) {
                LOG.atWarn()
                        .addKeyValue("key", key.name())
                        .addKeyValue("failure", failure.getMessage())
                        .log("cannot sign; writes fail, and reviews and seals wait");
            }
            throw new SignerUnavailableException(failure.getMessage());
        }
    }
}
