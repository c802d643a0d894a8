package health.countersign.member.readmodel;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.ProposalEndorsed;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.LedgerCatchUpTrigger;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Resubmitter;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.log.RecordBatch;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores other organizations' approvals and refusals, and the validator's decisions on proposals, as they arrive from
 * Kafka. If they disagree with the ledger, the ledger prevails.
 */
public record ReviewAndOutcomeRecorder(
        StoreExecutor store,
        ChangeUpdateNotifier waiters,
        Resubmitter resubmitter,
        Submitter submitter,
        LedgerCatchUpTrigger ledger) {

    private static final long REFUSAL_CHECK_MILLIS = 25;
    private static final int MAX_REFUSAL_CHECKS = 80;
    private static final Logger LOG = LoggerFactory.getLogger(ReviewAndOutcomeRecorder.class);

    /**
     * The result of storing the validator's decisions.
     *
     * @param endorsed the changes that now have enough approvals
     * @param ended the changes that were rejected or have expired
     * @param resubmissions the new proposals that replace rejected ones
     */
    private record OutcomeEffects(List<ChangeId> endorsed, List<ChangeId> ended, List<OutboxRecord> resubmissions) {}

    /** Stores the approvals and refusals from one Kafka poll. */
    public Future<Void> onResponses(RecordBatch poll) {
        List<ReceivedResponse> responses = poll.records().stream()
                .flatMap(loggedEvents -> loggedEvents.events().stream()
                        .flatMap(event -> toResponse(event).stream())
                        .map(response -> new ReceivedResponse(response, loggedEvents.appendTime())))
                .toList();
        if (responses.isEmpty()) {
            return Future.succeededFuture();
        }
        Consumer<SqlSession> write = session -> new ReviewResponseTable(session).addAll(responses);
        // A rejection is reported only with its refusals, but no client waits for an approval.
        return responses.stream().allMatch(received -> received.response() instanceof ReviewResponse.Approval)
                ? store.updateDeferred(write)
                : store.update(write);
    }

    private static Optional<ReviewResponse> toResponse(Event event) {
        if (event instanceof ApprovalGiven given) {
            return Optional.of(given.approval());
        }
        return event instanceof ApprovalRefused refused ? Optional.of(refused.refusal()) : Optional.empty();
    }

    /**
     * Stores the validator's decisions on proposals that one Kafka poll returned. Resubmits any proposal that failed
     * only because of a concurrent change.
     *
     * <p>If the poll only reports that proposals have enough approvals, it is stored with lower priority. No client
     * waits for such reports, because they are not final outcomes.
     */
    public Future<Void> onOutcomes(RecordBatch poll) {
        List<Event> events = poll.events()
                .filter(ReviewAndOutcomeRecorder::isProposalOutcome)
                .toList();
        if (events.isEmpty()) {
            return Future.succeededFuture();
        }
        // A proposal may have been rejected because the consortium document or the card's parties changed. In that
        // case, catch up with the ledger first. The proposal is resubmitted immediately, and the resubmission must use
        // the new document or parties.
        boolean overtaken = events.stream()
                .anyMatch(event -> event instanceof ProposalRejected rejected
                        && ResubmittableProposalDetector.reportsLedgerChange(rejected.rejection()));
        return (overtaken ? ledger.catchUp(poll.lane()) : Future.<Void>succeededFuture())
                .compose(v -> awaitRefusals(refused(events), MAX_REFUSAL_CHECKS))
                .compose(v -> apply(events));
    }

    /**
     * Waits until the refusals that caused the rejections are stored, so that a rejection is reported with its reasons.
     * Refusals are on another topic and can arrive later. The wait is limited, because Kafka may have lost them.
     */
    private Future<Void> awaitRefusals(List<ProposalRejected> refused, int checksLeft) {
        if (refused.isEmpty()) {
            return Future.succeededFuture();
        }
        return store.read(session -> refused.stream()
                        .filter(rejected -> !hasRefusals(session, rejected))
                        .toList())
                .compose(incomplete -> {
                    if (incomplete.isEmpty()) {
                        return Future.succeededFuture();
                    }
                    if (checksLeft > 0) {
                        return store.delay(REFUSAL_CHECK_MILLIS)
                                .compose(v -> awaitRefusals(incomplete, checksLeft - 1));
                    }
                    warnAboutMissingRefusals(incomplete);
                    return Future.succeededFuture();
                });
    }

    private static void warnAboutMissingRefusals(List<ProposalRejected> incomplete) {
        LOG.atWarn()
                .addKeyValue(
                        "changes",
                        incomplete.stream()
                                .map(rejected -> rejected.subject().change())
                                .toList())
                .log("timed out waiting for refusals; these rejections may be reported without their reasons");
    }

    private static List<ProposalRejected> refused(List<Event> events) {
        return events.stream()
                .flatMap(event -> event instanceof ProposalRejected rejected ? Stream.of(rejected) : Stream.empty())
                .filter(rejected -> rejected.rejection() instanceof Rejection.Refused)
                .toList();
    }

    private static boolean hasRefusals(SqlSession session, ProposalRejected rejected) {
        return new ReviewResponseTable(session)
                .of(rejected.subject().change()).stream()
                        .map(ReviewResponse::organization)
                        .toList()
                        .containsAll(((Rejection.Refused) rejected.rejection()).refusing());
    }

    private Future<Void> apply(List<Event> events) {
        Function<SqlSession, OutcomeEffects> update = session -> apply(session, events);
        boolean onlyEndorsed = events.stream().allMatch(ProposalEndorsed.class::isInstance);
        return (onlyEndorsed ? store.writeDeferred(update) : store.write(update)).compose(effects -> {
            effects.endorsed().forEach(waiters::signal);
            effects.ended().forEach(waiters::signalDecided);
            return Future.join(effects.resubmissions().stream()
                            .map(submitter::send)
                            .toList())
                    .mapEmpty();
        });
    }

    /**
     * Returns whether an event is the outcome of a proposal. Events about batches are ignored, because this service
     * learns the outcome of each batch from the ledger.
     */
    private static boolean isProposalOutcome(Event event) {
        return event instanceof ProposalEndorsed
                || event instanceof ProposalRejected
                || event instanceof ProposalExpired;
    }

    private OutcomeEffects apply(SqlSession session, List<Event> events) {
        OutcomeEffects effects = new OutcomeEffects(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        events.forEach(event -> apply(session, event, effects));
        return effects;
    }

    private void apply(SqlSession session, Event event, OutcomeEffects effects) {
        ProposalTable proposals = new ProposalTable(session);
        if (event instanceof ProposalEndorsed endorsed) {
            proposals.markEndorsed(endorsed.subject().change());
            effects.endorsed().add(endorsed.subject().change());
        } else if (event instanceof ProposalRejected || event instanceof ProposalExpired) {
            ChangeId ended = proposals.recordOutcome(event);
            effects.ended().add(ended);
            effects.resubmissions().addAll(resubmitter.resubmit(session, ended));
        }
    }
}
