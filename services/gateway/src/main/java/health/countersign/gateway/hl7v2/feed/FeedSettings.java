package health.countersign.gateway.hl7v2.feed;

import health.countersign.platform.settings.Default;
import java.net.URI;
import java.util.Optional;
import java.util.Set;

/**
 * A system that gets as HL7 v2 what other organizations commit.
 *
 * @param events the address of the notification service
 * @param audience of that service's tokens, if it is not that of the organization's service
 * @param application MSH-5
 * @param facility MSH-6
 */
public record FeedSettings(
        String host,
        int port,
        @Default("false") boolean tls,
        URI events,
        Optional<String> audience,
        Optional<String> application,
        Optional<String> facility) {
    public FeedSettings {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("'port' must be between 1 and 65535");
        }
        if (events.getHost() == null || !Set.of("http", "https").contains(String.valueOf(events.getScheme()))) {
            throw new IllegalArgumentException("needs an http or https address as 'events'");
        }
    }
}
