package health.countersign.server;

import health.countersign.domain.ChangeId;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.amendment.EpochStartRequester;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.api.SubmissionComponents;
import health.countersign.member.attachment.AttachmentDownloader;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.attachment.FileStoreScanner;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.card.LateReaderMigration;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.citation.ClaimCitationCollector;
import health.countersign.member.directory.DirectorySharingTask;
import health.countersign.member.erasure.ErasureCompletionHandler;
import health.countersign.member.erasure.RestoreCompletion;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.keyrecovery.MissingDataMonitor;
import health.countersign.member.keyrecovery.MissingDataRecoveryService;
import health.countersign.member.readmodel.CommitBarrier;
import health.countersign.member.readmodel.EpochListener;
import health.countersign.member.readmodel.LedgerFollowerService;
import health.countersign.member.readmodel.ReadModelReadiness;
import health.countersign.member.readmodel.ReviewAndOutcomeRecorder;
import health.countersign.member.readmodel.SignedTransactionBackfill;
import health.countersign.member.readmodel.StaleProposalExpirer;
import health.countersign.member.readmodel.StartupEndOffsets;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.restriction.RescueScheduler;
import health.countersign.member.restriction.RestrictionChangeProposer;
import health.countersign.member.restriction.StoredRefusalScanner;
import health.countersign.member.reviewer.BrokerTimeRequestResponder;
import health.countersign.member.reviewer.ReviewHandler;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.member.reviewer.StaleProposalExpiryPolicy;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.MemberServiceDependencies;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.seal.BatchSealingHandler;
import health.countersign.member.seal.LaneStateProvider;
import health.countersign.member.submit.FailedProposalRetryScheduler;
import health.countersign.member.submit.ProposalSigner;
import health.countersign.member.submit.Resubmitter;
import health.countersign.member.submit.Retransmitter;
import health.countersign.member.submit.SecurityLabelPolicy;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.log.EventConsumer;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.LaneHandler;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.platform.tracing.Tracer;
import health.countersign.rules.RuleSet;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictionCheckQueue;
import health.countersign.store.proposal.ProposalTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The components that every member runs, whatever its capabilities. Together they submit and review changes, sign
 * batches and maintain the read model. Use an instance only on the Vert.x context that created it.
 */
final class MemberProtocol {
    private static final int MAX_FILE_LIST_BYTES = 4_000_000;

    private final LocalMember self;
    private final MemberServiceRuntime.Dependencies dependencies;
    private final StoreExecutor store;
    private final ReviewHandler reviews;
    private final BatchSealingHandler seals;
    private final BrokerTimeRequestResponder clockTicks;
    private final ReviewAndOutcomeRecorder outcomes;
    private final StaleProposalExpirer lostOutcomes;
    private final LedgerFollowerService follower;
    private final CommitBarrier commits;
    private final Submitter submitter;
    private final FailedProposalRetryScheduler failedProposalRetryScheduler;
    private final Retransmitter retransmitter;
    private final ChangeUpdateNotifier waiters;
    private final ReadModelReadiness readiness;
    private final StartupEndOffsets startupOffsets;
    private final MissingDataRecoveryService keys;
    private final ErasureCompletionHandler receipts;
    private final Reviewer reviewer;
    private final EpochStartRequester amendments;
    private final AttachmentFileService files;
    private final AttachmentDownloader attachments;
    private final MissingDataMonitor missingData;
    private EventConsumer consumer;

