package health.countersign.notification.cursor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.Cast;
import health.countersign.notification.event.Flow;
import health.countersign.notification.event.Place;
import health.countersign.platform.log.Topic;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CursorCodecTest {
    private static final byte[] KEY = new byte[32];
    private static final CursorCodec CODEC = new CursorCodec(KEY, "a consortium", "a log", Cast.LANES);

    @Test
    void whatWasWrittenIsRead() {
        Progress progress = progress(new Random(4));

        Progress read = CODEC.decode(Cast.RIVERSIDE, CODEC.encode(Cast.RIVERSIDE, progress));

        assertThat(read.sequence()).isEqualTo(progress.sequence());
        for (int lane = 0; lane < Cast.LANES; lane++) {
            assertThat(read.lane(lane)).usingRecursiveComparison().isEqualTo(progress.lane(lane));
        }
    }

    /** A request line has 24 KiB. */
    @Test
    void aCursorOfTheMostLanesFitsIntoAnAddress() {
        int lanes = 256;
        CursorCodec codec = new CursorCodec(KEY, "a consortium", "a log", lanes);
        Progress progress = progress(new Random(4), lanes, 1L << 28, 1 << 13);

        String cursor = codec.encode(Cast.RIVERSIDE, progress, "ticket", Instant.EPOCH);

        assertThat(cursor).hasSizeLessThan(20 * 1024);
        assertThat(codec.decode(Cast.RIVERSIDE, cursor).sequence()).isEqualTo(progress.sequence());
    }

    @Test
    void anEventSourceComesBackWithTheCursorAndTheTicketOfItsStreamInTime() {
        Progress progress = progress(new Random(4));
        Instant end = Instant.ofEpochSecond(1_000);

        String cursor = CODEC.encode(Cast.RIVERSIDE, progress, "ticket", end);

        assertThat(CODEC.leadsBack(Cast.RIVERSIDE, cursor, "ticket", end.minusSeconds(1)))
                .isTrue();
        assertThat(CODEC.leadsBack(Cast.RIVERSIDE, cursor, "ticket", end)).isFalse();
        assertThat(CODEC.leadsBack(Cast.RIVERSIDE, cursor, "another", Instant.EPOCH))
                .isFalse();
        assertThat(CODEC.leadsBack(Cast.ST_MARY, cursor, "ticket", Instant.EPOCH))
                .isFalse();
        assertThat(CODEC.leadsBack(Cast.RIVERSIDE, CODEC.encode(Cast.RIVERSIDE, progress), "ticket", Instant.EPOCH))
                .isFalse();
    }

    @Test
    void noByteCanBeChanged() {
        String cursor = CODEC.encode(Cast.RIVERSIDE, progress(new Random(4)));
        byte[] bytes = Base64.getUrlDecoder().decode(cursor);

        for (int i = 0; i < bytes.length; i++) {
            byte[] tampered = bytes.clone();
            tampered[i] ^= 1;
            refused(
                    CODEC,
                    Cast.RIVERSIDE,
                    Base64.getUrlEncoder().withoutPadding().encodeToString(tampered));
        }
    }

    @Test
    void aCursorBelongsToOneSubscriberOneConsortiumAndOneKey() {
        String cursor = CODEC.encode(Cast.RIVERSIDE, progress(new Random(4)));
        byte[] otherKey = KEY.clone();
        otherKey[0] = 1;

        refused(CODEC, Cast.ST_MARY, cursor);
        refused(new CursorCodec(KEY, "another consortium", "a log", Cast.LANES), Cast.RIVERSIDE, cursor);
        refused(new CursorCodec(otherKey, "a consortium", "a log", Cast.LANES), Cast.RIVERSIDE, cursor);
    }

    /** Its records have other numbers, so nothing can be said of what was had of them. */
    @Test
    void whoComesWithACursorOfALogThatIsNoMoreHasHadNothingOfThisOne() {
        CursorCodec other = new CursorCodec(KEY, "a consortium", "another log", Cast.LANES);
        Progress progress = progress(new Random(4));

        Progress read = other.decode(Cast.RIVERSIDE, CODEC.encode(Cast.RIVERSIDE, progress));

        assertThat(read.sequence()).isEqualTo(progress.sequence());
        assertThat(read.lanes()).hasSize(Cast.LANES).noneMatch(marks -> marks.has(new Place(Topic.OUTCOMES, 0, 0, 0)));
    }

    @Test
    void aCursorOfVersionOneIsReadAsOneOfThisLog() {
        CursorCodec codec = new CursorCodec(KEY, "a log", "whichever", Cast.LANES);

        Progress read = codec.decode(
                Cast.RIVERSIDE,
                "AQcEAAAAAQEAAgIAAwMABAQAZAAAZQEAZgIAZwMAaAQAyAEAAMkBAQDKAQIAywEDAMwBBACsAgAArQIB"
                        + "AK4CAgCvAgMAsAIEACFC5ibvpVJyLu1lDz46wH4");

        assertThat(read.sequence()).isEqualTo(7);
        assertThat(read.lane(3).offsets()).containsExactly(300, 301, 302, 303, 304);
    }

    @Test
    void whatIsNoCursorIsRefused() {
        String cursor = CODEC.encode(Cast.RIVERSIDE, progress(new Random(4)));

        for (String other :
                List.of("", "A", "now!", cursor + "=", cursor + "A", cursor.substring(2), "A".repeat(100_000))) {
            refused(CODEC, Cast.RIVERSIDE, other);
        }
    }

    private static void refused(CursorCodec codec, OrganizationId subscriber, String cursor) {
        assertThatExceptionOfType(InvalidCursorException.class).isThrownBy(() -> codec.decode(subscriber, cursor));
    }

    private static Progress progress(Random random) {
        return progress(random, Cast.LANES, 1L << 40, 1 << 20);
    }

    private static Progress progress(Random random, int lanes, long records, int index) {
        Marks[] marks = new Marks[lanes];
        Arrays.setAll(marks, lane -> {
            long[] offsets = random.longs(Flow.TOPICS.size(), 0, records).toArray();
            int[] indexes = random.ints(Flow.TOPICS.size(), 0, index).toArray();
            long[] lookback = Arrays.stream(offsets).map(offset -> offset / 2).toArray();
            return new Marks(offsets, indexes, lookback);
        });
        return new Progress(List.of(marks), random.nextInt(1 << 30));
    }
}
