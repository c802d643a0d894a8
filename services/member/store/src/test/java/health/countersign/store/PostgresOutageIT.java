package health.countersign.store;

import static health.countersign.processes.Eventually.until;
import static health.countersign.processes.Eventually.waitFor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import health.countersign.processes.LongRunning;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.PostgresSettings.Timeouts;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import health.countersign.store.engine.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/**
 * Tests the store under PostgreSQL failures. The tests cover a killed, stopped or paused server, contention between
 * replicas for the write lock, and exhausted connection pools.
 */
@LongRunning
class PostgresOutageIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Timeouts SHORT_TIMEOUTS =
            new Timeouts(SHORT, SHORT, SHORT, Duration.ofSeconds(30), Duration.ofSeconds(2), TIMEOUT);

    private static final int CONCURRENT_WRITES = 20;

    @AutoClose
    private static PostgresTestServer postgres;

    private PostgresSettings settings;

    @AutoClose
    private Database database;

    @BeforeAll
    static void start() {
        postgres = PostgresTestServer.start();
    }

    @BeforeEach
    void open() throws Exception {
        settings = postgres.fresh(SHORT_TIMEOUTS, 1);
        database = Database.open(ReadModelDatabaseSettings.postgres(settings));
    }

    /** The sequence numbers of the writes that were acknowledged and of those that failed. */
    private record WriteResults(Set<Integer> done, Set<Integer> failed) {}

    @RepeatedTest(5)
    void killedServerRetainsExactlyTheAcknowledgedWrites() throws Exception {
        AtomicBoolean stop = new AtomicBoolean();
        AtomicInteger acknowledged = new AtomicInteger();
        CompletableFuture<WriteResults> writing = CompletableFuture.supplyAsync(() -> writeUntil(stop, acknowledged));
        until(() -> acknowledged.get() > 500);

        postgres.server().kill();
        postgres.server().restart();
        int before = acknowledged.get();
        until(() -> acknowledged.get() > before + 500);
        stop.set(true);

        WriteResults results = writing.join();
        assertThat(retryUntilAvailable(this::numbers)).doesNotHaveDuplicates().hasSameElementsAs(results.done());
        assertThat(results.failed()).doesNotContainAnyElementsOf(results.done());
    }

    @Test
    void failsWhileServerIsStoppedAndReconnects() throws Exception {
        put(1).get();
        postgres.server().stop();
        try {
            assertThatThrownBy(() -> put(2).get()).hasCauseInstanceOf(StoreUnavailableException.class);
            assertThatThrownBy(this::numbers).isInstanceOf(StoreUnavailableException.class);
        } finally {
            postgres.server().restart();
        }

        assertThat(retryUntilAvailable(this::numbers)).containsExactly(1);
        retryUntilAvailable(() -> put(3).get());
        assertThat(numbers()).containsExactly(1, 3);
    }

    @Test
    void aServiceThatStartsBeforeItsServerWaitsForIt() throws Exception {
        postgres.server().stop();
        CompletableFuture<Database> opening = CompletableFuture.supplyAsync(this::openAgain);

        postgres.server().restart();

        try (Database opened = opening.get()) {
            assertThat(opened.generation()).isEqualTo(database.generation());
        }
    }

    @Test
    void timesOutWhileServerIsPausedAndRecovers() throws Exception {
        put(1).get();
        postgres.server().pause();
        try {
            assertThatThrownBy(() -> put(2).get()).hasCauseInstanceOf(StoreException.class);
        } finally {
            postgres.server().resume();
        }

        retryUntilAvailable(() -> put(3).get());
        assertThat(retryUntilAvailable(this::numbers)).containsExactly(1, 3);
    }

    @Test
    void anEmptyPoolFailsReadersUntilAConnectionIsFree() {
        CountDownLatch free = new CountDownLatch(1);
        CountDownLatch taken = new CountDownLatch(1);
        CompletableFuture<Boolean> reader = CompletableFuture.supplyAsync(() -> database.read(session -> {
            taken.countDown();
            return waitFor(free);
        }));
        waitFor(taken);

        assertThatThrownBy(this::numbers).isInstanceOf(StoreException.class);
        free.countDown();

        assertThat(reader.join()).isTrue();
        assertThat(numbers()).isEmpty();
    }

    @Test
    void statementTimeoutFailsOnlyItsOwnWrite() throws Exception {
        CompletableFuture<Boolean> slow = database.write(session -> session.exists("SELECT pg_sleep(60)"));
        CompletableFuture<Integer> quick = put(1);

        assertThatThrownBy(slow::get)
                .hasCauseInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("57014");
        assertThat(quick.get()).isEqualTo(1);
        assertThat(numbers()).containsExactly(1);
    }

    @Test
    void replicaTimesOutWaitingForWriteLock() throws Exception {
        CountDownLatch free = new CountDownLatch(1);
        CountDownLatch taken = new CountDownLatch(1);
        try (Database other = openAgain()) {
            CompletableFuture<Boolean> lockHolder = other.write(session -> {
                put(session, 1);
                taken.countDown();
                return waitFor(free);
            });
            waitFor(taken);

            assertThatThrownBy(() -> put(2).get()).hasCauseInstanceOf(StoreUnavailableException.class);
            free.countDown();

            assertThat(lockHolder.get()).isTrue();
            put(3).get();
            assertThat(numbers()).containsExactly(1, 3);
        }
    }

    @Test
    void writesOfReplicasAreSerialized() throws Exception {
        List<CompletableFuture<Integer>> writes = new ArrayList<>();
        try (Database other = openAgain();
                Database third = openAgain()) {
            for (int i = 0; i < 300; i++) {
                Database one = i % 2 == 0 ? other : third;
                writes.add(one.write(session -> put(session, highest(session) + 1)));
            }
            CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new)).get();
        }

        assertThat(numbers()).hasSize(300).contains(1, 300);
    }

    /**
     * Writes until {@code stop} is set. Several writes run concurrently, so that killing the server always interrupts
     * some of them.
     */
    private WriteResults writeUntil(AtomicBoolean stop, AtomicInteger acknowledged) {
        WriteResults results = new WriteResults(new HashSet<>(), new HashSet<>());
        for (int first = 1; !stop.get(); first += CONCURRENT_WRITES) {
            List<CompletableFuture<Integer>> writes = IntStream.range(first, first + CONCURRENT_WRITES)
                    .mapToObj(this::put)
                    .toList();
            for (int i = 0; i < CONCURRENT_WRITES; i++) {
                (succeeded(writes.get(i)) ? results.done() : results.failed()).add(first + i);
            }
            acknowledged.set(results.done().size());
        }
        return results;
    }

    private static boolean succeeded(CompletableFuture<Integer> work) {
        try {
            return work.join() == 1;
        } catch (CompletionException e) {
            assertThat(e).hasCauseInstanceOf(StoreException.class);
            return false;
        }
    }

    private CompletableFuture<Integer> put(int number) {
        return database.write(session -> put(session, number));
    }

    private static int put(SqlSession session, int number) {
        return session.update("INSERT INTO meta (name, value) VALUES (?, ?)", "n" + number, String.valueOf(number));
    }

    private static int highest(SqlSession session) {
        return session.one("SELECT MAX(CAST(value AS INTEGER)) FROM meta WHERE name LIKE 'n%'", row -> row.getInt(1))
                .orElse(0);
    }

    private List<Integer> numbers() {
        return database.read(session -> session.list(
                "SELECT CAST(value AS INTEGER) FROM meta WHERE name LIKE 'n%' AND name <> 'generation' ORDER BY 1",
                row -> row.getInt(1)));
    }

    /**
     * Retries the work while the database is unavailable, as real callers do. Retries are needed because the connection
     * pool reconnects with increasing delays.
     */
    private static <T> T retryUntilAvailable(Callable<T> work) {
        return await().atMost(TIMEOUT)
                .ignoreExceptionsMatching(failure -> failure instanceof StoreUnavailableException
                        || failure.getCause() instanceof StoreUnavailableException)
                .until(work, done -> true);
    }

    private Database openAgain() {
        try {
            return Database.open(ReadModelDatabaseSettings.postgres(settings));
        } catch (Exception e) {
            // Rethrow unchecked, so that the calling test fails.
            throw new IllegalStateException(e);
        }
    }
}
