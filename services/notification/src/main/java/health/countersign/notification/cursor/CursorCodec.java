package health.countersign.notification.cursor;

import health.countersign.domain.Base64Url;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Sha256;
import health.countersign.notification.event.LifecycleTopics;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts a subscription position to and from an opaque string, called a cursor. A cursor contains, in this order:
 *
 * <ol>
 *   <li>The format version.
 *   <li>8 bytes that identify the Kafka log.
 *   <li>The position, as variable-length integers: the sequence number, the lane count, the offsets, and the earlier
 *       offsets from which pending changes are reread.
 *   <li>An expiry time and 16 bytes that identify a one-time ticket. These are present only if a browser opened the
 *       stream with such a ticket.
 *   <li>The Kafka append time of the latest delivered event, in seconds. Webhook cursors that earlier releases stored
 *   lack this time.
 *   <li>16 bytes of an HMAC-SHA256 that covers all of the above, the consortium and the subscriber.
 * </ol>
 *
 * <p>Because of the HMAC, a cursor cannot be forged or modified. It also cannot be used by another organization or in
 * another consortium.
 */
public final class CursorCodec {
    private static final int VERSION = 2;
    private static final int LOG_BYTES = 8;
    private static final int MAC_BYTES = 16;
    private static final int TICKET_BYTES = 16;

    /**
     * The maximum length of a cursor. It is enough for 256 lanes in which every topic has hundreds of millions of
     * records.
     */
    private static final int MAX_CHARACTERS = 20 * 1024;

    private final byte[] key;
    private final byte[] log;
    private final int lanes;

    /**
     * Creates a codec for the cursors of one consortium and one event log.
     *
     * @param secret the secret shared by all replicas, at least 32 bytes
     * @param log the id of the event log into which the cursors point; the id changes if the log's Kafka topics are
     *     recreated
     */
    public CursorCodec(byte[] secret, String consortium, String log, int lanes) {
        if (secret.length < 32) {
            throw new IllegalArgumentException("the cursor key must be at least 32 bytes long");
        }
        this.key = derive(secret, "countersign/cursor/v1\0" + consortium);
        this.log = Arrays.copyOf(derive(key, log), LOG_BYTES);
        this.lanes = lanes;
    }

    /** Derives a 32-byte key for the given purpose from the secret. */
    public static byte[] derive(byte[] secret, String purpose) {
        return Sha256.hmac(secret, purpose.getBytes(StandardCharsets.UTF_8));
    }

    public String encode(OrganizationId subscriber, SubscriptionPosition position) {
        return sign(subscriber, write(position), position.latest());
    }

    /**
     * Returns a cursor that also authorizes a browser to reconnect until the given time. The browser must present it
     * together with the one-time ticket that opened its stream.
     */
    public String encode(OrganizationId subscriber, SubscriptionPosition position, String ticket, Instant until) {
        ByteArrayOutputStream out = write(position);
        write(out, until.getEpochSecond());
        out.writeBytes(digest(ticket));
        return sign(subscriber, out, position.latest());
    }

    /**
     * Returns whether a browser may reconnect to its stream. The cursor must be unexpired, and must have been issued
     * for the one-time ticket with which the browser opened the stream.
     */
    public boolean allowsReconnect(OrganizationId subscriber, String cursor, String ticket, Instant now) {
        try {
            ByteBuffer in = verify(subscriber, cursor);
            isOfThisLog(in);
            readPosition(in);
            if (in.remaining() <= TICKET_BYTES || now.getEpochSecond() >= read(in)) {
                return false;
            }
            byte[] ticketDigest = new byte[TICKET_BYTES];
            in.get(ticketDigest);
            return MessageDigest.isEqual(ticketDigest, digest(ticket));
        } catch (InvalidCursorException invalid) {
            return false;
        }
    }

    private byte[] digest(String ticket) {
        return Arrays.copyOf(derive(key, ticket), TICKET_BYTES);
    }

