package health.countersign.validator.lane;

import health.countersign.domain.StrictObjectReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives a lane's current time from the Kafka timestamps in the topic {@code answers}, which carries approvals and
 * refusals. Replaying the records yields the same times. No proposal should expire just because one machine's clock is
 * briefly wrong, so there are two safeguards.
 *
 * <p>A record normally has two timestamps, one from the broker and one from the sender. The lane's time advances only
 * to the earlier of the two.
 *
 * <p>Records that releases before 0.3.0 wrote have only the broker's timestamp. If that timestamp jumps far ahead of
 * the lane's time, it is ignored at first. The jump is accepted only when another record confirms it at least {@link
 * #MAX_STEADY_GAP} later.
 */
final class LogClock {
    /**
     * The largest gap between the timestamps of consecutive Kafka records that counts as normal. While a proposal is
     * waiting for review, records normally arrive at shorter intervals. A longer gap therefore suggests that the
     * broker's clock has jumped forward.
     */
    private static final Duration MAX_STEADY_GAP = Duration.ofMinutes(10);

    private static final String CLOCK = "clock";
    private static final String TRUSTED_KEY = "millis";
    private static final String JUMP_KEY = "leapt";

    private final LaneStateKeyValueStore table;
    private Instant now;
    /**
     * The timestamp of the first record after a suspected forward jump of the broker's clock. The field is cleared once
     * later records show whether the new time is correct.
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
     * Updates the lane's time from the timestamps of a Kafka record. Moving the time forward is restricted, so that a
     * wrong timestamp cannot make proposals expire too soon. Moving it backward carries no such risk, and is always
     * allowed.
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
