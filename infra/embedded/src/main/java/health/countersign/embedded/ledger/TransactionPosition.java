package health.countersign.embedded.ledger;

import java.nio.ByteBuffer;
import java.util.Comparator;

/** The position of a transaction in the chain. */
record TransactionPosition(long height, int index) implements Comparable<TransactionPosition> {
    static final int BYTES = Long.BYTES + Integer.BYTES;
    /** A position that sorts after all others. */
    static final TransactionPosition LAST = new TransactionPosition(Long.MAX_VALUE, Integer.MAX_VALUE);

    private static final Comparator<TransactionPosition> ORDER =
            Comparator.comparingLong(TransactionPosition::height).thenComparingInt(TransactionPosition::index);

    static TransactionPosition from(byte[] bytes, int offset) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, BYTES);
        return new TransactionPosition(buffer.getLong(), buffer.getInt());
    }

    ByteBuffer writeTo(ByteBuffer buffer) {
        return buffer.putLong(height).putInt(index);
    }

    @Override
    public int compareTo(TransactionPosition other) {
        return ORDER.compare(this, other);
    }
}
