package health.countersign.claims.receivable;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.accounts.account.AccountBook;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.claims.account.BillingReport;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.restriction.RestrictionTestBase;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the first page of each list of receivables in a small and a large store, in turns. No build runs it unless
 * it is named with {@code -Dtest}. It prints times, and asserts only on the rows.
 */
class ReceivablesBenchmark {
    private static final int SMALL = Integer.getInteger("claims.small", 10_000);
    private static final int LARGE = Integer.getInteger("claims.large", 100_000);
    private static final int PAGE_SIZE = 100;
    private static final int WARM_UP_TURNS = 2;
    private static final int TURNS = 9;

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    private Path directory;

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @Test
    void sqlite() throws Exception {
        compare("SQLite", sqliteStore("small-store"), sqliteStore("large-store"));
    }

    @Test
    void postgres() throws Exception {
        try (PostgresTestServer postgres = PostgresTestServer.start()) {
            compare(
                    "PostgreSQL",
                    ReadModelDatabaseSettings.postgres(postgres.fresh()),
                    ReadModelDatabaseSettings.postgres(postgres.fresh()));
        }
    }

    @Test
    void patientWithManyClaims() throws Exception {
        try (ReceivablesBenchmarkStore store = new ReceivablesBenchmarkStore(directory, sqliteStore("store"))) {
            List<CardId> cards = List.of(
                    store.addPatient(0, 300),
                    store.addPatient(1000, 3000),
                    store.addRecurringCare(150),
                    store.addRecurringCare(500));
            for (CardId card : cards) {
                Supplier<PatientClaims> load =
                        () -> store.query(report -> PatientClaims.forReports(report.self(), report.access(), card));
                ClaimIndex index = load.get().index();
                double[] millis = medians(List.of(
                        () -> new AccountBook(index, payment -> false),
                        load,
                        () -> store.query(report -> report.accounts(card).toList()),
                        () -> store.query(report -> report.receivables(card, ReceivableList.ALL, 30)),
                        () -> store.mark(card)));
                System.out.printf(
                        Locale.ROOT,
                        "%,d claims in %,d accounts: AccountBook %.1f ms, with loading %.1f ms, as JSON %.1f ms,"
                                + " as a list %.1f ms, marking the card %.2f ms%n",
                        index.claims().size(),
                        load.get().book().accounts().size(),
                        millis[0],
                        millis[1],
                        millis[2],
                        millis[3],
                        millis[4]);
            }
        }
    }

    private ReadModelDatabaseSettings sqliteStore(String name) throws Exception {
        return TestStoreFactory.empty(directory.resolve(name));
    }

    private void compare(String database, ReadModelDatabaseSettings first, ReadModelDatabaseSettings second)
            throws Exception {
        try (ReceivablesBenchmarkStore small = new ReceivablesBenchmarkStore(directory.resolve("small"), first);
                ReceivablesBenchmarkStore large = new ReceivablesBenchmarkStore(directory.resolve("large"), second)) {
            small.fill(SMALL);
            small.buildIndex(vertx);
            large.fill(LARGE);
            long start = System.nanoTime();
            large.buildIndex(vertx);
            System.out.printf(
                    Locale.ROOT,
                    "%s: indexed %,d claims in %.0f s%n",
                    database,
                    LARGE,
                    (System.nanoTime() - start) / 1e9);
            for (ReceivableList list : ReceivableList.values()) {
                ReceivableQuery query = new ReceivableQuery(list, 30, Optional.empty(), Optional.empty());
                assertThat(measure(list.name(), query, small, large)).isGreaterThanOrEqualTo(PAGE_SIZE);
            }
            Optional<OrganizationId> none = Optional.empty();
            Optional<OrganizationId> hospital = Optional.of(new OrganizationId(RestrictionTestBase.B));
            assertThat(measure(
                            "OVERDUE, none", new ReceivableQuery(ReceivableList.OVERDUE, 90, none, none), small, large))
                    .isZero();
            assertThat(measure(
                            "OPEN, no author",
                            new ReceivableQuery(ReceivableList.OPEN, 30, hospital, none),
                            small,
                            large))
                    .isZero();
        }
    }

    /** Prints the times of a query, and returns the number of rows on the large store's first page. */
    private static int measure(
            String name, ReceivableQuery query, ReceivablesBenchmarkStore small, ReceivablesBenchmarkStore large) {
        Function<BillingReport, Integer> page =
                report -> query.page(report, Optional.empty(), PAGE_SIZE).rows().size();
        double[] millis = medians(List.of(() -> small.query(page), () -> large.query(page)));
        int rows = large.query(page);
        System.out.printf(
                Locale.ROOT,
                "%-16s %7.1f ms (%3d rows) %7.1f ms (%3d rows)  ratio %.2f%n",
                name,
                millis[0],
                small.query(page),
                millis[1],
                rows,
                millis[1] / millis[0]);
        return rows;
    }

    /** Runs the tasks in turns, and returns the median time of each in milliseconds. */
    private static double[] medians(List<Supplier<?>> tasks) {
        double[][] millis = new double[tasks.size()][WARM_UP_TURNS + TURNS];
        for (int turn = 0; turn < WARM_UP_TURNS + TURNS; turn++) {
            for (int task = 0; task < tasks.size(); task++) {
                long start = System.nanoTime();
                assertThat(tasks.get(task).get()).isNotNull();
                millis[task][turn] = (System.nanoTime() - start) / 1e6;
            }
        }
        return Stream.of(millis)
                .mapToDouble(times ->
                        DoubleStream.of(times).skip(WARM_UP_TURNS).sorted().toArray()[TURNS / 2])
                .toArray();
    }
}
