package health.countersign.app.spill;

import java.util.stream.LongStream;

/** Append-only lists of longs in memory-mapped files. Each list is identified by a small non-negative number. */
public final class MappedListTable {
    private final MappedLongArray heads;
    private final MappedLongArray tails;
    private final MappedLongArray values;
    private final MappedLongArray successors;
    private long nodes;

    MappedListTable(ScratchSpace space) {
        this.heads = space.newArray();
        this.tails = space.newArray();
        this.values = space.newArray();
        this.successors = space.newArray();
    }

    public synchronized void add(long list, long value) {
        nodes++;
        values.set(nodes, value);
        if (isEmpty(list)) {
            heads.set(list, nodes);
        } else {
            successors.set(tails.get(list), nodes);
        }
        tails.set(list, nodes);
    }

    public boolean isEmpty(long list) {
        return !heads.isSet(list);
    }

    /** Returns the values in insertion order. The stream includes values that are added while it is consumed. */
    public LongStream stream(long list) {
        return LongStream.iterate(heads.get(list), node -> node != 0, successors::get)
                .map(values::get);
    }
}
