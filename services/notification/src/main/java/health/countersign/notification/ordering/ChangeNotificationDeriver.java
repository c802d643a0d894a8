package health.countersign.notification.ordering;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ChangeCommitted;
import health.countersign.domain.Event.ProposalEndorsed;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Seal;
import health.countersign.notification.event.ChangeRoutingAttributes;
import health.countersign.notification.event.LifecycleTopics;
import health.countersign.notification.event.Notification;
import health.countersign.notification.event.ReasonCodeMessageCatalog;
import health.countersign.notification.event.VerifiedEvent;
import health.countersign.platform.log.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A bounded cache of the state of a lane's changes and batches. It updates this state with each event, and derives the
 * notifications that the event produces.
 */
public final class ChangeNotificationDeriver {
    private static final int MAX_BATCHES = 4_096;
    private static final int MAX_EARLY = 10_000;

    /**
     * The maximum number of pending changes in the cache. Pending changes accumulate while the ledger is unavailable.
     * If the limit is exceeded, the oldest changes are evicted, and subscribers are never notified of the outcome of
     * those changes.
     */
    private static final int MAX_OPEN = 50_000;

    private final ReasonCodeMessageCatalog catalog;
    private final Function<ChangeId, Optional<NotifiedStepTracker>> fallback;
    private final Map<ChangeId, NotifiedStepTracker> open = BoundedMap.fifo(MAX_OPEN);
    /**
     * The state of past changes, by change id. The map holds two kinds of change:
     *
     * <ul>
     *   <li>Finished changes, which can still receive late review responses.
     *   <li>Changes that were submitted before the Kafka offset at which reading started.
     * </ul>
     */
    private final Map<ChangeId, NotifiedStepTracker> past;

    private final Map<Digest, BatchSealProgress> batches = BoundedMap.fifo(MAX_BATCHES);
    /**
     * The review responses that arrived before the proposal that they respond to. This never happens if the reviewer
     * behaves correctly.
     */
    private final Map<ChangeId, List<VerifiedEvent>> early = BoundedMap.fifo(MAX_EARLY);

    private long unattributed;
    private boolean startedMidLog;
    private Optional<Instant> firstOutcome = Optional.empty();

    /**
     * Creates an empty cache.
     *
     * @param maxFinished how many finished changes to retain
     * @param fallback looks up a change that was submitted before the first event that this cache receives
     */
    public ChangeNotificationDeriver(
            ReasonCodeMessageCatalog catalog,
            int maxFinished,
            Function<ChangeId, Optional<NotifiedStepTracker>> fallback) {
        this.catalog = catalog;
        this.past = BoundedMap.fifo(maxFinished);
        this.fallback = fallback;
    }

    /**
     * Tells this cache that reading starts in the middle of the Kafka topics. A change whose outcome is among the
     * skipped records would then seem to be pending forever. To prevent that, the cache treats a change as finished if
     * it is older than the first record read from the {@code outcomes} topic.
     */
    public void startMidLog() {
        startedMidLog = true;
    }

    Optional<NotifiedStepTracker> lifecycle(ChangeId change) {
        return cached(change).or(() -> fallback.apply(change).map(part -> remember(change, part)));
    }

    private Optional<NotifiedStepTracker> cached(ChangeId change) {
        return Optional.ofNullable(open.get(change)).or(() -> Optional.ofNullable(past.get(change)));
    }

    private NotifiedStepTracker remember(ChangeId change, NotifiedStepTracker lifecycle) {
        past.put(change, lifecycle);
        return lifecycle;
    }

    /**
     * Returns the state that a change had just before the given Kafka offsets. Returns empty if the change was
     * submitted at or after those offsets, or if it is not in the cache.
     */
    public Optional<NotifiedStepTracker> lifecycleBefore(ChangeId change, long[] from) {
        int proposals = LifecycleTopics.index(Topic.PROPOSALS);
        return cached(change)
                .filter(lifecycle -> lifecycle.startOffsets()[proposals] < from[proposals])
                .map(lifecycle -> lifecycle.before(from));
    }

    Optional<BatchSealProgress> batch(Digest message) {
        return Optional.ofNullable(batches.get(message));
    }

    Optional<NotifiedStepTracker> oldestOpen() {
        Optional<NotifiedStepTracker> oldest = open.values().stream().findFirst();
        while (oldest.isPresent() && mayHaveEnded(oldest.get())) {
            end(oldest.get());
            oldest = open.values().stream().findFirst();
        }
        return oldest;
    }

    private boolean mayHaveEnded(NotifiedStepTracker lifecycle) {
        return firstOutcome.map(lifecycle.submittedAt()::isBefore).orElse(false);
    }

