package health.countersign.validator.lane;

import health.countersign.domain.StrictObjectReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives a lane's current time from the Kafka records in the {@code answers} topic, which carries review responses. A
 * record has up to two timestamps: the broker's append time and the sender's time. Senders of earlier releases omit
 * theirs, so the broker's time is used alone. A large forward jump of that time is then trusted only after later
 * records confirm it. As a result, no proposal expires because one clock is briefly wrong. Replaying the records yields
 * the same times.
 */
final class LogClock {
    /**
     * The largest gap between two record timestamps that is not treated as a clock jump. Longer gaps do not normally
     * occur while a proposal is waiting for its deadline.
     */
    private static final Duration MAX_STEADY_GAP = Duration.ofMinutes(10);

    private static final String CLOCK = "clock";
    private static final String TRUSTED_KEY = "millis";
    private static final String JUMP_KEY = "leapt";

    private final StateTable table;
    private Instant now;
    /** The first timestamp after a forward jump that is not yet confirmed. */
    private Optional<Instant> jumpStart;

    LogClock(StateTable table) {
        this.table = table;
        Optional<StrictObjectReader> stored = table.get(CLOCK).map(StrictObjectReader::of);
        this.now = stored.map(fields -> Instant.ofEpochMilli(fields.integer(TRUSTED_KEY)))
                .orElse(Instant.EPOCH);
        this.jumpStart = stored.filter(fields -> fields.has(JUMP_KEY))
                .map(fields -> Instant.ofEpochMilli(fields.integer(JUMP_KEY)));
    }

    Instant now() {
        return now;
    }

    /**
     * Updates the clock from the next record's timestamps. A step backward is always accepted, because it cannot make a
     * proposal expire.
     */
    void update(LogTime logTime) {
        Instant appended = logTime.time();
        Optional<Instant> confirmed = logTime.sent().map(sent -> earlier(sent, appended));
        boolean jumps = confirmed.isEmpty() && !now.equals(Instant.EPOCH) && appended.isAfter(now.plus(MAX_STEADY_GAP));
        Optional<Instant> since = jumps ? jumpStart.or(() -> Optional.of(appended)) : Optional.empty();
        boolean persisted = since.filter(first -> !appended.isBefore(first.plus(MAX_STEADY_GAP)))
                .isPresent();
        Instant before = earlier(now, appended);
        Instant next = jumps && !persisted ? before : later(before, confirmed.orElse(appended));
        store(next, persisted ? Optional.empty() : since);
    }

    private void store(Instant next, Optional<Instant> since) {
        if (next.equals(now) && since.equals(jumpStart)) {
            return;
        }
        now = next;
        jumpStart = since;
        Map<String, Object> tree = new HashMap<>(Map.of(TRUSTED_KEY, now.toEpochMilli()));
        jumpStart.ifPresent(first -> tree.put(JUMP_KEY, first.toEpochMilli()));
        table.put(CLOCK, tree);
    }

    private static Instant earlier(Instant one, Instant two) {
        return one.isBefore(two) ? one : two;
    }

    private static Instant later(Instant one, Instant two) {
        return one.isAfter(two) ? one : two;
    }
}
