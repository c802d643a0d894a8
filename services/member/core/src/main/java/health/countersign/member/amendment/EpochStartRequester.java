package health.countersign.member.amendment;

import health.countersign.domain.Amendment;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.EpochStartAttestation;
import health.countersign.domain.Event;
import health.countersign.domain.Event.AmendmentSigned;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.EpochAsked;
import health.countersign.domain.Event.EpochEntered;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Seal;
import health.countersign.ledger.AmendmentSigningStatus;
import health.countersign.ledger.AmendmentTracker;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.seal.BatchSealingHandler;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventReader;
import health.countersign.platform.log.LaneHandler;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the validator to put each amendment (a new version of the consortium document) into force in every lane. It
 * reads the amendments from Kafka, and sends the requests once an amendment has enough signatures. It then publishes
 * which version, or epoch, each lane has reached. Runs on the organization's event loop.
 */
public final class EpochStartRequester {
    private static final long TICK_MILLIS = 5_000;
    private static final int SUBSCRIBE_RETRY_TICKS = 60;
    private static final Logger LOG = LoggerFactory.getLogger(EpochStartRequester.class);

    private final Vertx vertx;
    private final LocalMember self;
    private final StoreExecutor work;
    private final EventLog log;
    private final BatchSealingHandler seals;
    private final AmendmentTracker tracker;
    private final KafkaClusterCheck cluster;
    private final EpochRequestBackoff backoff = new EpochRequestBackoff();
    private final ReadBackMonitor readBack = new ReadBackMonitor();
    private Future<EventReader> reader =
            Future.failedFuture("not subscribed yet to the Kafka topic for consortium updates");
    private Future<?> reconciling = Future.succeededFuture();
    private boolean rerun;

    /**
     * Whether Kafka has lost, or may have lost, records of the amendments topic. If so, this service publishes all of
     * its amendment events again, because the tracker also holds the events that were lost.
     */
    private boolean truncated;

    /**
     * The latest version of the consortium document that this service has announced in Kafka as being in force on all
     * lanes.
     */
    private long announcedVersion = 1;

    private long ticks;
    private long timer = -1;
    private boolean stopped;

    public EpochStartRequester(
            Vertx vertx, LocalMember self, StoreExecutor work, EventLog log, BatchSealingHandler seals) {
        this.vertx = vertx;
        this.self = self;
        this.work = work;
        this.log = log.optionalView();
        this.seals = seals;
        this.cluster = new KafkaClusterCheck(log::clusterId);
        this.tracker = new AmendmentTracker(Epoch.first(self.consortium()), self.signatures());
    }

    public void start() {
        timer = vertx.setPeriodic(0, TICK_MILLIS, tick -> {
            if (ticks++ % SUBSCRIBE_RETRY_TICKS == 0) {
                ensureSubscribed();
            }
            cluster.verify(self.epoch());
            if (readBack.tick()) {
                LOG.atWarn()
                        .addKeyValue("topic", Topic.CONSORTIUM.wire())
                        .log("timed out reading acknowledged amendment events back from Kafka; publishing them again");
                truncated = true;
            }
            reconcile();
        });
    }

    /** Returns the check that this service uses the Kafka cluster that the members have agreed on. */
    public KafkaClusterCheck cluster() {
        return cluster;
    }

    public Future<Void> stop() {
        stopped = true;
        vertx.cancelTimer(timer);
        return reader.succeeded() ? reader.result().close() : Future.succeededFuture();
    }

    /**
     * Returns the tracker that holds all amendments received from Kafka so far. An amendment is a proposed new version
     * of the consortium document.
     */
    public AmendmentTracker tracker() {
        tracker.registerEpochs(self.epoch());
        return tracker;
    }

