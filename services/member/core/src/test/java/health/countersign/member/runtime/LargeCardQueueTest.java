package health.countersign.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import health.countersign.domain.CardId;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LargeCardQueueTest {
    private final CardId busy = CardId.random();
    private final CardId other = CardId.random();
    private final LargeCardQueue queue = new LargeCardQueue(Duration.ofHours(1));
    private final Logger logger = (Logger) LoggerFactory.getLogger(LargeCardQueue.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void takeTurn() {
        log.start();
        logger.addAppender(log);
        assertThat(queue.tryAcquire()).isTrue();
    }

    @AfterEach
    void restoreLogger() {
        logger.detachAppender(log);
    }

    @Test
    void cardsTakeTurns() {
        List<String> order = new ArrayList<>();
        for (String name : List.of("busy 1", "busy 2", "busy 3", "other")) {
            CardId card = name.equals("other") ? other : busy;
            assertThat(queue.acquire(card, Cancellation.NEVER).thenRun(() -> order.add(name)))
                    .isNotDone();
        }

        IntStream.range(0, 4).forEach(turn -> queue.release());

        assertThat(order).containsExactly("busy 1", "other", "busy 2", "busy 3");
        assertThat(queue.tryAcquire()).isFalse();
        queue.release();
        assertThat(queue.tryAcquire()).isTrue();
    }

    @Test
    void refusesAndLogsOnlyTheCardThatHasTooManyWaitingReads() {
        fill(Cancellation.NEVER);

        assertBusy(queue.acquireOrRefuse(busy, Cancellation.NEVER));
        assertThat(log.list)
                .singleElement()
                .satisfies(
                        event -> assertThat(event.getKeyValuePairs().toString()).contains(busy.value()));
        assertThat(queue.acquireOrRefuse(other, Cancellation.NEVER)).isNotDone();
        assertThat(queue.acquire(busy, Cancellation.NEVER)).isNotDone();
    }

    @Test
    void readsOfCallersWhoHaveGoneDoNotCountAgainstTheLimit() {
        fill(() -> true);

        assertThat(queue.acquireOrRefuse(busy, Cancellation.NEVER)).isNotDone();
    }

    @Test
    void refusesAReadThatWaitsTooLongAndDoesNotGiveItTheTurn() {
        LargeCardQueue impatient = new LargeCardQueue(Duration.ofMillis(1));
        assertThat(impatient.tryAcquire()).isTrue();

        CompletableFuture<Void> turn = impatient.acquireOrRefuse(busy, Cancellation.NEVER);
        await().until(() -> turn.isDone() && !log.list.isEmpty());
        impatient.release();

        assertBusy(turn);
        assertThat(impatient.tryAcquire()).isTrue();
    }

    private void fill(Cancellation cancellation) {
        for (int i = 0; i < LargeCardQueue.MAX_WAITING; i++) {
            assertThat(queue.acquireOrRefuse(busy, cancellation)).isNotDone();
        }
    }

    private static void assertBusy(CompletableFuture<Void> turn) {
        assertThatThrownBy(() -> turn.getNow(null)).cause().isInstanceOfSatisfying(ProblemException.class, refusal -> {
            assertThat(refusal.problem().code()).isEqualTo("card-busy");
            assertThat(refusal.problem().retryable()).isTrue();
        });
    }
}
