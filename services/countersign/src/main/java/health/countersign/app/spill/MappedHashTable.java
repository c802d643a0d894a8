package health.countersign.app.spill;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.LongUnaryOperator;

/**
 * A map from strings to nonzero longs in a memory-mapped file, with linear probing. The value 0 means that a key is
 * absent. A key is stored as the first 128 bits of its SHA-256 hash, which makes a collision practically impossible.
 */
public final class MappedHashTable {
    private static final int HIGH = 0;
    private static final int LOW = 1;
    private static final int VALUE = 2;
    private static final int SLOT_LENGTH = 3;
    private static final int INITIAL_BITS = 7;

    private final ScratchSpace space;
    private final MessageDigest sha256 = Sha256.newDigest();
    private MappedLongArray slots;
    private int bits = INITIAL_BITS;
    private long size;

    MappedHashTable(ScratchSpace space) {
        this.space = space;
        this.slots = space.newArray();
    }

    /** Returns the value of a key, or 0. */
    public long get(String key) {
        return update(key, value -> value);
    }

    /** Stores the value unless the key has one, and returns the value that the key has afterward. */
    public long putIfAbsent(String key, long value) {
        return update(key, old -> old == 0 ? value : old);
    }

    /**
     * Replaces the value of a key, and returns the new value.
     *
     * @param change receives the current value, or 0; it may return 0 only if it received 0
     */
    public synchronized long update(String key, LongUnaryOperator change) {
        ByteBuffer hash = ByteBuffer.wrap(sha256.digest(key.getBytes(UTF_8)));
        long high = hash.getLong();
        long low = hash.getLong();
        long slot = find(high, low);
        long old = slots.get(slot + VALUE);
        long value = change.applyAsLong(old);
        if (value != old) {
            write(slot, high, low, value);
        }
        if (old == 0 && value != 0) {
            size++;
            growIfCrowded();
        }
        return value;
    }

    /** Returns the position of the slot that holds a hash, or of the free slot in which the hash belongs. */
    private long find(long high, long low) {
        // The highest bits select the slot, so that growing reads and writes the files sequentially.
        long slot = (high >>> (Long.SIZE - bits)) * SLOT_LENGTH;
        while (slots.isSet(slot + VALUE) && (slots.get(slot + HIGH) != high || slots.get(slot + LOW) != low)) {
            slot = (slot + SLOT_LENGTH) % length();
        }
        return slot;
    }

    private long length() {
        return (long) SLOT_LENGTH << bits;
    }

    private void write(long slot, long high, long low, long value) {
        slots.set(slot + HIGH, high);
        slots.set(slot + LOW, low);
        slots.set(slot + VALUE, value);
    }

    private void growIfCrowded() {
        if (size * 4 <= 3L << bits) {
            return;
        }
        MappedLongArray old = slots;
        long oldLength = length();
        slots = space.newArray();
        bits++;
        for (long slot = 0; slot < oldLength; slot += SLOT_LENGTH) {
            if (old.isSet(slot + VALUE)) {
                long high = old.get(slot + HIGH);
                long low = old.get(slot + LOW);
                write(find(high, low), high, low, old.get(slot + VALUE));
            }
        }
        old.release();
    }
}
