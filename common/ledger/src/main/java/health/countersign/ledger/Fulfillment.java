package health.countersign.ledger;

import health.countersign.domain.Signature;
import java.util.List;

/**
 * The proof that satisfies an output's condition: either a key's signature, or exactly as many fulfillments as a
 * threshold requires.
 */
public sealed interface Fulfillment {
    /** The maximum size of a fulfillment that we write or read, in DER bytes. */
    int MAX_BYTES = 16 * 1024;

    /** A signature by this key (base 58) over the input's message. */
    record Signed(String publicKey, Signature signature) implements Fulfillment {}

    /** The required number of fulfillments, and the fingerprints of the unfulfilled subconditions. */
    record Threshold(List<Fulfillment> fulfilled, List<Fingerprint> others) implements Fulfillment {
        public Threshold {
            fulfilled = List.copyOf(fulfilled);
            others = List.copyOf(others);
            if (fulfilled.isEmpty()) {
                throw new IllegalArgumentException("a threshold fulfillment must contain at least one subfulfillment");
            }
        }
    }

    /** Returns the fingerprint of the condition that this fulfills. */
    default Fingerprint condition() {
        return CryptoConditions.fingerprint(this);
    }

    /** Returns all contained signatures, from left to right. */
    default List<Signed> signatures() {
        if (this instanceof Signed signed) {
            return List.of(signed);
        }
        return ((Threshold) this)
                .fulfilled().stream().flatMap(f -> f.signatures().stream()).toList();
    }

    /** Returns the canonical DER encoding as base64url without padding. */
    default String text() {
        return CryptoConditions.text(this);
    }

    /**
     * Parses a transaction's {@code fulfillment}.
     *
     * @throws MalformedFulfillmentException if the string is not a canonically encoded fulfillment or exceeds the
     *     limits
     */
    static Fulfillment of(String text) {
        return CryptoConditions.read(text);
    }
}
