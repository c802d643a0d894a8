package health.countersign.member.restriction;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.card.WithheldChangeApplier;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.RestrictionCheckQueue;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.TouchVersionTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that proposes the changes that {@link RestrictionPlanner} computes. The parties of a card take turns,
 * so a restriction is carried out even if the first of them is unavailable.
 */
public record RestrictionChangeProposer(
        LocalMember self, StoreExecutor store, Submitter submitter, InstantSource clock) {

    private static final int BATCH_SIZE = 50;

    /** How much longer each party waits than the one before it, and how long a party waits before it tries again. */
    private static final Duration TURN = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(RestrictionChangeProposer.class);

    /**
     * Starts the task.
     *
     * @param caughtUp whether the read model is current. An outdated one could show a restriction that has ended.
     */
    public void start(PeriodicTaskScheduler periodicTasks, BooleanSupplier caughtUp) {
        periodicTasks.every(
                Duration.ofMillis(500),
                "carry out patients' restrictions",
                () -> caughtUp.getAsBoolean() ? checkDueCards() : Future.succeededFuture());
    }

    private Future<?> checkDueCards() {
        return store.read(session -> new RestrictionCheckQueue(session).due(clock.instant(), 1))
                .compose(due -> due.isEmpty()
                        ? Future.succeededFuture(List.<OutboxRecord>of())
                        : store.write(this::signDueChanges))
                .compose(signed ->
                        Future.join(signed.stream().map(submitter::send).toList()));
    }

    public List<OutboxRecord> signDueChanges(SqlSession session) {
        Instant now = clock.instant();
        return new RestrictionCheckQueue(session)
                .due(now, BATCH_SIZE).stream()
                        .flatMap(check -> signDueChange(session, check, now).stream())
                        .toList();
    }

    private Optional<OutboxRecord> signDueChange(
            SqlSession session, RestrictionCheckQueue.DueCheck check, Instant now) {
        CardId card = check.card();
        RestrictionCheckQueue queue = new RestrictionCheckQueue(session);
        // A restriction can end by its period, without a change. The withheld settlements can then be fetched.
        new WithheldChangeApplier(self, session, now).onConsentsChanged(card);
        RestrictionPlanner planner = new RestrictionPlanner(self, session, card);
        Optional<RestrictionPlanner.PlannedChange> planned = planner.next(now);
        if (planned.isEmpty()) {
            planner.nextBoundary(now).ifPresentOrElse(due -> queue.schedule(card, due), () -> queue.remove(card));
            return Optional.empty();
        }
        if (!check.deferred() && planned.get().rank() > 0) {
            queue.defer(card, now.plus(TURN.multipliedBy(planned.get().rank())));
            return Optional.empty();
        }
        queue.defer(card, now.plus(TURN));
        Submission change = planned.get().submission();
        return isPending(session, change) ? Optional.empty() : sign(session, change);
    }

    /** Returns whether an undecided change already modifies what the given change would modify. */
    private static boolean isPending(SqlSession session, Submission change) {
        if (change.handover().isEmpty()) {
            return change.entries().stream()
                    .map(Content.Entry::type)
                    .distinct()
                    .flatMap(type -> new EntryTable(session).proposed(change.card(), type, true).stream())
                    .anyMatch(entry -> change.bases().containsKey(entry.name()));
        }
        if (change.substitute().isPresent()) {
            // A rescue overtakes the other pending handovers, which wait for the same approvers.
            ProposalTable proposals = new ProposalTable(session);
            return proposals.uncommittedSummaries(change.card()).stream()
                    .filter(open -> !open.state().isFinal() && open.section() == Section.IDENTITY)
                    .flatMap(open -> proposals.proposal(open.change()).stream())
                    .anyMatch(open -> open.header().substitute().isPresent());
        }
        return hasPendingHandover(session, change.card());
    }

    /** Returns whether an undecided change would replace the parties of a card. */
    public static boolean hasPendingHandover(SqlSession session, CardId card) {
        TouchVersionTable versions = new TouchVersionTable(session);
        TouchKey parties = TouchKey.structural(card, TouchKey.CARD);
        return !versions.latest(card, parties).equals(versions.current(card, parties));
    }

    private Optional<OutboxRecord> sign(SqlSession session, Submission change) {
        try {
            OutboxRecord signed = submitter.signWithin(session, change);
            WriteAuditor.recordAutomatic(session, self.id(), clock.instant(), change, signed.change());
            return Optional.of(signed);
        } catch (ProblemException refused) {
            LOG.atWarn()
                    .addKeyValue("card", change.card())
                    .addKeyValue("code", refused.problem().code())
                    .log("failed to update a card's parties or to carry out a patient's restriction; retrying");
            return Optional.empty();
        }
    }
}
