package health.countersign.validator.writer;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Digest;
import health.countersign.domain.Event;
import health.countersign.domain.Event.BatchCommitted;
import health.countersign.domain.LedgerTransactionPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CommitEventOutboxTest {
    private final CommitEventOutbox outbox = new CommitEventOutbox(0, 0);
    private Instant now = Instant.EPOCH;

    @Test
    void publishesEachCommitOnceAndInOrder() {
        commit(1, 3);

        assertThat(publish()).containsExactly(1L, 2L, 3L);
        read(1, 3);
        passTimeout();
        assertThat(publish()).isEmpty();
    }

    @Test
    void skipsCommitsThatAnotherProcessPublished() {
        read(1, 1);
        commit(1, 3);
        read(2, 2);

        assertThat(publish()).containsExactly(3L);
    }

    @Test
    void skipsCommitsThatRetentionDeletedButFillsGaps() {
        read(3, 3);
        read(5, 5);
        commit(1, 5);

        assertThat(publish()).containsExactly(4L);
    }

    @Test
    void republishesTruncatedCommitEvenIfItsSuccessorIsReadFirst() {
        commit(1, 2);
        publish();
        read(1, 2);
        commit(3, 3);
        publish();

        outbox.onTruncated(2);
        outbox.onRead(3, 2);

        assertThat(publish()).containsExactly(2L);
    }

    @Test
    void republishesCommitThatWasLostWithoutDetectedTruncation() {
        commit(1, 3);
        publish();

        read(1, 1);
        read(3, 3);

        assertThat(publish()).containsExactly(2L);
    }

    @Test
    void detectsLossIfSuccessorIsReadBeforeItsAcknowledgment() {
        commit(1, 1);
        publish();
        commit(2, 2);

        read(2, 2);
        outbox.onAcknowledged(2, now);

        assertThat(publish()).containsExactly(1L);
    }

    @Test
    void republishesLostCommitsAtTheEndOfTheLogAfterTimeout() {
        commit(1, 3);
        publish();
        assertThat(publish()).isEmpty();

        passTimeout();

        assertThat(publish()).containsExactly(1L);
        read(1, 1);
        assertThat(publish()).containsExactly(2L, 3L);
    }

    @Test
    void evictsOnlyOldCommitsThatWereReadBack() {
        int count = 3 * CommitEventOutbox.RETAINED_EVENTS;
        commit(1, count);
        publish();
        assertThat(outbox.evict()).isZero();

        read(1, count);
        long evicted = outbox.evict();

        assertThat(evicted).isEqualTo(count - CommitEventOutbox.RETAINED_EVENTS);
        assertThat(outbox.offsetOf(evicted)).isEqualTo(evicted);
        outbox.onTruncated(0);
        assertThat(publish()).hasSize(CommitEventOutbox.RETAINED_EVENTS).startsWith(evicted + 1);
    }

    private void commit(long first, long last) {
        LongStream.rangeClosed(first, last).forEach(seq -> {
            LedgerTransactionPosition position = new LedgerTransactionPosition(0, seq, "0".repeat(64), seq);
            outbox.add(seq, List.of(new BatchCommitted(position, Digest.ofBytes(new byte[32]), List.of())));
        });
    }

    /** Reads the commits from Kafka, each at the offset that equals its sequence number. */
    private void read(long first, long last) {
        LongStream.rangeClosed(first, last).forEach(seq -> outbox.onRead(seq, seq));
    }

    private List<Long> publish() {
        List<Long> published = new ArrayList<>();
        for (Optional<List<Event>> next = outbox.next(now); next.isPresent(); next = outbox.next(now)) {
            long seq = ((BatchCommitted) next.get().get(0)).position().seq();
            outbox.onAcknowledged(seq, now);
            published.add(seq);
        }
        return published;
    }

    private void passTimeout() {
        now = now.plus(CommitEventOutbox.READ_BACK_TIMEOUT).plusSeconds(1);
    }
}
