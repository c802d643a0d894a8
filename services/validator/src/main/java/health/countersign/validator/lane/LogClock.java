package health.countersign.validator.lane;

import health.countersign.domain.StrictObjectReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives a lane's current time from the Kafka records in the {@code answers} topic, which carries review responses.
 * The goal is that no proposal expires just because one machine's clock is briefly wrong. Replaying the records yields
 * the same times.
 *
 * <p>A record normally has two timestamps, the broker's and the sender's, and the clock advances only to the earlier
 * one. Records from earlier releases have only the broker's timestamp. If that timestamp jumps far ahead, the clock
 * follows only after the timestamps have stayed ahead for {@link #MAX_STEADY_GAP}.
 */
final class LogClock {
    /**
     * The largest gap between the timestamps of consecutive Kafka records that counts as normal. While a proposal
     * awaits review, records normally arrive more often than this. A longer gap therefore suggests that the broker's
     * clock has jumped.
     */
    private static final Duration MAX_STEADY_GAP = Duration.ofMinutes(10);

    private static final String CLOCK = "clock";
    private static final String TRUSTED_KEY = "millis";
    private static final String JUMP_KEY = "leapt";

    private final LaneStateKeyValueStore table;
    private Instant now;
    /**
     * The first record timestamp after a suspicious forward jump of the broker's clock. It is cleared once later
     * records show whether the new time can be trusted.
     */
    private Optional<Instant> jumpStart;

    LogClock(LaneStateKeyValueStore table) {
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
     * Updates the lane's time from the timestamps of a Kafka record. The time is always allowed to move backward,
     * because that cannot make a proposal expire early.
     */
    void update(EventTimeAndPosition logTime) {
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