    MemberProtocol(
            Vertx vertx,
            LocalMember self,
            RuleSet rules,
            MemberServiceRuntime.Dependencies dependencies,
            Optional<PeerServiceCallDependencies> peers,
            Tracer tracer) {
        this.self = self;
        this.dependencies = dependencies;
        EventLog log = dependencies.log();
        this.store = new StoreExecutor(vertx, "member " + self.id(), dependencies.database());
        this.waiters = new ChangeUpdateNotifier(vertx, dependencies.outages());
        MemberServiceDependencies memberContext = new MemberServiceDependencies(
                vertx, store, log, dependencies.ledger(), waiters, dependencies.clock(), tracer);
        ParsedEntryCache resources = new ParsedEntryCache();
        ProposalSigner signer = signer(rules, resources);
        StaleProposalExpiryPolicy retention = new StaleProposalExpiryPolicy(dependencies.outcomeRetention());
        this.reviewer = new Reviewer(self, rules, resources, retention, dependencies.clock());
        this.clockTicks = new BrokerTimeRequestResponder(self.id(), log);
        this.lostOutcomes = new StaleProposalExpirer(self, memberContext, clockTicks, retention);
        this.readiness = new ReadModelReadiness(vertx, store, self.id());
        this.startupOffsets = new StartupEndOffsets(log, self.document().lanes());
        this.files = new AttachmentFileService(vertx, store, dependencies.attachments(), dependencies.clock());
        this.receipts = new ErasureCompletionHandler(self, store, log, files);
        this.keys = new MissingDataRecoveryService(self, memberContext, reviewer, receipts::onReceipt);
        LaneStateProvider lanes = new LaneStateProvider(store, self.document().lanes());
        this.seals = new BatchSealingHandler(self, store, lanes, log);
        this.follower = new LedgerFollowerService(self, memberContext, lanes, seals);
        this.commits = new CommitBarrier(self, store, follower, CommitBarrier.MAX_WAIT);
        this.reviews = new ReviewHandler(self, reviewer, memberContext, follower::catchUp);
        this.amendments = new EpochStartRequester(vertx, self, store, log, seals);
        this.submitter = new Submitter(vertx, store, signer, log, waiters, seals::ledgerNanos);
        Resubmitter resubmitter = new Resubmitter(self, signer, dependencies.clock(), tracer);
        this.outcomes = new ReviewAndOutcomeRecorder(store, waiters, resubmitter, submitter, follower::catchUp);
        this.failedProposalRetryScheduler = new FailedProposalRetryScheduler(store, resubmitter, submitter);
        this.retransmitter = new Retransmitter(self, store, log);
        this.attachments =
                new AttachmentDownloader(self, memberContext, files, fileClient(vertx, peers), reviewer, submitter);
        this.missingData = new MissingDataMonitor(store, dependencies.clock());
    }

    private ProposalSigner signer(RuleSet rules, ParsedEntryCache resources) {
        SecurityLabelPolicy labels = new SecurityLabelPolicy(rules);
        return new ProposalSigner(self, resources, labels, dependencies.clock(), dependencies.log()::brokerTime);
    }

    private static Optional<CrossOrganizationHttpClient> fileClient(
            Vertx vertx, Optional<PeerServiceCallDependencies> peers) {
        return peers.map(
                context -> new CrossOrganizationHttpClient(vertx, context, ApiScopes.ATTACHMENTS, MAX_FILE_LIST_BYTES));
    }

    /** Returns the components through which capabilities read and write. */
    SharedApiDependencies apiContext(RuleSet rules, ClaimCitationCollector citations) {
        return new SharedApiDependencies(
                self,
                store,
                new SubmissionComponents(citations, submitter),
                waiters,
                dependencies.clock(),
                new ProposalStatusRenderer(self, new FindingCatalog(rules.catalog())),
                files,
                new AccessAuditor(store, dependencies.clock()));
    }

