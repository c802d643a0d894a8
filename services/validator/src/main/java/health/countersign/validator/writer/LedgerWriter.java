package health.countersign.validator.writer;

import health.countersign.domain.Event;
import health.countersign.domain.Event.BatchCommitted;
import health.countersign.domain.Event.TransactionAssembled;
import health.countersign.domain.Event.TransactionRefused;
import health.countersign.domain.LaneState;
import health.countersign.json.MalformedJsonException;
import health.countersign.ledger.EpochRegistry;
import health.countersign.ledger.InvalidTransactionException;
import health.countersign.ledger.LaneFollower;
import health.countersign.ledger.Ledger;
import health.countersign.ledger.LedgerException.LedgerRefused;
import health.countersign.ledger.Transaction;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventReader;
import health.countersign.platform.log.LaneHandler;
import health.countersign.platform.log.PoisonException;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.platform.tracing.Tracer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts signed transactions to the ledger, and publishes a Kafka event for each commit.
 *
 * <p>Each lane is owned by one validator process, namely the process that consumes the lane's partition of the {@code
 * batches} topic. Only the owner starts posting a transaction and publishes the lane's commits. However, every process
 * follows all lanes on the ledger and in Kafka. When a rebalance gives a lane a new owner, that owner therefore already
 * knows which work remains.
 */
