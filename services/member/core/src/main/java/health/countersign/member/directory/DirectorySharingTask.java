package health.countersign.member.directory;

import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.TouchKey;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.TouchVersionTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A periodic task that shares this organization's provider directory with members that have joined. It proposes an
 * ordinary handover with history, after which the new members request the keys and the content.
 */
public record DirectorySharingTask(LocalMember self, StoreExecutor store, Submitter submitter, InstantSource clock) {
    /**
     * Starts the task.
     *
     * @param caughtUp whether the read model is current. An outdated one could lack a handover that is committed.
     */
    public void start(PeriodicTaskScheduler periodicTasks, BooleanSupplier caughtUp) {
        periodicTasks.every(
                Duration.ofSeconds(5),
                "share the provider directory with new members",
                () -> caughtUp.getAsBoolean() ? share() : Future.succeededFuture());
    }

    /** Returns the handover that the directory needs, or empty if it needs none or one is already pending. */
    public static Optional<Submission> plan(LocalMember self, SqlSession session) {
        return self.directory(session).flatMap(card -> {
            Epoch epoch = self.epochContext(session, self.lane(card)).epoch();
            TouchVersionTable versions = new TouchVersionTable(session);
            TouchKey key = TouchKey.structural(card, TouchKey.CARD);
            return new CardTable(session)
                    .parties(card)
                    .filter(parties -> !epoch.members(parties).equals(epoch.members()))
                    .filter(parties -> versions.latest(card, key).equals(versions.current(card, key)))
                    .map(parties -> CardHandoverRequestParser.submission(
                            self, card, "members have joined", new Handover(epoch.members(), true)));
        });
    }

    private Future<?> share() {
        return store.read(session -> plan(self, session))
                .compose(planned -> planned.isEmpty()
                        ? Future.succeededFuture(Optional.<OutboxRecord>empty())
                        : store.write(this::sign))
                .compose(signed -> signed.map(submitter::send).orElseGet(Future::succeededFuture));
    }

    private Optional<OutboxRecord> sign(SqlSession session) {
        return plan(self, session).map(handover -> {
            OutboxRecord signed = submitter.signWithin(session, handover);
            WriteAuditor.recordAutomatic(session, self.id(), clock.instant(), handover, signed.change());
            return signed;
        });
    }
}
