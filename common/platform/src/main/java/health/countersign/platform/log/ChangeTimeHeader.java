package health.countersign.platform.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import health.countersign.domain.Event;
import health.countersign.domain.Event.ContentGiven;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * Reads and writes the Kafka header that carries the times of recovered changes, as a comma-separated list of {@code
 * change=milliseconds}. The times are not in the record's value, because release 0.5.0 rejects unknown fields.
 */
final class ChangeTimeHeader {
    private static final String NAME = "appended";
    private static final Pattern ITEM = Pattern.compile("([0-9a-f]{64})=([0-9]{1,15})(?![0-9])");

    private ChangeTimeHeader() {}

    /** Adds the header, unless none of the events has a time. */
    static void write(Headers headers, List<Event> events) {
        String value = events.stream()
                .flatMap(event -> event instanceof ContentGiven given
                        ? given.appended().stream().map(time -> given.change().hex() + "=" + time.toEpochMilli())
                        : Stream.empty())
                .collect(Collectors.joining(","));
        if (!value.isEmpty()) {
            headers.add(NAME, value.getBytes(US_ASCII));
        }
    }

    /** Returns the events with the times that the header states. Malformed items are ignored. */
    static List<Event> read(Headers headers, List<Event> events) {
        Header header = headers.lastHeader(NAME);
        if (header == null || header.value() == null) {
            return events;
        }
        Map<String, Instant> times = new HashMap<>();
        ITEM.matcher(new String(header.value(), US_ASCII))
                .results()
                .forEach(item -> times.put(item.group(1), Instant.ofEpochMilli(Long.parseLong(item.group(2)))));
        return events.stream()
                .map(event -> event instanceof ContentGiven given
                        ? new ContentGiven(
                                given.change(),
                                given.ciphertext(),
                                Optional.ofNullable(times.get(given.change().hex())))
                        : event)
                .toList();
    }
}
