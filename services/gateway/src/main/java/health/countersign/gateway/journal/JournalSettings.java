package health.countersign.gateway.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Secret;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Where messages are kept, and for how long.
 *
 * @param key encrypts the journal: a random string of at least 32 bytes, the same over restarts
 * @param keep how long a message stays after it was delivered or rejected; then it is erased
 */
public record JournalSettings(
        Path directory, Secret key, @Default("30d") Duration keep) {
    public JournalSettings {
        if (key.reveal().getBytes(UTF_8).length < 32) {
            throw new IllegalArgumentException("'key' must be a random string of at least 32 bytes");
        }
    }
}