    /**
     * Subscribes to the Kafka topic for consortium updates, unless already subscribed.
     *
     * @return true once this service has read all records that existed when it subscribed; false if the service is not
     *     allowed to read and write the topic
     */
    public Future<Boolean> ensureSubscribed() {
        if (reader.failed() && !stopped) {
            reader = log.canReadAndWrite(Topic.CONSORTIUM)
                    .onFailure(unavailable -> ticks = 0)
                    .compose(this::subscribe);
            reader.onSuccess(opened -> {
                opened.ended().onFailure(this::resubscribe);
                reconcile();
            });
        }
        return reader.map(true).otherwise(false);
    }

    /** Replaces a reader whose position Kafka has lost, for example because the topic was recreated. */
    private void resubscribe(Throwable positionLost) {
        reader = Future.failedFuture(positionLost);
        truncated = true;
        ensureSubscribed();
    }

    private Future<EventReader> subscribe(boolean usable) {
        if (!usable || stopped) {
            return Future.failedFuture(
                    "the Kafka topic for consortium updates does not exist, or this service lacks the ACLs"
                            + " to read and write it");
        }
        return log.readAll("amendments", Set.of(new TopicLane(Topic.CONSORTIUM, 0)), new Listener())
                .compose(opened -> opened.caughtUp()
                        .compose(v -> stopped ? opened.close() : Future.succeededFuture())
                        .map(opened));
    }

    /** Publishes an amendment (a new version of the consortium document) and its signatures to the other members. */
    public Future<Void> publish(Amendment amendment) {
        List<Event> signed = List.of(new AmendmentSigned(amendment));
        return ensureSubscribed()
                .compose(usable -> usable
                        ? readBack.track(
                                signed,
                                () -> log.append(Topic.CONSORTIUM, 0, self.id().value(), signed))
                        : Future.failedFuture(topicUnavailable().exception()))
                .compose(appended -> receive(signed));
    }

    private static Problem topicUnavailable() {
        return Problems.unavailable(
                        "Kafka is unavailable, or this service lacks the ACLs for the topic " + Topic.CONSORTIUM.wire()
                                + ". The Kafka operator can grant them with 'countersign topics create --rights'.")
                .problem();
    }

    /**
     * Returns the unsigned ledger transaction that is waiting for seals to start a new epoch in the lane. Returns empty
     * if this replica has not seen such a transaction.
     */
    public Optional<BatchDrafted> epochDraft(int lane) {
        return seals.epochDraft(lane);
    }

    /** Publishes a seal that was created with the organization's offline recovery key. */
    public Future<Void> publishSeal(Seal seal) {
        return log.append(Topic.SEALS, seal.batch().lane(), self.id().value(), List.of(new BatchSealed(seal)))
                .mapEmpty();
    }

    private Future<Void> receive(List<Event> events) {
        return work.compute(() -> {
                    events.forEach(tracker()::accept);
                    return events.stream().anyMatch(AmendmentSigned.class::isInstance);
                })
                .onSuccess(signed -> {
                    if (signed) {
                        reconcile();
                    }
                })
                .mapEmpty();
    }

    /**
     * Puts amendments (new versions of the consortium document) into force once they have enough signatures. It asks
     * the validator to switch each lane to the new version, and announces in Kafka which version each lane has reached.
     * Call it whenever a lane may have switched versions, or an amendment may have collected enough signatures.
     */
    public void reconcile() {
        rerun = !reconciling.isComplete();
        if (rerun
                || stopped
                || (!truncated
                        && announcedVersion == self.epoch().version()
                        && nextAgreed().isEmpty())) {
            return;
        }
        reconciling = work.read(this::laneVersions)
                .compose(versions -> requestEpochs(versions).compose(v -> announce(versions)))
                .onFailure(failure -> LOG.atInfo()
                        .addKeyValue("failure", failure.getClass().getSimpleName())
                        .log("failed to publish a Kafka event that is needed to activate a consortium"
                                + " amendment; retrying later"));
        reconciling.onComplete(done -> {
            if (rerun) {
                work.run(this::reconcile);
            }
        });
    }

    private List<Long> laneVersions(SqlSession session) {
        return IntStream.range(0, self.document().lanes())
                .mapToObj(lane -> self.epochContext(session, lane).version())
                .toList();
    }

