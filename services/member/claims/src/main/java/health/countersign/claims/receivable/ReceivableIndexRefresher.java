package health.countersign.claims.receivable;

import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.store.receivable.StaleReceivableTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A periodic task that recomputes the index of receivables for the cards that have changed. A card is recomputed only
 * after it has stayed unchanged between two runs, so that an import does not recompute it for each claim.
 */
public final class ReceivableIndexRefresher {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_CARDS_PER_RUN = 2000;
    private static final int CARDS_PER_TRANSACTION = 25;

    private final LocalMember self;
    private final StoreExecutor store;
    private final InstantSource clock;
    private Set<StaleReceivableTable.Mark> previousMarks = Set.of();

    public ReceivableIndexRefresher(LocalMember self, StoreExecutor store, InstantSource clock) {
        this.self = self;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Starts the task.
     *
     * @param caughtUp whether the read model is current. While it catches up, the same cards change again and again.
     */
    public void start(PeriodicTaskScheduler periodicTasks, BooleanSupplier caughtUp) {
        periodicTasks.every(
                INTERVAL, "index the receivables", () -> caughtUp.getAsBoolean() ? run() : Future.succeededFuture());
    }

    /** Recomputes the cards whose marks have not changed since the previous run. */
    public Future<Void> run() {
        return store.read(session -> new ReceivableIndex(self, session).hasUnmarkedChanges())
                .compose(unmarked -> unmarked
                        ? store.update(session -> new ReceivableIndex(self, session).markChanges())
                        : Future.succeededFuture())
                .compose(v -> pendingMarks())
                .compose(marks -> {
                    List<StaleReceivableTable.Mark> settled =
                            marks.stream().filter(previousMarks::contains).toList();
                    return settled.isEmpty()
                            ? Future.succeededFuture(marks)
                            : SequentialFutures.each(batches(settled), this::refresh)
                                    .compose(v -> pendingMarks());
                })
                .map(marks -> {
                    previousMarks = Set.copyOf(marks);
                    return null;
                });
    }

    private Future<List<StaleReceivableTable.Mark>> pendingMarks() {
        return store.read(session -> new StaleReceivableTable(session).pending(MAX_CARDS_PER_RUN));
    }

    private static <T> List<List<T>> batches(List<T> items) {
        return IntStream.iterate(0, from -> from < items.size(), from -> from + CARDS_PER_TRANSACTION)
                .mapToObj(from -> items.subList(from, Math.min(items.size(), from + CARDS_PER_TRANSACTION)))
                .toList();
    }

    private Future<Void> refresh(List<StaleReceivableTable.Mark> marks) {
        return store.read(session -> marks.stream()
                        .map(mark -> new ReceivableIndex(self, session).compute(mark, clock.instant()))
                        .toList())
                .compose(
                        updates -> store.update(session -> updates.forEach(new ReceivableIndex(self, session)::store)));
    }
}
