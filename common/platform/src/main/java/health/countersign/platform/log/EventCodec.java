package health.countersign.platform.log;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Event;
import health.countersign.domain.EventSerializer;
import health.countersign.domain.MalformedException;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Encodes and decodes the values of Kafka records. Each value is a JSON object with a format version and one or more
 * events: {@code {"v":1,"events":[{"type":"…",…}]}}. Values are written in canonical form and parsed strictly. {@link
 * EventSerializer} defines the names of the event types.
 */
public final class EventCodec {
    private static final long VERSION = 1;
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(EventLog.MAX_RECORD_BYTES);

    private EventCodec() {}

    /** Encodes events as the value of one record. */
    public static byte[] encode(List<Event> events) {
        if (events.isEmpty()) {
            throw new IllegalArgumentException("a Kafka record must contain at least one event");
        }
        List<Map<String, Object>> trees =
                events.stream().map(EventSerializer::of).toList();
        return CanonicalJson.bytes(Map.of("v", VERSION, "events", trees));
    }

    /**
     * Encodes events, in order, into as many records as needed. An event that exceeds the size limit gets a record of
     * its own.
     */
    public static List<byte[]> encodeAll(List<Event> events) {
        byte[] encoded = encode(events);
        if (encoded.length <= EventLog.MAX_RECORD_BYTES || events.size() == 1) {
            return List.of(encoded);
        }
        int half = events.size() / 2;
        List<byte[]> records = new ArrayList<>(encodeAll(events.subList(0, half)));
        records.addAll(encodeAll(events.subList(half, events.size())));
        return List.copyOf(records);
    }

    /**
     * Decodes the events of one record.
     *
     * @throws MalformedJsonException if the bytes are not acceptable JSON
     * @throws MalformedException if the JSON does not have the expected structure
     */
    public static List<Event> decode(byte[] value) {
        StrictObjectReader fields = StrictObjectReader.of(StrictJson.read(value, LIMITS));
        fields.constant("v", VERSION);
        List<Event> events = fields.list("events", EventSerializer::read);
        fields.end();
        if (events.isEmpty()) {
            throw fields.malformed("events", "at least one event is required");
        }
        return events;
    }

    /**
     * Decodes Kafka record values on the consumer thread. It never throws an exception. If a value cannot be decoded,
     * the result holds the reason instead of the events.
     */
    static final class Deserializer
            implements org.apache.kafka.common.serialization.Deserializer<RawAndDecodedRecord.Decoded> {
        /**
         * The decoding result for a Kafka record with a null value. Kafka does not call the deserializer for such
         * records.
         */
        static final RawAndDecodedRecord.Decoded EMPTY = new RawAndDecodedRecord.Decoded(new byte[0], "record-empty");

        @Override
        public RawAndDecodedRecord.Decoded deserialize(String topic, byte[] value) {
            try {
                return new RawAndDecodedRecord.Decoded(value, decode(value));
            } catch (MalformedJsonException e) {
                return new RawAndDecodedRecord.Decoded(value, "record-no-json " + e.reason());
            } catch (MalformedException e) {
                return new RawAndDecodedRecord.Decoded(value, "record-malformed " + e.pointer());
            } catch (RuntimeException | StackOverflowError e) {
                // Report any other failure as an unreadable record, so that it cannot block the following records.
                return new RawAndDecodedRecord.Decoded(
                        value, "record-unreadable " + e.getClass().getSimpleName());
            }
        }
    }
}
