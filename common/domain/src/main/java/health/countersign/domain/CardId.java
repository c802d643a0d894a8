package health.countersign.domain;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The id of a card: a UUID in canonical lower-case text. A patient's card has a random id, never a medical record
 * number. The id of a provider directory is derived from its owner.
 */
public record CardId(String value) implements Comparable<CardId> {
    /** The start of every directory id. */
    public static final String DIRECTORY_PREFIX = "00000000-";

    private static final int VERSION_INDEX = 14;

    public CardId {
        if (!UUID.fromString(value).toString().equals(value)) {
            throw new IllegalArgumentException("a card id must be a UUID in canonical lowercase form");
        }
    }

    public static CardId random() {
        return new CardId(UUID.randomUUID().toString());
    }

    /** Returns the id of the card that holds a member's provider directory. It is a version 8 UUID (RFC 9562). */
    public static CardId directoryOf(OrganizationId owner) {
        String hash = Digest.of(("countersign/directory/" + owner.value()).getBytes(StandardCharsets.UTF_8))
                .hex();
        return new CardId("%s%s-8%s-8%s-%s"
                .formatted(
                        DIRECTORY_PREFIX,
                        hash.substring(0, 4),
                        hash.substring(4, 7),
                        hash.substring(7, 10),
                        hash.substring(10, 22)));
    }

    /** Returns whether this id is reserved for a provider directory. A random id never is. */
    public boolean isDirectory() {
        return value.startsWith(DIRECTORY_PREFIX) && value.charAt(VERSION_INDEX) == '8';
    }

    /**
     * Returns the lane of this card: the first 8 bytes of SHA-256(id) as an unsigned number, modulo the number of
     * lanes.
     */
    public int lane(int lanes) {
        long first = ByteBuffer.wrap(Sha256.of(value.getBytes(StandardCharsets.UTF_8)))
                .getLong();
        return (int) Long.remainderUnsigned(first, lanes);
    }

    @Override
    public int compareTo(CardId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
