package health.countersign.ledger.tendermint;

import java.time.Instant;
import java.util.List;

/** The timestamp of a block or vote as it is signed: seconds since the Unix epoch, and nanoseconds. */
record BlockTime(long seconds, long nanos) {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** The end of the year 9999, which is the latest time that Amino can encode. */
    private static final long MAX_SECONDS = 253_402_300_799L;

    BlockTime {
        if (seconds < 0 || seconds > MAX_SECONDS || nanos < 0 || nanos >= NANOS_PER_SECOND) {
            throw new IllegalArgumentException(
                    "a block or vote timestamp must be a valid time between the years 1970 and 9999");
        }
    }

    static BlockTime of(Object tree) {
        List<?> pair = ProofFieldParser.tuple(tree, 2);
        return new BlockTime((Long) pair.get(0), (Long) pair.get(1));
    }

    Instant instant() {
        return Instant.ofEpochSecond(seconds, nanos);
    }

    List<Object> tree() {
        return List.of(seconds, nanos);
    }

    byte[] encoded() {
        return new AminoEncoder().varint(1, seconds).varint(2, nanos).array();
    }
}