    /**
     * Catches up with the ledger, starts consuming the event log, and then sends any unsent messages. The future
     * succeeds when the read model can be queried.
     *
     * @param onFollowing runs once the service follows the ledger and the event log
     */
    Future<Void> start(PeriodicTaskScheduler periodicTasks, Runnable onFollowing) {
        readiness.onCaughtUp(new RestoreCompletion(self, dependencies.clock())::run);
        return store.check(self::loadEpochs)
                .compose(v -> reindex(FhirIdAndSearchIndex::catchUp))
                .compose(v -> reindex(FhirIdAndSearchIndex::upgradeRows))
                .compose(v -> indexMissingContent())
                .compose(v -> LateReaderMigration.run(
                        self, store, dependencies.clock().instant()))
                .compose(v -> {
                    Future<Void> ready = readiness.start(
                            Map.of(ReadModelReadiness.LEDGER, follower::isCaughtUp, "log", startupOffsets::areReached));
                    return follow(periodicTasks)
                            .onSuccess(following -> onFollowing.run())
                            .compose(following -> ready);
                });
    }

    private Future<Void> follow(PeriodicTaskScheduler periodicTasks) {
        String group =
                "countersign." + self.id() + "." + dependencies.database().generation();
        Set<Topic> topics = Set.of(Topic.PROPOSALS, Topic.ANSWERS, Topic.BATCHES, Topic.OUTCOMES);
        return follower.start(new EpochChangeListener())
                .compose(v -> lostOutcomes.start(periodicTasks))
                .compose(v -> dependencies.log().consume(group, topics, new TopicDispatcher()))
                .onSuccess(started -> {
                    consumer = started;
                    startupOffsets.setConsumer(started);
                    reviews.start(periodicTasks);
                    BooleanSupplier caughtUp = this::isCaughtUp;
                    keys.start(group + ".keys", caughtUp);
                    new StoredRefusalScanner(self, store, dependencies.clock()).start(periodicTasks, caughtUp);
                    amendments.start();
                    receipts.start(periodicTasks);
                    new SignedTransactionBackfill(self.consortium().lanes(), store, dependencies.ledger())
                            .start(periodicTasks);
                    attachments.start();
                    new FileStoreScanner(store, files, dependencies.clock()).start(periodicTasks);
                    missingData.start(periodicTasks, caughtUp);
                    submitter.start(periodicTasks);
                    retransmitter.start(periodicTasks, started::lanes);
                })
                .mapEmpty();
    }

    /** Starts the tasks that only propose changes. Until then, their work stays queued in the database. */
    void startWriters(PeriodicTaskScheduler periodicTasks) {
        BooleanSupplier caughtUp = this::isCaughtUp;
        failedProposalRetryScheduler.start(periodicTasks);
        new RestrictionChangeProposer(self, store, submitter, dependencies.clock()).start(periodicTasks, caughtUp);
        new RescueScheduler(self, store, submitter, dependencies.clock()).start(periodicTasks, caughtUp);
        new DirectorySharingTask(self, store, submitter, dependencies.clock()).start(periodicTasks, caughtUp);
    }

    /**
     * Indexes the entries that an earlier Countersign release stored, so that FHIR clients can query them. The given
     * indexing step is repeated until it reports that no work remains.
     */
    private Future<Void> reindex(Predicate<FhirIdAndSearchIndex> step) {
        return SequentialFutures.repeat(
                () -> store.write(session -> step.test(new FhirIdAndSearchIndex(session, self.id()))));
    }

    private Future<Void> indexMissingContent() {
        Function<Optional<ChangeId>, Future<Optional<ChangeId>>> backfill = after -> store.write(
                session -> new MissingContentTable(session).backfill(after, header -> self.reads(session, header)));
        return backfill.apply(Optional.empty())
                .compose(last -> last.isPresent()
                        ? SequentialFutures.iterate(last.get(), after -> backfill.apply(Optional.of(after)))
                        : Future.succeededFuture());
    }

    boolean isCaughtUp() {
        return readiness.state() == ReadModelReadiness.State.CURRENT;
    }

    StoreExecutor store() {
        return store;
    }

    CommitBarrier commits() {
        return commits;
    }

    EpochStartRequester amendments() {
        return amendments;
    }

    /** Returns the tracker that reports whether the local database has caught up enough to serve requests. */
    ReadModelReadiness readiness() {
        return readiness;
    }

