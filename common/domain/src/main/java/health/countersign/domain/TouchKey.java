package health.countersign.domain;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * An opaque identifier of an item that a change modifies (touches). An item is a resource, or a one-time event such as
 * paying a claim. A touch key has 16 bytes and is written as 32 lower-case hex digits.
 *
 * <p>Two changes conflict if they modify the same version of the same item. Because changes list their touch keys in
 * their headers, conflicts can be detected without decrypting any content.
 */
public record TouchKey(String hex) implements Comparable<TouchKey> {
    /**
     * The name under which a card's list of parties appears in touches. A change touches this item if it creates the
     * card or replaces the card's parties. Pass the name to {@link #structural} to get the touch key.
     */
    public static final String CARD = "card";

    private static final String RESERVED_PREFIX = "ffffffffffff";

    public TouchKey {
        Hex.require(hex, 16, "a touch key");
    }

    /**
     * Computes the touch key, the opaque identifier under which a change's header lists a modified item. The result is
     * an HMAC of the item's name, with the section's {@code indexKey} as the secret. The name identifies a resource
     * ({@code Observation/123}) or a one-time event ({@code paid|<claim>}).
     */
    public static TouchKey of(byte[] indexKey, String name) {
        return first16(Sha256.hmac(indexKey, name.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Derives the touch key (identifier) of an item that belongs to the card's structure. The item is the card's
     * parties ({@link #CARD}), a section's keys ({@link #keys}) or an erasure ({@link #erasure}). No secret is
     * involved, so anyone can compute the result.
     */
    public static TouchKey structural(CardId card, String name) {
        return first16(Sha256.of(SigningDomain.TOUCH.bytes(List.of(card.value(), name))));
    }

    /** Works like {@link #structural}, but returns a key that no other kind of item may have. */
    static TouchKey reserved(CardId card, String name) {
        return new TouchKey(RESERVED_PREFIX + structural(card, name).hex.substring(RESERVED_PREFIX.length()));
    }

    /** Returns whether this key has the prefix that is reserved for the touch of a {@link Relationship}. */
    boolean isReserved() {
        return hex.startsWith(RESERVED_PREFIX);
    }

    /**
     * Returns the name that stands for a section's encryption keys in a touch. A change has such a touch if it creates
     * or rotates the section's keys. To get the hash that appears in the change's header, pass the name to {@link
     * #structural}.
     */
    public static String keys(Section section) {
        return "keys|" + section.wire();
    }

    /**
     * Returns the name that stands for the erasure of a section in a change's touches. Pass the name to {@link
     * #structural} to get the touch key, the opaque value that appears in the change's header. For the erasure of a
     * whole card, use {@code Section.IDENTITY}.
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
