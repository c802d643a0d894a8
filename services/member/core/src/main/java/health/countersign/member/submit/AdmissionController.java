package health.countersign.member.submit;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Protects the service from overload. When changes arrive faster than the consortium can decide them, new ones are
 * rejected before they are signed. This keeps latency low for the admitted changes. Use this class from only one event
 * loop.
 *
 * <p>A new change is rejected if it would wait too long. Its wait is estimated from the queue length and the throughput
 * of the last few seconds. If there is too little data for an estimate, the age of the oldest queued change is used
 * instead.
 *
 * <p>Very old queued changes do not count as load, because they indicate that other members are down. Such an outage
 * can last for days, and the service must keep accepting changes during it.
 *
 * <p>Never derive the limit on the wait from the measured latency of changes. A long queue would raise the latency and
 * therefore the limit. Even more changes would then be admitted, and the queue would never shrink.
 */
final class AdmissionController {
    /** A new change is always admitted if its section has fewer undecided changes than this. */
    static final int MIN_CAPACITY = 16;

    /**
     * The allowance for a short burst of submissions. As long as changes are being decided quickly, each section can
     * always have up to this many undecided changes.
     */
    static final int BURST_CAPACITY = 64;

    /** The minimum number of recently decided changes that is needed to estimate the throughput. */
    private static final int MIN_SAMPLES = 20;

    private static final long WINDOW = Duration.ofSeconds(10).toNanos();
    /**
     * The age in nanoseconds after which an undecided change no longer counts as load. It is then assumed to be waiting
     * for unavailable members.
     */
    private static final long STUCK = Duration.ofSeconds(60).toNanos();

    private static final long MAX_WAIT = Duration.ofMillis(1_500).toNanos();
    private static final long QUICK = Duration.ofSeconds(1).toNanos();
    /**
     * How long a change may wait in the queue, as a multiple of the time that the ledger takes to commit one batch. A
     * fixed time limit would be too short when the ledger is slow. This relative limit always lets the queue hold
     * enough changes for several batches.
     */
    private static final int BATCHES = 3;
    /**
     * Makes the queue count as twice as long when a low-priority change asks for admission. Low-priority callers can
     * therefore fill only half of the queue. The other half is reserved for callers that cannot wait.
     */
    private static final int LOW_PRIORITY_WEIGHT = 2;

    private final LongSupplier nanoTime;
    private final LongSupplier ledgerNanos;
    private final Map<Section, SectionLoad> loads = new EnumMap<>(Section.class);

    /**
     * Creates the controller.
     *
     * @param ledgerNanos supplies the ledger's recent latency per batch, in nanoseconds
     */
    AdmissionController(LongSupplier nanoTime, LongSupplier ledgerNanos) {
        this.nanoTime = nanoTime;
        this.ledgerNanos = ledgerNanos;
    }

    private record DecisionSample(long at, long latency) {}

    /**
     * The undecided changes of one section, such as medical or billing. Sections are tracked separately because each
     * has its own reviewers, and one section's reviewers may be unavailable while the others keep working.
     */
    private static final class SectionLoad {
        /**
         * The undecided changes, in signing order. The key is the change, and the value is the time at which it was
         * signed, in nanoseconds.
         */
        private final Map<ChangeId, Long> open = new LinkedHashMap<>();

        private final Deque<DecisionSample> decided = new ArrayDeque<>();
        private int signing;

        void evictOld(long now) {
            open.values().removeIf(signed -> now - signed > STUCK);
            while (!decided.isEmpty() && now - decided.peek().at() > WINDOW) {
                decided.remove();
            }
        }

        boolean isFull(long now, long maxWait, int weight) {
            int waiting = (signing + open.size()) * weight;
            if (waiting < MIN_CAPACITY) {
                return false;
            }
            if (decided.size() < MIN_SAMPLES) {
                long oldest =
                        open.isEmpty() ? 0 : now - open.values().iterator().next();
                return oldest > maxWait && oldest < WINDOW;
            }
            if (waiting < BURST_CAPACITY && decided.getLast().latency() < QUICK) {
                return false;
            }
            double wait = (double) waiting * (now - decided.peek().at()) / (decided.size() - 1);
            return wait > maxWait;
        }

        void sign(ChangeId change, long now) {
            signing--;
            open.put(change, now);
        }

        void decide(ChangeId change, long now) {
            Long signed = open.remove(change);
            if (signed == null) {
                return;
            }
            decided.add(new DecisionSample(now, now - signed));
            evictOld(now);
        }
    }

    /**
     * Admits a new change for the given section, unless the change would have to wait too long. Returns whether it was
     * admitted.
     */
    boolean admit(Section section) {
        return admit(section, 1);
    }

    /**
     * Tries to admit a change at low priority, and returns whether it was admitted. Use this method if the caller can
     * soon retry a rejected change.
     */
    boolean admitLowPriority(Section section) {
        return admit(section, LOW_PRIORITY_WEIGHT);
    }

    private boolean admit(Section section, int weight) {
        SectionLoad sectionLoad = loads.computeIfAbsent(section, first -> new SectionLoad());
        long now = nanoTime.getAsLong();
        sectionLoad.evictOld(now);
        if (sectionLoad.isFull(now, Math.max(MAX_WAIT, BATCHES * ledgerNanos.getAsLong()), weight)) {
            return false;
        }
        sectionLoad.signing++;
        return true;
    }

    /** Records that an admitted change was signed. */
    void onSigned(Section section, ChangeId change) {
        loads.get(section).sign(change, nanoTime.getAsLong());
    }

    /** Records that a change was refused after it had been admitted, so that it no longer counts as load. */
    void onRefused(Section section) {
        loads.get(section).signing--;
    }

    /**
     * Records that a change was decided, whether or not it was committed. Changes of other organizations are ignored.
     */
    void onDecided(ChangeId change) {
        long now = nanoTime.getAsLong();
        loads.values().forEach(sectionLoad -> sectionLoad.decide(change, now));
    }
}
