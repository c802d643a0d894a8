package health.countersign.app.spill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;

/** An unbounded array of longs in a memory-mapped file. An element that was never set is 0. */
public final class MappedLongArray {
    /** The first segment has 512 elements, and each further segment is twice as large, up to 32 MiB. */
    private static final int MIN_SEGMENT_BITS = 9;

    private static final int MAX_SEGMENT_BITS = 22;
    private static final int ZERO_BLOCK_BYTES = 64 * 1024;

    private final FileChannel file;
    private final List<LongBuffer> segments = new ArrayList<>();
    private long capacity;

    MappedLongArray(FileChannel file) {
        this.file = file;
    }

    public synchronized long get(long index) {
        return index < capacity ? segment(index).get(offset(index)) : 0;
    }

    public synchronized void set(long index, long value) {
        while (index >= capacity) {
            grow();
        }
        segment(index).put(offset(index), value);
    }

    /** Returns whether an element is not 0, for arrays that are used as sets. */
    public boolean isSet(long index) {
        return get(index) != 0;
    }

    /** Sets an element to 1, and returns whether it was 0 before. */
    public synchronized boolean mark(long index) {
        boolean wasClear = !isSet(index);
        set(index, 1);
        return wasClear;
    }

    private LongBuffer segment(long index) {
        long shifted = index + (1L << MIN_SEGMENT_BITS);
        int bits = segmentBits(index);
        return segments.get(bits - MIN_SEGMENT_BITS + (int) (shifted >>> bits) - 1);
    }

    private static int offset(long index) {
        return (int) ((index + (1L << MIN_SEGMENT_BITS)) & ((1L << segmentBits(index)) - 1));
    }

    /** Returns the base-2 logarithm of the length of the segment that holds an index. */
    private static int segmentBits(long index) {
        int highestBit = Long.SIZE - 1 - Long.numberOfLeadingZeros(index + (1L << MIN_SEGMENT_BITS));
        return Math.min(MAX_SEGMENT_BITS, highestBit);
    }

    /** Writes the new segment before mapping it, so that a full disk causes an exception here and no fault later. */
    private void grow() {
        long start = capacity * Long.BYTES;
        long bytes = (long) Long.BYTES << segmentBits(capacity);
        ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(bytes, ZERO_BLOCK_BYTES));
        try {
            long written = 0;
            while (written < bytes) {
                zeros.clear().limit((int) Math.min(zeros.capacity(), bytes - written));
                written += file.write(zeros, start + written);
            }
            segments.add(file.map(FileChannel.MapMode.READ_WRITE, start, bytes)
                    .order(ByteOrder.nativeOrder())
                    .asLongBuffer());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        capacity += bytes / Long.BYTES;
    }

    /** Discards all elements. The disk space is freed when the garbage collector has removed the mappings. */
    synchronized void release() {
        segments.clear();
        capacity = 0;
        try {
            file.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
