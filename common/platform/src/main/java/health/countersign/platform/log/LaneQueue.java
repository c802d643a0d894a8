package health.countersign.platform.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The queue of one lane's unprocessed Kafka records. The reader pauses the lane while this queue is full. All lanes of
 * a reader get equal shares of one fixed byte budget. This bounds memory, since there may be hundreds of lanes and
 * decoding multiplies a record's size.
 */
final class LaneQueue {
    private static final int MAX_RECORDS = 2_000;
    private static final long TOTAL_BYTES = 24L * 1024 * 1024;
    private static final int POLL_RECORDS = 500;

    private final Deque<FetchedRecord> waiting = new ArrayDeque<>();
    private long bytes;

    void add(FetchedRecord record) {
        waiting.add(record);
        bytes += record.size();
    }

    /** Removes the next batch: either a run of valid records, or a single invalid record. */
    List<FetchedRecord> take() {
        List<FetchedRecord> poll = new ArrayList<>();
        while (!waiting.isEmpty()
                && poll.size() < POLL_RECORDS
                && (poll.isEmpty() || waiting.peek().isValid())) {
            FetchedRecord next = waiting.poll();
            bytes -= next.size();
            poll.add(next);
            if (!next.isValid()) {
                return poll;
            }
        }
        return poll;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    int size() {
        return waiting.size();
    }

    /**
     * Returns whether the queue has reached its record limit or its share of the byte budget.
     *
     * @param lanes the number of lanes that the reader has
     */
    boolean isFull(int lanes) {
        return waiting.size() >= MAX_RECORDS || bytes >= TOTAL_BYTES / lanes;
    }

    /**
     * Returns whether the queue is at or below half of both its limits.
     *
     * @param lanes the number of lanes that the reader has
     */
    boolean isHalfEmpty(int lanes) {
        return waiting.size() <= MAX_RECORDS / 2 && bytes <= TOTAL_BYTES / lanes / 2;
    }
}
