package health.countersign.notification.cursor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.TestMembers;
import health.countersign.notification.event.LifecycleTopics;
import health.countersign.notification.event.NotificationPosition;
import health.countersign.platform.log.Topic;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CursorCodecTest {
    private static final byte[] KEY = new byte[32];
    private static final CursorCodec CODEC = new CursorCodec(KEY, "a consortium", "a log", TestMembers.LANES);

    @Test
    void decodesWhatItEncodes() {
        SubscriptionPosition position = position(new Random(4));

        SubscriptionPosition read = CODEC.decode(TestMembers.RIVERSIDE, CODEC.encode(TestMembers.RIVERSIDE, position));

        assertThat(read.sequence()).isEqualTo(position.sequence());
        for (int lane = 0; lane < TestMembers.LANES; lane++) {
            assertThat(read.lane(lane)).usingRecursiveComparison().isEqualTo(position.lane(lane));
        }
    }

    /** The largest cursor must fit in a URL, because an HTTP request line is limited to 24 KiB. */
    @Test
    void cursorWithMaximumLanesFitsInUrl() {
        int lanes = 256;
        CursorCodec codec = new CursorCodec(KEY, "a consortium", "a log", lanes);
        SubscriptionPosition position = position(new Random(4), lanes, 1L << 28, 1 << 13);

        String cursor = codec.encode(TestMembers.RIVERSIDE, position, "ticket", Instant.EPOCH);

        assertThat(cursor).hasSizeLessThan(20 * 1024);
        assertThat(codec.decode(TestMembers.RIVERSIDE, cursor).sequence()).isEqualTo(position.sequence());
    }

    @Test
    void reconnectNeedsMatchingTicketBeforeExpiry() {
        SubscriptionPosition position = position(new Random(4));
        Instant end = Instant.ofEpochSecond(1_000);

        String cursor = CODEC.encode(TestMembers.RIVERSIDE, position, "ticket", end);

        assertThat(CODEC.allowsReconnect(TestMembers.RIVERSIDE, cursor, "ticket", end.minusSeconds(1)))
                .isTrue();
        assertThat(CODEC.allowsReconnect(TestMembers.RIVERSIDE, cursor, "ticket", end))
                .isFalse();
        assertThat(CODEC.allowsReconnect(TestMembers.RIVERSIDE, cursor, "another", Instant.EPOCH))
                .isFalse();
        assertThat(CODEC.allowsReconnect(TestMembers.ST_MARY, cursor, "ticket", Instant.EPOCH))
                .isFalse();
        assertThat(CODEC.allowsReconnect(
                        TestMembers.RIVERSIDE, CODEC.encode(TestMembers.RIVERSIDE, position), "ticket", Instant.EPOCH))
                .isFalse();
    }

    @Test
    void rejectsAnyModifiedByte() {
        String cursor = CODEC.encode(TestMembers.RIVERSIDE, position(new Random(4)));
        byte[] bytes = Base64.getUrlDecoder().decode(cursor);

        for (int i = 0; i < bytes.length; i++) {
            byte[] tampered = bytes.clone();
            tampered[i] ^= 1;
            assertRejected(
                    CODEC,
                    TestMembers.RIVERSIDE,
                    Base64.getUrlEncoder().withoutPadding().encodeToString(tampered));
        }
    }

    @Test
    void aCursorBelongsToOneSubscriberOneConsortiumAndOneKey() {
        String cursor = CODEC.encode(TestMembers.RIVERSIDE, position(new Random(4)));
        byte[] otherKey = KEY.clone();
        otherKey[0] = 1;

        assertRejected(CODEC, TestMembers.ST_MARY, cursor);
        assertRejected(
                new CursorCodec(KEY, "another consortium", "a log", TestMembers.LANES), TestMembers.RIVERSIDE, cursor);
        assertRejected(
                new CursorCodec(otherKey, "a consortium", "a log", TestMembers.LANES), TestMembers.RIVERSIDE, cursor);
    }

    /**
     * Recreating the Kafka topics makes the offsets in an old cursor meaningless. Such a cursor must decode to the
     * start of the new topics.
     */
    @Test
    void cursorOfDeletedLogStartsBeforeCurrentLog() {
        CursorCodec other = new CursorCodec(KEY, "a consortium", "another log", TestMembers.LANES);
        SubscriptionPosition position = position(new Random(4));

        SubscriptionPosition read = other.decode(TestMembers.RIVERSIDE, CODEC.encode(TestMembers.RIVERSIDE, position));

        assertThat(read.sequence()).isEqualTo(position.sequence());
        assertThat(read.lanes())
                .hasSize(TestMembers.LANES)
                .noneMatch(laneOffsets -> laneOffsets.has(new NotificationPosition(Topic.OUTCOMES, 0, 0, 0)));
    }

    @Test
    void rejectsMalformedCursor() {
        String cursor = CODEC.encode(TestMembers.RIVERSIDE, position(new Random(4)));

        for (String other :
                List.of("", "A", "now!", cursor + "=", cursor + "A", cursor.substring(2), "A".repeat(100_000))) {
            assertRejected(CODEC, TestMembers.RIVERSIDE, other);
        }
    }

    private static void assertRejected(CursorCodec codec, OrganizationId subscriber, String cursor) {
        assertThatExceptionOfType(InvalidCursorException.class).isThrownBy(() -> codec.decode(subscriber, cursor));
    }

    private static SubscriptionPosition position(Random random) {
        return position(random, TestMembers.LANES, 1L << 40, 1 << 20);
    }

    private static SubscriptionPosition position(Random random, int lanes, long records, int index) {
        LaneOffsets[] laneOffsets = new LaneOffsets[lanes];
        Arrays.setAll(laneOffsets, lane -> {
            long[] offsets =
                    random.longs(LifecycleTopics.TOPICS.size(), 0, records).toArray();
            int[] indexes = random.ints(LifecycleTopics.TOPICS.size(), 0, index).toArray();
            long[] lookback = Arrays.stream(offsets).map(offset -> offset / 2).toArray();
            return new LaneOffsets(offsets, indexes, lookback);
        });
        return new SubscriptionPosition(List.of(laneOffsets), random.nextInt(1 << 30));
    }
}
