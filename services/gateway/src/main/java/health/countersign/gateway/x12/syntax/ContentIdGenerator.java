package health.countersign.gateway.x12.syntax;

import health.countersign.domain.Digest;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives ids from content, so that repeated submissions are idempotent. */
public final class ContentIdGenerator {
    private ContentIdGenerator() {}

    /** Returns an id that depends neither on the delimiters nor on white space around the values. */
    public static UUID uuid(Stream<Segment> segments) {
        return uuid(
                segments.map(Segment::stripped).map(Delimiters.DEFAULT::write).collect(Collectors.joining()));
    }

    public static UUID uuid(String text) {
        String sha256 = Digest.of(text.getBytes(StandardCharsets.UTF_8)).hex();
        return UUID.nameUUIDFromBytes(sha256.getBytes(StandardCharsets.UTF_8));
    }
}
