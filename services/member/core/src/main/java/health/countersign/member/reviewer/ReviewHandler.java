package health.countersign.member.reviewer;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.LedgerCatchUpTrigger;
import health.countersign.member.runtime.MemberServiceDependencies;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.SignerUnavailableException;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.tracing.Span;
import health.countersign.platform.tracing.SpanAttribute;
import health.countersign.platform.tracing.SpanType;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * Reviews the proposals that arrive from Kafka. The approvals and refusals for all proposals in one poll of a lane are
 * sent together.
 */
public record ReviewHandler(
        LocalMember self,
        Reviewer reviewer,
        StoreExecutor store,
        EventLog log,
        ChangeUpdateNotifier waiters,
        LedgerCatchUpTrigger ledger,
        Tracer tracer,
        InstantSource clock) {
    /**
     * The maximum number of Kafka records to review in one task on the database's writer thread. Client submissions
     * need the same thread, so this limits the number of reviews for which a submission has to wait.
     */
    private static final int CHUNK_SIZE = 50;

    /** How far this organization's ledger node may lag behind the other nodes. */
    private static final Duration MAX_NODE_LAG = Duration.ofSeconds(5);

    private static final long RETRY_MILLIS = 500;
    private static final Duration RESUME_INTERVAL = Duration.ofMillis(500);

    public ReviewHandler(
            LocalMember self, Reviewer reviewer, MemberServiceDependencies member, LedgerCatchUpTrigger ledger) {
        this(self, reviewer, member.store(), member.log(), member.waiters(), ledger, member.tracer(), member.clock());
    }

    /** Stores and reviews the proposals of one Kafka poll. Approvals and refusals are stored before they are sent. */
    public Future<Void> handle(RecordBatch poll) {
        Instant start = tracer.now();
        traceOwnProposals(poll);
        return awaitEpochs(poll).compose(v -> reviewAll(poll)).compose(responses -> {
            List<Proposal> proposals = poll.events()
                    .map(event -> ((ProposalSubmitted) event).proposal())
                    .toList();
            proposals.forEach(proposal -> waiters.signal(proposal.header().card()));
            proposals.forEach(proposal -> waiters.signal(proposal.id()));
            return send(poll.lane(), responses, start);
        });
    }

    /**
     * Records the root span of each of this organization's changes. Recording it when the proposal arrives covers every
     * way in which it can reach Kafka, including a resend from the outbox after a restart.
     */
    private void traceOwnProposals(RecordBatch poll) {
        if (!tracer.isOn()) {
            return;
        }
        for (DecodedKafkaRecord record : poll.records()) {
            for (Event event : record.events()) {
                if (event instanceof ProposalSubmitted submitted
                        && submitted.proposal().header().author().equals(self.id())) {
                    tracer.start(SpanType.PROPOSE, submitted.proposal().id())
                            .since(record.appendTime())
                            .set(SpanAttribute.LANE, poll.lane())
                            .end();
                }
            }
        }
    }

    /**
     * Starts a periodic task that resumes postponed reviews. A review is resumed once the content that it was missing
     * has arrived.
     */
    public void start(PeriodicTaskScheduler periodicTasks) {
        store.check(reviewer::deferUnanswered)
                .onFailure(failure -> PeriodicTaskScheduler.logFailure(
                        "list the proposals that await this organization's review", failure));
        periodicTasks.every(
                RESUME_INTERVAL,
                "resume the reviews that were waiting for missing content",
                () -> reviewer.hasDeferred() ? resumeIfSignerAvailable() : Future.succeededFuture());
    }

    /** During an outage of the key service, each run would repeat all postponed reviews in vain. */
    private Future<?> resumeIfSignerAvailable() {
        return store.compute(Executors.callable(self::requireSigner))
                .transform(checked -> checked.cause() instanceof SignerUnavailableException
                        ? Future.succeededFuture()
                        : resumeDeferred().mapEmpty());
    }

    private Future<?> resumeDeferred() {
        Instant start = tracer.now();
        return store.write(session -> reviewer.resumeDeferred(session).stream()
                        .collect(Collectors.groupingBy(response -> lane(session, response))))
                .compose(byLane -> Future.all(byLane.entrySet().stream()
                        .map(lane -> send(lane.getKey(), lane.getValue(), start))
                        .toList()));
    }

    private int lane(SqlSession session, ReviewResponse response) {
        return self.lane(new ProposalTable(session)
                .summary(response.change())
                .orElseThrow()
                .card());
    }

    /**
     * Waits until this organization knows every version of the consortium document that the polled proposals refer to.
     * These versions are read from the ledger. A proposal could refer to a version that never takes effect, so the wait
     * ends a few seconds after the proposals were appended to Kafka.
     */
    private Future<Void> awaitEpochs(RecordBatch poll) {
        return lastWithUnknownEpoch(poll).isEmpty()
                ? Future.succeededFuture()
                : ledger.catchUp(0)
                        .compose(v -> lastWithUnknownEpoch(poll)
                                .filter(loggedEvents -> isRecent(loggedEvents.appendTime()))
                                .map(recent -> store.delay(RETRY_MILLIS).compose(later -> awaitEpochs(poll)))
                                .orElseGet(Future::succeededFuture));
    }

    private boolean isRecent(Instant appended) {
        return Duration.between(appended, clock.instant()).abs().compareTo(MAX_NODE_LAG) < 0;
    }

    private Optional<DecodedKafkaRecord> lastWithUnknownEpoch(RecordBatch poll) {
        long known = self.epoch().version();
        return poll.records().stream()
                .filter(loggedEvents -> loggedEvents.events().stream()
                        .anyMatch(event -> event instanceof ProposalSubmitted submitted
                                && submitted.proposal().header().consortium().version() > known))
                .reduce((earlier, later) -> later);
    }

    private Future<List<ReviewResponse>> reviewAll(RecordBatch poll) {
        List<DecodedKafkaRecord> records = poll.records().stream()
                .filter(loggedEvents -> loggedEvents.events().stream().anyMatch(this::isRelevant))
                .toList();
        ProposalPreparer preparer = new ProposalPreparer(self, store);
        List<ReviewResponse> responses = new ArrayList<>();
        return SequentialFutures.each(
                        chunks(records, preparer),
                        chunk -> preparer.prepare(poll.lane(), chunk)
                                .compose(this::review)
                                .onSuccess(responses::addAll))
                .map(responses);
    }

    private static List<List<DecodedKafkaRecord>> chunks(List<DecodedKafkaRecord> records, ProposalPreparer preparer) {
        List<List<DecodedKafkaRecord>> chunks = new ArrayList<>();
        int from = 0;
        long large = 0;
        for (int end = 1; end <= records.size(); end++) {
            large += records.get(end - 1).events().stream()
                    .filter(event -> event instanceof ProposalSubmitted submitted
                            && preparer.decryptsInAdvance(submitted.proposal().header()))
                    .count();
            if (end - from == CHUNK_SIZE || large >= ProposalPreparer.MAX_DECRYPTED || end == records.size()) {
                chunks.add(records.subList(from, end));
                from = end;
                large = 0;
            }
        }
        return chunks;
    }

    /**
     * Returns whether an event needs review. Proposals that do not involve this organization are skipped. If such a
     * proposal is committed, this organization learns of it from the ledger.
     */
    private boolean isRelevant(Event event) {
        return !(event instanceof ProposalSubmitted submitted)
                || self.isInvolved(submitted.proposal().header());
    }

    private Future<List<ReviewResponse>> review(List<PreparedProposal> proposals) {
        return store.write(session -> proposals.stream()
                        .flatMap(proposal -> reviewer.onProposal(session, proposal).stream())
                        .toList())
                .onSuccess(responses -> proposals.forEach(proposal -> indexIfApproved(proposal, responses)));
    }

    private void indexIfApproved(PreparedProposal proposal, List<ReviewResponse> responses) {
        ChangeId change = proposal.id();
        proposal.content()
                .filter(content -> responses.stream()
                        .anyMatch(response -> response instanceof ReviewResponse.Approval
                                && response.change().equals(change)))
                .ifPresent(content -> self.searchIndexCache()
                        .prepareInBackground(store, proposal.header().card(), change, content.resources()));
    }

    /** Publishes approvals and refusals. Their reviews began at {@code start}. */
    private Future<Void> send(int lane, List<ReviewResponse> responses, Instant start) {
        if (responses.isEmpty()) {
            return Future.succeededFuture();
        }
        List<Event> events = responses.stream().map(ReviewResponse::event).toList();
        return log.appendAll(Topic.ANSWERS, lane, self.id().value(), events)
                .onComplete(sent -> responses.forEach(response -> traceReview(response, start, sent.succeeded())));
    }

    private void traceReview(ReviewResponse response, Instant start, boolean published) {
        Span span = tracer.start(SpanType.REVIEW, response.change())
                .since(start)
                .set(SpanAttribute.OUTCOME, response instanceof ReviewResponse.Approval ? "approved" : "refused");
        (published ? span : span.fail("kafka-unavailable")).end();
    }
}