    private ByteArrayOutputStream write(SubscriptionPosition position) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(VERSION);
        out.writeBytes(log);
        write(out, position.sequence());
        write(out, position.lanes().size());
        position.lanes().forEach(laneOffsets -> write(out, laneOffsets));
        return out;
    }

    private String sign(OrganizationId subscriber, ByteArrayOutputStream out, Instant latest) {
        write(out, latest.plusNanos(999_999_999).getEpochSecond());
        byte[] body = out.toByteArray();
        ByteBuffer all = ByteBuffer.allocate(body.length + MAC_BYTES).put(body).put(mac(subscriber, body));
        return Base64Url.encode(all.array());
    }

    /**
     * Returns the position that a cursor encodes. If the Kafka topics have been recreated since the cursor was issued,
     * returns a position before the first record of the new topics instead.
     *
     * @throws InvalidCursorException if this service did not issue the cursor to this subscriber
     */
    public SubscriptionPosition decode(OrganizationId subscriber, String cursor) {
        ByteBuffer in = verify(subscriber, cursor);
        boolean current = isOfThisLog(in);
        SubscriptionPosition position = readPosition(in);
        if (in.remaining() > TICKET_BYTES) {
            read(in);
            in.position(in.position() + TICKET_BYTES);
        }
        if (in.hasRemaining()) {
            position.upTo(Instant.ofEpochSecond(read(in)));
        }
        return current ? position.markFromCursor() : SubscriptionPosition.beforeTheLog(lanes, position.sequence());
    }

    /**
     * Reads the cursor's format version and log id, and returns whether the cursor refers to the current Kafka topics.
     * Returns false if the topics have been recreated since the cursor was issued.
     */
    private boolean isOfThisLog(ByteBuffer in) {
        in.get();
        byte[] logId = new byte[LOG_BYTES];
        in.get(logId);
        return Arrays.equals(logId, log);
    }

    private ByteBuffer verify(OrganizationId subscriber, String cursor) {
        byte[] all = bytes(cursor);
        byte[] body = Arrays.copyOf(all, all.length - MAC_BYTES);
        byte[] mac = Arrays.copyOfRange(all, body.length, all.length);
        if (!MessageDigest.isEqual(mac, mac(subscriber, body)) || body[0] != VERSION) {
            throw new InvalidCursorException();
        }
        return ByteBuffer.wrap(body);
    }

    private SubscriptionPosition readPosition(ByteBuffer in) {
        long sequence = read(in);
        if (read(in) != lanes) {
            throw new InvalidCursorException();
        }
        List<LaneOffsets> laneOffsets = new ArrayList<>();
        for (int lane = 0; lane < lanes; lane++) {
            laneOffsets.add(readOffsets(in));
        }
        return new SubscriptionPosition(laneOffsets, sequence);
    }

    private static byte[] bytes(String cursor) {
        try {
            byte[] all = cursor.length() > MAX_CHARACTERS ? new byte[0] : Base64Url.decode(cursor);
            if (all.length > MAC_BYTES + 2) {
                return all;
            }
        } catch (IllegalArgumentException notBase64) {
            throw new InvalidCursorException(notBase64);
        }
        throw new InvalidCursorException();
    }

    private static void write(ByteArrayOutputStream out, LaneOffsets laneOffsets) {
        long[] lookback = laneOffsets.lookback();
        for (int topic = 0; topic < lookback.length; topic++) {
            long offset = Math.max(0, laneOffsets.offset(topic));
            write(out, offset);
            write(out, laneOffsets.index(topic));
            write(out, Math.max(0, offset - lookback[topic]));
        }
    }

    private static LaneOffsets readOffsets(ByteBuffer in) {
        int topics = LifecycleTopics.TOPICS.size();
        long[] offsets = new long[topics];
        int[] indexes = new int[topics];
        long[] lookback = new long[topics];
        for (int topic = 0; topic < topics; topic++) {
            offsets[topic] = read(in);
            indexes[topic] = (int) read(in);
            lookback[topic] = offsets[topic] - read(in);
        }
        return new LaneOffsets(offsets, indexes, lookback);
    }

    private static void write(ByteArrayOutputStream out, long value) {
        long rest = value;
        while (rest > 0x7f) {
            out.write((int) ((rest & 0x7f) | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    private static long read(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    private byte[] mac(OrganizationId subscriber, byte[] body) {
        byte[] owner = (subscriber.value() + "\0").getBytes(StandardCharsets.UTF_8);
        byte[] bytes = ByteBuffer.allocate(owner.length + body.length)
                .put(owner)
                .put(body)
                .array();
        return Arrays.copyOf(Sha256.hmac(key, bytes), MAC_BYTES);
    }
}