public final class LedgerWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerWriter.class);
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(250);

    private final Vertx vertx;
    private final EventLog log;
    private final Ledger ledger;
    private final InstantSource clock;
    private final Tracer tracer;
    private final StoredLaneSnapshotLoader snapshotLoader;
    private final PeriodicTaskScheduler periodicTasks;
    private final List<LaneCommitTracker> lanes = new ArrayList<>();
    private final Set<Integer> assigned = new HashSet<>();
    private final Set<Integer> reporting = new HashSet<>();
    private final Set<TransactionSender> senders = ConcurrentHashMap.newKeySet();
    private EventReader reader;
    private WriterGroupMembership membership;
    private LaneFollower follower;

    /**
     * Creates a writer.
     *
     * @param snapshotLoader the loader of the verified lanes, which is closed together with this writer
     */
    public LedgerWriter(
            Vertx vertx,
            EventLog log,
            Ledger ledger,
            StoredLaneSnapshotLoader snapshotLoader,
            InstantSource clock,
            Tracer tracer) {
        this.vertx = vertx;
        this.log = log;
        this.ledger = ledger;
        this.snapshotLoader = snapshotLoader;
        this.clock = clock;
        this.tracer = tracer;
        this.periodicTasks = new PeriodicTaskScheduler(vertx);
    }

    /**
     * Starts the writer on the caller's Vert.x context. The writer first reads Kafka to learn which ledger commits have
     * already been published there. It then starts following the ledger and joins the consumer group.
     */
    public Future<LedgerWriter> start(String group, Duration pollInterval) {
        return readOutcomes(group)
                .compose(sameLog -> sameLog ? Future.succeededFuture() : resetAndReadOutcomes(group))
                .compose(v -> {
                    reader.exitIfPositionIsLost();
                    follower = LaneFollower.start(vertx, ledger, followed(), pollInterval);
                    membership = new WriterGroupMembership(log, group, this::write);
                    return membership.join();
                })
                .map(joined -> {
                    periodicTasks.every(REPORT_INTERVAL, this::report);
                    periodicTasks.every(LostCommitSender.INTERVAL, new LostCommitSender(log, ledger, lanes)::check);
                    return this;
                });
    }

    /**
     * Reads the {@code outcomes} topic to learn which ledger commits have already been reported. Reading starts at the
     * offset saved in each lane's snapshot on disk. The future yields false if the snapshots do not match the topic,
     * for example because the topic was recreated.
     */
    private Future<Boolean> readOutcomes(String group) {
        return vertx.executeBlocking(snapshotLoader::read).compose(read -> {
            lanes.clear();
            read.forEach(laneVerifier -> lanes.add(new LaneCommitTracker(vertx, laneVerifier)));
            return log.bounds(TopicLane.all(Set.of(Topic.OUTCOMES), lanes.size()))
                    .compose(bounds -> {
                        Map<TopicLane, Long> from = new HashMap<>();
                        bounds.forEach((lane, bound) ->
                                from.put(lane, lanes.get(lane.lane()).startOffset(bound)));
                        return log.read(group, from, new OutcomeListener());
                    })
                    .compose(opened -> {
                        reader = opened;
                        return reader.caughtUp();
                    })
                    .map(v -> lanes.stream().allMatch(LaneCommitTracker::isSameLog));
        });
    }

    private Future<Boolean> resetAndReadOutcomes(String group) {
        LOG.atWarn().log("the Kafka topics were recreated; rereading all lanes from the start of the ledger");
        return reader.close()
                .compose(v -> vertx.executeBlocking(Executors.callable(snapshotLoader::reset)))
                .compose(v -> readOutcomes(group));
    }

    private List<LaneFollower.Lane> followed() {
        List<LaneFollower.Lane> followed = new ArrayList<>();
        for (int i = 0; i < lanes.size(); i++) {
            int lane = i;
            followed.add(new LaneFollower.Lane(
                    snapshotLoader.ids().get(lane),
                    Optional.of(lanes.get(lane).head()),
                    (tx, height) -> lanes.get(lane).committed(tx, height).onSuccess(v -> report(lane))));
        }
        return followed;
    }

    /**
     * Tracks which commit events are in Kafka, so that an event can be published again if a log truncation removes it.
     */
    private final class OutcomeListener implements LaneHandler {
        @Override
        public Future<Void> handle(RecordBatch batch) {
            for (DecodedKafkaRecord record : batch.records()) {
                for (Event event : record.events()) {
                    if (event instanceof BatchCommitted committed) {
                        lanes.get(batch.lane())
                                .onReported(committed, record.position().offset());
                    }
                }
            }
            return Future.succeededFuture();
        }

        @Override
        public void onTruncated(TopicLane lane, long from) {
            lanes.get(lane.lane()).outbox().onTruncated(from);
        }
    }

    /**
     * Checks which lanes are assigned to this process, and publishes the ledger commits of those lanes to Kafka. This
     * method runs repeatedly, because the consumer group can reassign lanes at any time.
     */
    private void report() {
        membership.lanes().onSuccess(own -> {
            assigned.clear();
            own.forEach(lane -> assigned.add(lane.lane()));
            assigned.forEach(this::report);
        });
    }

    private void report(int lane) {
        CommitEventOutbox outbox = lanes.get(lane).outbox();
        Optional<List<Event>> next = outbox.next(clock.instant());
        if (assigned.contains(lane) && next.isPresent() && reporting.add(lane)) {
            long seq = ((BatchCommitted) next.get().get(0)).position().seq();
            log.append(Topic.OUTCOMES, lane, String.valueOf(lane), next.get()).onComplete(appended -> {
                reporting.remove(lane);
                if (appended.succeeded()) {
                    outbox.onAcknowledged(seq, clock.instant());
                    report(lane);
                }
            });
        }
    }

    private Future<Void> write(RecordBatch batch) {
        assigned.add(batch.lane());
        return SequentialFutures.each(
                batch.records(),
                record -> SequentialFutures.each(
                        record.events(),
                        event -> event instanceof TransactionAssembled assembled
                                ? write(assembled, record)
                                : Future.succeededFuture()));
    }

    private Future<Void> write(TransactionAssembled assembled, DecodedKafkaRecord record) {
        LaneCommitTracker lane = lanes.get(record.position().lane());
        if (lane.seq() >= assembled.batch().seq()) {
            return Future.succeededFuture();
        }
        Transaction tx;
        try {
            tx = Transaction.of(assembled.transaction().getBytes(StandardCharsets.UTF_8));
        } catch (InvalidTransactionException | MalformedJsonException e) {
            return Future.failedFuture(new PoisonException(record.position(), "transaction-malformed"));
        }
        TransactionSender transactionSender = new TransactionSender(vertx, ledger, lane, assembled, tx, clock);
        senders.add(transactionSender);
        return transactionSender
                .start()
                .onComplete(ended -> senders.remove(transactionSender))
                .onSuccess(
                        refusal -> new CommitTracer(tracer).record(tx, transactionSender.since(), refusal.isPresent()))
                .compose(refusal -> refusal.map(refused -> reportRefusal(assembled, refused))
                        .orElseGet(Future::succeededFuture));
    }

    private Future<Void> reportRefusal(TransactionAssembled assembled, LedgerRefused refused) {
        int lane = assembled.batch().lane();
        Event event = new TransactionRefused(assembled.batch(), assembled.id(), refused.error());
        return log.append(Topic.OUTCOMES, lane, String.valueOf(lane), List.of(event))
                .mapEmpty();
    }

    /** Returns a future that succeeds when all transactions that the ledger held at startup are verified. */
    public Future<Void> caughtUp() {
        return follower.caughtUp();
    }

    /**
     * Returns a lane's state after the last transaction that this process has verified. Once the writer has started,
     * this method is safe to call from any thread.
     */
    public LaneState lane(int lane) {
        return lanes.get(lane).state();
    }

    /**
     * Returns the consortium's epochs that this process knows. Epochs are read from lane 0, so the result covers only
     * the part of that lane that this process has verified so far.
     */
    public EpochRegistry epochs() {
        return snapshotLoader.epochs();
    }

    /** Returns how long the outcome of a transaction may stay unknown before an operator should investigate. */
    public static Duration alertThreshold() {
        return TransactionSender.ALERT_THRESHOLD;
    }

    /**
     * Returns the time at which this process began to post its oldest unresolved transaction. A transaction is
     * unresolved until the ledger commits or refuses it.
     */
    public Optional<Instant> oldestUnknown() {
        return senders.stream().map(TransactionSender::since).min(Instant::compareTo);
    }

    /** Returns whether a transaction that this process posts has been unresolved for longer than the limit. */
    public boolean hasOverdueTransaction(Duration limit) {
        return oldestUnknown()
                .filter(since -> since.plus(limit).isBefore(clock.instant()))
                .isPresent();
    }

    /**
     * Returns whether this process takes longer than the limit to read from the ledger a commit that Kafka reports.
     * Call this method regularly, because each call updates the measurement.
     */
    public boolean isBehindKafka(Duration limit) {
        boolean behind = false;
        for (LaneCommitTracker lane : lanes) {
            behind |= lane.isBehindKafka(clock.instant(), limit);
        }
        return behind;
    }

    /** Returns this process's membership in the consumer group. It exists once the writer has started. */
    public WriterGroupMembership membership() {
        return membership;
    }

    /**
     * Stops all activity. Another process completes any unfinished work.
     *
     * @param readersDone completes when no caller needs {@link #lane} anymore; the lane states stay open until then
     */
    public Future<Void> close(Future<Void> readersDone) {
        periodicTasks.stop();
        if (follower != null) {
            follower.close();
        }
        List.copyOf(senders).forEach(TransactionSender::abandon);
        Future<Void> consumerClosed = membership == null ? Future.succeededFuture() : membership.leave();
        Future<Void> read = reader == null ? Future.succeededFuture() : reader.close();
        return Future.join(consumerClosed, read)
                .<Void>mapEmpty()
                .eventually(() -> readersDone)
                .eventually(() -> vertx.executeBlocking(Executors.callable(snapshotLoader::close)))
                .onFailure(
                        failure -> LOG.atWarn().setCause(failure).log("the ledger writer failed to shut down cleanly"));
    }
}