    MissingDataMonitor missingData() {
        return missingData;
    }

    /** Ends all waiting long-poll requests in preparation for shutdown. */
    void endWaiting() {
        waiters.stop();
    }

    /** Stops accepting new work and shuts down the work in progress. */
    Future<Void> stop() {
        readiness.stop();
        attachments.stop();
        follower.stop();
        Future<Void> consumerClosed = consumer == null ? Future.succeededFuture() : consumer.close();
        return Future.join(consumerClosed, keys.stop(), amendments.stop())
                .<Void>mapEmpty()
                .onComplete(ignored -> files.close());
    }

    /** Returns a future that fails if the ledger lacks a transaction that this organization has applied. */
    Future<Void> verifyLedgerContinuity() {
        return follower.verifyContinuity();
    }

    /** Returns a future that fails if the members have agreed on a Kafka cluster that this service does not use. */
    Future<Void> verifyKafkaCluster() {
        return amendments.cluster().verify(self.epoch());
    }

    /** Returns the reason why this service cannot sign, or empty if it can. */
    Optional<String> signingProblem() {
        if (follower.isOutdated()) {
            return Optional.of("a lane uses a protocol feature that requires a newer version of this service");
        }
        return self.keys(self.epoch()).isPresent()
                ? Optional.empty()
                : Optional.of(("this service cannot sign under consortium version %d: either %s is not a member, or its"
                                + " current private keys are missing")
                        .formatted(self.epoch().version(), self.id()));
    }

    /**
     * Resumes work on pending proposals and batches when a lane enters a new epoch, that is, when a new version of the
     * consortium document takes effect in that lane.
     */
    private final class EpochChangeListener implements EpochListener {
        @Override
        public void onEntering(SqlSession session, int lane) {
            Epoch epoch = self.epochContext(session, lane).epoch();
            Epoch previous = self.epochs().at(epoch.version() - 1).epoch();
            ConsortiumDocument before = previous.document();
            if (epoch.allows(ProtocolFeature.RESTRICTIONS)
                    && !(previous.features().equals(epoch.features())
                            && previous.members().equals(epoch.members()))) {
                new RestrictionCheckQueue(session)
                        .scheduleCardsWithConsents(
                                card -> self.lane(card) == lane,
                                dependencies.clock().instant());
            }
            if (lane == 0
                    && Stream.of(Section.values())
                            .anyMatch(section -> self.reads(section) && !before.reads(self.id(), section))) {
                new MissingContentTable(session).resetBackfill();
            }
            new ProposalTable(session)
                    .undecided().stream()
                            .filter(proposal -> self.lane(proposal.card()) == lane)
                            .forEach(proposal -> reviewer.currentResponse(session, proposal.change()));
        }

        @Override
        public void onEntered(int lane) {
            amendments.reconcile();
            if (consumer != null) {
                retransmitter.onTruncated(lane);
            }
            if (lane == 0) {
                indexMissingContent();
                IntStream.range(1, self.document().lanes()).forEach(seals::onLaneAdvanced);
            }
        }
    }

    /** Dispatches event log records to the handler for their topic. */
    private final class TopicDispatcher implements LaneHandler {
        @Override
        public Future<Void> handle(RecordBatch records) {
            return switch (records.topic()) {
                case PROPOSALS -> reviews.handle(records).onComplete(done -> attachments.fetchForReviewer());
                case ANSWERS -> outcomes.onResponses(records);
                case BATCHES -> seals.handle(records);
                case OUTCOMES -> {
                    commits.onOutcomes(records.lane(), records.events());
                    yield outcomes.onOutcomes(records).compose(v -> clockTicks.onOutcomes(records));
                }
                default -> Future.succeededFuture();
            };
        }

        @Override
        public void onTruncated(TopicLane lane, long from) {
            startupOffsets.onTruncated(lane, from);
            retransmitter.onTruncated(lane.lane());
            receipts.resendAll();
        }
    }
}
