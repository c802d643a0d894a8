package health.countersign.claims.confidential;

import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.citation.ClaimCitationCollector;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.ClaimCheckQueue;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that makes committed claims confidential after their care has been labeled. Each organization writes
 * the new versions of its own entries, so the payer's responses follow once the claim's new version is committed.
 */
public record ClaimRestrictionProposer(
        LocalMember self,
        StoreExecutor store,
        Submitter submitter,
        ClaimCitationCollector citations,
        InstantSource clock) {
    private static final int BATCH_SIZE = 20;

    /** The wait for this organization's undecided changes to a card. */
    private static final Duration PENDING_DELAY = Duration.ofSeconds(2);

    /** The wait after a transient failure, such as an unavailable hospital. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** The wait before a change is proposed again that could not be signed or was not committed. */
    private static final Duration REFUSAL_DELAY = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(ClaimRestrictionProposer.class);

    /**
     * Starts the task.
     *
     * @param caughtUp whether the read model is current. An outdated one could show a label that has been removed.
     */
    public void start(PeriodicTaskScheduler periodicTasks, BooleanSupplier caughtUp) {
        periodicTasks.every(
                Duration.ofMillis(500),
                "make billed care confidential",
                () -> caughtUp.getAsBoolean() ? checkDueCards() : Future.succeededFuture());
    }

    private Future<?> checkDueCards() {
        return store.read(session -> new ClaimCheckQueue(session).due(clock.instant(), BATCH_SIZE))
                .compose(due -> SequentialFutures.each(due, this::check));
    }

    private Future<Void> check(ClaimCheckQueue.DueCheck check) {
        return store.read(session -> planners(session, check).anyMatch(ClaimRestrictionPlanner::hasPendingChange))
                .compose(pending -> pending ? Future.succeededFuture(Optional.of(PENDING_DELAY)) : proposeAll(check))
                .otherwise(failure -> {
                    PeriodicTaskScheduler.logFailure("check whether a card's claims are confidential", failure);
                    return Optional.of(RETRY_DELAY);
                })
                .compose(delay -> store.update(session -> delay.ifPresentOrElse(
                        wait -> new ClaimCheckQueue(session)
                                .defer(check, clock.instant().plus(wait)),
                        () -> new ClaimCheckQueue(session).remove(check))));
    }

    /** Returns the delay until the next check. A card stays in the queue until a check finds nothing to do. */
    private Future<Optional<Duration>> proposeAll(ClaimCheckQueue.DueCheck check) {
        return store.read(session -> planners(session, check)
                        .flatMap(planner -> planner.candidates().stream())
                        .toList())
                .compose(candidates -> check.labeled()
                        ? citations.reassess(candidates, clock.instant())
                        : Future.succeededFuture(candidates))
                .compose(assessed -> SequentialFutures.map(
                        assessed,
                        candidate -> store.read(session ->
                                        new ClaimRestrictionPlanner(self, session, candidate.card()).plan(candidate))
                                .compose(changes -> SequentialFutures.each(changes, this::propose)
                                        .map(!changes.isEmpty()))))
                .map(proposed -> proposed.contains(true) ? Optional.of(REFUSAL_DELAY) : Optional.<Duration>empty());
    }

    /** An entry that cannot be made confidential must not hold up the card's other entries. */
    private Future<Void> propose(Submission change) {
        return submitter
                .enqueue(
                        change,
                        (session, id) -> WriteAuditor.recordAutomatic(session, self.id(), clock.instant(), change, id))
                .<Void>mapEmpty()
                .recover(failure -> {
                    if (!(failure instanceof ProblemException refused)
                            || refused.problem().retryable()) {
                        return Future.failedFuture(failure);
                    }
                    LOG.atWarn()
                            .addKeyValue("card", change.card())
                            .addKeyValue("code", refused.problem().code())
                            .log("failed to make a billed entry confidential; retrying");
                    return Future.succeededFuture();
                });
    }

    private Stream<ClaimRestrictionPlanner> planners(SqlSession session, ClaimCheckQueue.DueCheck check) {
        return new LinkedCardFinder(session)
                .of(check.card()).stream().map(card -> new ClaimRestrictionPlanner(self, session, card));
    }
}
