package health.countersign.platform.log;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * Reads and writes the Kafka header that carries the sender's time in milliseconds since 1970. The header is needed
 * because brokers overwrite the producer's timestamp. Records that releases before 0.3.0 wrote lack it.
 */
public final class SenderTimeHeader {
    private static final String NAME = "sent";
    private static final int MAX_DIGITS = 15;

    private SenderTimeHeader() {}

    static void write(Headers headers, Instant now) {
        headers.add(NAME, String.valueOf(now.toEpochMilli()).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the sender's time, or empty if the header is missing or malformed. */
    public static Optional<Instant> read(Headers headers) {
        return Optional.ofNullable(headers.lastHeader(NAME))
                .map(Header::value)
                .filter(value -> value != null && value.length > 0 && value.length <= MAX_DIGITS)
                .map(value -> new String(value, StandardCharsets.US_ASCII))
                .filter(text -> text.chars().allMatch(digit -> digit >= '0' && digit <= '9'))
                .map(text -> Instant.ofEpochMilli(Long.parseLong(text)));
    }
}
