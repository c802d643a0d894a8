package health.countersign.ledger;

import health.countersign.domain.PublicKey;
import health.countersign.domain.SignatureVerifier;
import java.util.List;

/** Verifies the signatures in a fulfillment. */
final class FulfillmentVerifier {
    private FulfillmentVerifier() {}

    /**
     * Returns whether all signatures of a transaction input are valid. Each is verified against the digest that the
     * input's signers must sign.
     */
    static boolean verifies(Transaction tx, int input, SignatureVerifier verifier) {
        List<Fulfillment.Signed> signatures = tx.fulfillments().get(input).signatures();
        byte[] message = tx.message(input);
        return signatures.stream()
                .allMatch(
                        s -> verifier.verifies(PublicKey.of(Base58.decodeKey(s.publicKey())), message, s.signature()));
    }
}
