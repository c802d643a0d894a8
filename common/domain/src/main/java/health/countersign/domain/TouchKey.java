package health.countersign.domain;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * An opaque identifier of something that a change touches: a resource, or a one-time event such as paying a claim. It
 * is 16 bytes, written as 32 lower-case hex digits. Two changes conflict if they modify the same version of the same
 * key, so conflicts can be detected without reading the content.
 */
public record TouchKey(String hex) implements Comparable<TouchKey> {
    /**
     * The string from which the touch key for a card's list of parties is derived. A change lists that key among its
     * touches when it creates the card or replaces its parties.
     */
    public static final String CARD = "card";

    public TouchKey {
        Hex.require(hex, 16, "a touch key");
    }

    /**
     * Derives a touch key from a name, using the section's secret index key. The name identifies a resource ({@code
     * Observation/123}) or a one-time event ({@code paid|<claim>}).
     */
    public static TouchKey of(byte[] indexKey, String name) {
        return first16(Sha256.hmac(indexKey, name.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Derives the touch key (identifier) of a card-level item. The item is the card's parties ({@link #CARD}), a
     * section's keys ({@link #keys}) or an erasure ({@link #erasure}). No secret is involved, so anyone can compute the
     * result.
     */
    public static TouchKey structural(CardId card, String name) {
        return first16(Sha256.of(SigningDomain.TOUCH.bytes(List.of(card.value(), name))));
    }

    /**
     * Returns the string from which the touch key (identifier) for a section's encryption keys is derived. A change
     * lists that identifier among its touches when it creates or rotates the encryption keys.
     */
    public static String keys(Section section) {
        return "keys|" + section.wire();
    }

    /**
     * Returns the string from which the touch key (identifier) for the erasure of a section is derived. For the erasure
     * of a whole card, pass {@code Section.IDENTITY}.
     */
    public static String erasure(Section section) {
        return "erasure|" + section.wire();
    }

    private static TouchKey first16(byte[] digest) {
        return new TouchKey(Hex.of(Arrays.copyOf(digest, 16)));
    }

    @Override
    public int compareTo(TouchKey other) {
        return hex.compareTo(other.hex);
    }

    @Override
    public String toString() {
        return hex;
    }
}
