package health.countersign.member.restriction;

import health.countersign.domain.CardId;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.RestrictionCheckQueue;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Finds the stored refusals that no header has published, such as those that release 0.5.0 only recorded, and queues
 * their cards for {@link RestrictionChangeProposer}. It scans after each start, and repeats the scan until it finds
 * none, because a replica that still runs 0.5.0 empties the queue without acting on it. Confined to one event loop.
 */
public final class StoredRefusalScanner {
    private static final int BATCH_SIZE = 200;
    private static final Duration PAUSE = Duration.ofMinutes(5);

    private final LocalMember self;
    private final StoreExecutor store;
    private final InstantSource clock;
    private List<CardId> remaining = List.of();
    private Instant nextScan = Instant.MIN;

    public StoredRefusalScanner(LocalMember self, StoreExecutor store, InstantSource clock) {
        this.self = self;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Starts the task.
     *
     * @param caughtUp whether the read model is current
     */
    public void start(PeriodicTaskScheduler periodicTasks, BooleanSupplier caughtUp) {
        periodicTasks.every(
                Duration.ofMillis(250),
                "scan the stored Consents",
                () -> caughtUp.getAsBoolean() ? step() : Future.succeededFuture());
    }

    private Future<?> step() {
        if (!remaining.isEmpty()) {
            return scanBatch();
        }
        if (clock.instant().isBefore(nextScan)) {
            return Future.succeededFuture();
        }
        return store.read(session -> new RestrictionCheckQueue(session).cardsWithConsents())
                .onSuccess(cards -> {
                    remaining = cards;
                    nextScan = Instant.MAX;
                });
    }

    private Future<?> scanBatch() {
        List<CardId> batch = remaining.subList(0, Math.min(BATCH_SIZE, remaining.size()));
        return store.read(session -> unpublished(session, batch))
                .compose(found -> found.isEmpty() ? Future.succeededFuture() : schedule(found))
                .onSuccess(v -> remaining = remaining.subList(batch.size(), remaining.size()));
    }

    private List<CardId> unpublished(SqlSession session, List<CardId> cards) {
        return cards.stream()
                .filter(card -> new RestrictionPlanner(self, session, card)
                        .next(clock.instant())
                        .isPresent())
                .toList();
    }

    private Future<Void> schedule(List<CardId> cards) {
        nextScan = clock.instant().plus(PAUSE);
        return store.update(
                session -> cards.forEach(card -> new RestrictionCheckQueue(session).schedule(card, clock.instant())));
    }
}
