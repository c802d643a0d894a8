package health.countersign.gateway.x12.syntax;

import health.countersign.domain.Digest;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Derives ids from content, so that repeated submissions are idempotent. */
public final class ContentIdGenerator {
    private ContentIdGenerator() {}

    public static UUID uuid(String text) {
        String sha256 = Digest.of(text.getBytes(StandardCharsets.UTF_8)).hex();
        return UUID.nameUUIDFromBytes(sha256.getBytes(StandardCharsets.UTF_8));
    }
}
