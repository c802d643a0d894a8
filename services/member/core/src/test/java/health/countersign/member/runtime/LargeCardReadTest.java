package health.countersign.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.CardId;
import health.countersign.platform.http.Cancellation;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the {@link StoreExecutor} schedules reads while one read of a large card is in progress. */
class LargeCardReadTest {
    private static final int LIMIT = ReadMeter.MAX_ORDINARY_ENTRIES;

    private final Vertx vertx = Vertx.vertx();
    private final CardId large = CardId.random();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicBoolean firstHasGone = new AtomicBoolean();
    private final AtomicInteger attempts = new AtomicInteger();
    private Database database;
    private StoreExecutor store;
    private Future<Boolean> first;

    @BeforeEach
    void startLargeRead(@TempDir Path directory) throws Exception {
        database = Database.open(TestStoreFactory.in(directory));
        store = new StoreExecutor(vertx, "test", database);
        AtomicBoolean started = new AtomicBoolean();
        first = store.read(firstHasGone::get, session -> {
            session.meter().onLargeCard(large);
            started.set(true);
            released.join();
            return session.exists("SELECT 1");
        });
        await().untilTrue(started);
    }

    @AfterEach
    void close() throws Exception {
        released.complete(null);
        vertx.close().await(1, TimeUnit.MINUTES);
        database.close();
    }

    @Test
    void ordinaryReadsPassWhileTheQueueIsFull() throws Exception {
        List<Future<Integer>> waiting = fillQueue();

        assertThatThrownBy(() -> result(read("Observation", LIMIT + 1))).hasMessageContaining("card-busy");
        assertThatThrownBy(() -> result(read("Claim", LIMIT / 5 + 1))).hasMessageContaining("card-busy");
        assertThat(result(read("Observation", LIMIT))).isEqualTo(LIMIT);
        Future<Boolean> review = store.read(session -> session.exists("SELECT 1"));
        assertThat(result(review)).isTrue();
        assertThat(waiting).noneMatch(Future::isComplete);

        released.complete(null);
        assertThat(result(Future.all(waiting)).<Integer>list()).containsOnly(LIMIT + 1);
    }

    @Test
    void repeatedQueriesAndOtherCardsDoNotMakeACardLarge() throws Exception {
        Future<Integer> rows = store.read(
                Cancellation.NEVER,
                session -> readRows(session, large, "Observation", LIMIT)
                        + readRows(session, large, "Observation", LIMIT)
                        + readRows(session, CardId.random(), "Observation", LIMIT));

        assertThat(result(rows)).isEqualTo(3 * LIMIT);
    }

    @Test
    void neverRefusesACallerWhoMayNotReadTheCardOrABackgroundJob() throws Exception {
        fillQueue();
        Future<Integer> stranger = store.read(Cancellation.NEVER, session -> {
            session.meter().setReadableCards(card -> false);
            return readRows(session, large, "Observation", LIMIT + 1);
        });
        Future<Integer> job = store.readWithoutRefusal(
                Cancellation.NEVER, session -> readRows(session, large, "Observation", LIMIT + 1));
        awaitAttempts(LargeCardQueue.MAX_WAITING + 3);

        released.complete(null);

        assertThat(List.of(result(stranger), result(job))).containsOnly(LIMIT + 1);
    }

    @Test
    void stopsRunningAndWaitingReadsWhoseCallersHaveGone() throws Exception {
        Future<Integer> abandoned =
                store.read(firstHasGone::get, session -> readRows(session, large, "Observation", LIMIT + 1));
        awaitAttempts(1);

        firstHasGone.set(true);
        released.complete(null);

        assertThatThrownBy(() -> result(first)).hasMessageContaining("unavailable");
        assertThatThrownBy(() -> result(abandoned)).hasMessageContaining("unavailable");
        assertThat(attempts).hasValue(1);
        assertThat(result(read("Observation", LIMIT + 1))).isEqualTo(LIMIT + 1);
    }

    @Test
    void repeatsAReadThatHasCaughtItsInterruption() throws Exception {
        Future<Integer> rows = store.read(Cancellation.NEVER, session -> {
            try {
                return readRows(session, large, "Observation", LIMIT + 1);
            } catch (RuntimeException interrupted) {
                return -1;
            }
        });
        awaitAttempts(1);

        released.complete(null);

        assertThat(result(rows)).isEqualTo(LIMIT + 1);
    }

    /** Starts as many reads as may wait, and one more, whose refusal shows that the others are in the queue. */
    private List<Future<Integer>> fillQueue() {
        List<Future<Integer>> reads = IntStream.rangeClosed(0, LargeCardQueue.MAX_WAITING)
                .mapToObj(each -> read("Observation", LIMIT + 1))
                .toList();
        await().until(() -> reads.stream().anyMatch(Future::failed));
        return reads.stream().filter(each -> !each.failed()).toList();
    }

    private void awaitAttempts(int count) {
        await().until(() -> attempts.get() >= count);
    }

    private Future<Integer> read(String type, int rows) {
        return store.read(Cancellation.NEVER, session -> readRows(session, large, type, rows));
    }

    private int readRows(SqlSession session, CardId card, String type, int rows) {
        try {
            return session.list(
                            "WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ?)"
                                    + " SELECT n FROM numbers",
                            session.metered(card, type, row -> row.getInt(1)),
                            rows)
                    .size();
        } finally {
            attempts.incrementAndGet();
        }
    }

    private static <T> T result(Future<T> future) throws Exception {
        return future.await(1, TimeUnit.MINUTES);
    }
}
