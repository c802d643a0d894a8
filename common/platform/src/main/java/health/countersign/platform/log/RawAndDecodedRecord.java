package health.countersign.platform.log;

import health.countersign.domain.Event;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.header.Headers;

/**
 * A fetched Kafka record with its decoded content. The record's raw bytes are kept too, until the record has been
 * processed.
 *
 * @param leaderEpoch the partition's leader epoch, which a consumer uses to detect log truncation
 */
public record RawAndDecodedRecord(
        Position position, Optional<Integer> leaderEpoch, Instant appendTime, String key, Decoded content) {
    /** The result of decoding a value: its events, or the reason why it is invalid. */
    public static final class Decoded {
        private final byte[] bytes;
        private final List<Event> events;
        private final Optional<String> reason;

        Decoded(byte[] bytes, List<Event> events) {
            this.bytes = bytes;
            this.events = events;
            this.reason = Optional.empty();
        }

        Decoded(byte[] bytes, String reason) {
            this.bytes = bytes;
            this.events = List.of();
            this.reason = Optional.of(reason);
        }

        Decoded checkLane(TopicLane lane) {
            return events.stream().allMatch(lane::accepts) ? this : new Decoded(bytes, "record-of-another-lane");
        }

        private Decoded withChangeTimes(Headers headers) {
            return reason.isEmpty() ? new Decoded(bytes, ChangeTimeHeader.read(headers, events)) : this;
        }

        byte[] bytes() {
            return bytes;
        }

        Optional<String> reason() {
            return reason;
        }
    }

    static RawAndDecodedRecord of(ConsumerRecord<String, Decoded> record) {
        TopicLane lane = new TopicLane(Topic.of(record.topic()).orElseThrow(), record.partition());
        Decoded content = record.value() == null
                ? EventCodec.Deserializer.EMPTY
                : record.value().withChangeTimes(record.headers());
        Instant appended = Instant.ofEpochMilli(record.timestamp());
        return new RawAndDecodedRecord(
                lane.at(record.offset()), record.leaderEpoch(), appended, record.key(), content.checkLane(lane));
    }

    boolean isValid() {
        return content.reason.isEmpty();
    }

    /** Returns the offset at which a consumer resumes after this record. */
    OffsetAndMetadata next() {
        return new OffsetAndMetadata(position.offset() + 1, leaderEpoch, "");
    }

    DecodedKafkaRecord toLoggedEvents() {
        return new DecodedKafkaRecord(position, appendTime, content.events);
    }

    /** Returns the approximate size of the record: the bytes of its value plus the characters of its key. */
    int size() {
        return content.bytes.length + (key == null ? 0 : key.length());
    }
}