    private void end(NotifiedStepTracker lifecycle) {
        ChangeId change = lifecycle.metadata().subject().change();
        open.remove(change);
        past.put(change, lifecycle);
    }

    /** Returns how many events referred to a change or batch that could not be found in Kafka. */
    public long unattributed() {
        return unattributed;
    }

    /**
     * Updates the cached state with an event, and returns the notifications that the event produces.
     *
     * @param frontier the lane's read offset in each Kafka topic, just before this event
     */
    List<Notification> apply(VerifiedEvent verified, long[] frontier) {
        Event event = verified.event();
        if (startedMidLog && firstOutcome.isEmpty() && verified.position().topic() == Topic.OUTCOMES) {
            firstOutcome = Optional.of(verified.time());
        }
        if (event instanceof ProposalSubmitted submitted) {
            return onSubmitted(verified, submitted, frontier);
        } else if (event instanceof ApprovalGiven given) {
            return onResponse(verified, given.approval());
        } else if (event instanceof ApprovalRefused refused) {
            return onResponse(verified, refused.refusal());
        } else if (event instanceof BatchDrafted drafted) {
            batches.putIfAbsent(
                    drafted.batch().message(),
                    new BatchSealProgress(drafted.batch(), verified.epoch(), verified.batched()));
        } else if (event instanceof BatchSealed sealed) {
            return onSealed(verified, sealed.seal());
        } else if (event instanceof ProposalEndorsed endorsed) {
            return update(endorsed.subject().change(), lifecycle -> lifecycle.onDecided(verified, endorsed));
        } else if (event instanceof ChangeCommitted committed) {
            return update(committed.subject().change(), lifecycle -> lifecycle.onCommitted(verified, committed));
        } else if (event instanceof ProposalRejected rejected) {
            return update(rejected.subject().change(), lifecycle -> lifecycle.onRejected(verified, rejected));
        } else if (event instanceof ProposalExpired expired) {
            return update(expired.subject().change(), lifecycle -> lifecycle.onExpired(verified, expired));
        }
        return List.of();
    }

    private List<Notification> onSubmitted(VerifiedEvent verified, ProposalSubmitted event, long[] frontier) {
        ChangeId change = event.proposal().id();
        if (lifecycle(change).isPresent()) {
            return List.of();
        }
        ChangeRoutingAttributes metadata = ChangeRoutingAttributes.of(event.proposal(), verified.epoch());
        NotifiedStepTracker lifecycle = new NotifiedStepTracker(metadata, catalog, frontier, verified.time(), true);
        open.put(change, lifecycle);
        List<Notification> emitted = new ArrayList<>(List.of(lifecycle.onSubmitted(verified, event.proposal())));
        List<VerifiedEvent> responses =
                Optional.ofNullable(early.remove(change)).orElse(List.of());
        for (int i = 0; i < responses.size(); i++) {
            emitted.addAll(apply(responses.get(i).at(verified.position().nth(i + 1)), frontier));
        }
        return List.copyOf(emitted);
    }

    private List<Notification> onResponse(VerifiedEvent verified, ReviewResponse response) {
        if (lifecycle(response.change()).isEmpty()) {
            early.computeIfAbsent(response.change(), change -> new ArrayList<>())
                    .add(verified);
        }
        return update(response.change(), lifecycle -> lifecycle.onResponse(verified, response));
    }

    private List<Notification> onSealed(VerifiedEvent verified, Seal seal) {
        BatchSealProgress batch = batches.get(seal.batch().message());
        if (batch == null) {
            unattributed++;
            return List.of();
        }
        batch.signers().add(seal.organization());
        if (batch.changes().isEmpty() || !batch.isSealed()) {
            return List.of();
        }
        List<Notification> emitted = new ArrayList<>();
        for (int i = 0; i < batch.changes().size(); i++) {
            VerifiedEvent nth = verified.at(verified.position().nth(i));
            emitted.addAll(update(
                    batch.changes().get(i), lifecycle -> lifecycle.onSealed(nth, batch.position(), batch.signers())));
        }
        batch.markNotified();
        return List.copyOf(emitted);
    }

    private List<Notification> update(ChangeId change, Function<NotifiedStepTracker, Optional<Notification>> step) {
        Optional<NotifiedStepTracker> lifecycle = lifecycle(change);
        if (lifecycle.isEmpty()) {
            unattributed++;
            return List.of();
        }
        List<Notification> emitted = lifecycle.flatMap(step).stream().toList();
        if (lifecycle.get().isEnded() && open.containsKey(change)) {
            end(lifecycle.get());
        }
        return emitted;
    }
}