    /**
     * Returns the next amendment (new consortium version) that has enough signatures. An amendment is skipped if it
     * enables a protocol feature that this release does not know.
     */
    private Optional<Amendment> nextAgreed() {
        return tracker().candidatesAfter(self.epoch()).stream()
                .filter(AmendmentSigningStatus::isComplete)
                .map(AmendmentSigningStatus::amendment)
                .filter(amendment -> ProtocolFeature.supportedNames().containsAll(amendment.features()))
                .findFirst();
    }

    private Future<?> requestEpochs(List<Long> versions) {
        List<Future<?>> requests = new ArrayList<>();
        for (int i = 0; i < versions.size(); i++) {
            int lane = i;
            Optional<Amendment> next = self.epochs().amendmentAfter(versions.get(lane));
            (lane == 0 && next.isEmpty() ? nextAgreed() : next)
                    .filter(amendment ->
                            self.epochs().at(versions.get(lane)).transactions().isSealer(self.id()))
                    .filter(amendment -> backoff.isDue(lane, amendment.version(), ticks))
                    .ifPresent(amendment -> requests.add(
                            log.append(Topic.SEALS, lane, self.id().value(), List.of(new EpochAsked(amendment)))));
        }
        return Future.join(requests);
    }

    private Future<?> announce(List<Long> versions) {
        if (!reader.succeeded()) {
            return Future.succeededFuture();
        }
        boolean all = truncated;
        truncated = false;
        return work.compute(() -> unpublishedEvents(versions, all))
                .compose(events -> events.isEmpty() ? Future.succeededFuture() : publishAll(events))
                .onSuccess(v -> announcedVersion = Collections.min(versions))
                .onFailure(failure -> truncated |= all);
    }

    private Future<Void> publishAll(List<Event> events) {
        String key = self.id().value();
        return readBack.track(events, () -> log.appendAll(Topic.CONSORTIUM, 0, key, events))
                .compose(v -> receive(events));
    }

    /**
     * Returns the events that this service must still publish about amendments (new versions of the consortium
     * document). If one amendment is missing from Kafka, all later ones are published again too, because consumers
     * accept amendments only in order.
     */
    private List<Event> unpublishedEvents(List<Long> versions, boolean all) {
        List<Event> events = new ArrayList<>();
        boolean gap = all;
        for (Amendment amendment : self.epoch().amendments()) {
            gap |= tracker.find(amendment.fingerprint())
                    .filter(AmendmentSigningStatus::isComplete)
                    .isEmpty();
            if (gap) {
                events.add(new AmendmentSigned(amendment));
            }
            for (int lane = 0; lane < versions.size(); lane++) {
                boolean published =
                        !gap && tracker.witnesses(amendment.fingerprint(), lane).contains(self.id());
                if (!published && versions.get(lane) >= amendment.version()) {
                    witness(amendment, lane).ifPresent(events::add);
                }
            }
        }
        if (all) {
            tracker.candidatesAfter(self.epoch())
                    .forEach(pending -> events.add(new AmendmentSigned(pending.amendment())));
        }
        return events;
    }

    private Optional<Event> witness(Amendment amendment, int lane) {
        Digest fingerprint = amendment.fingerprint();
        return self.keys(self.epochs().at(amendment.version()).epoch())
                .map(keys -> self.sign(keys, EpochStartAttestation.signedBytes(lane, fingerprint, self.id())))
                .map(signature -> new EpochEntered(new EpochStartAttestation(lane, fingerprint, self.id(), signature)));
    }

    /** Receives the records of the Kafka topic for amendments (new versions of the consortium document). */
    private final class Listener implements LaneHandler {
        @Override
        public Future<Void> handle(RecordBatch poll) {
            List<Event> events = poll.events().toList();
            readBack.onRead(events);
            return receive(events);
        }

        @Override
        public void onTruncated(TopicLane lane, long from) {
            truncated = true;
        }
    }
}
