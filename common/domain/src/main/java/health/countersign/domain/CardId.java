package health.countersign.domain;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** The id of a patient's card: a random UUID in canonical lower-case text, never a medical record number. */
public record CardId(String value) implements Comparable<CardId> {
    public CardId {
        if (!UUID.fromString(value).toString().equals(value)) {
            throw new IllegalArgumentException("a card id must be a UUID in canonical lowercase form");
        }
    }

    public static CardId random() {
        return new CardId(UUID.randomUUID().toString());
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
