package health.countersign.platform.http;

import health.countersign.platform.settings.Default;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of an HTTP server.
 *
 * @param port the port; 0 selects a free one
 * @param bodyLimit the maximum size of a request body in bytes
 * @param timeout the time after which an unanswered request gets 504
 * @param idle the time after which an idle connection is closed
 * @param certificate the PEM certificate chain; together with {@code key} it enables TLS
 */
public record HttpSettings(
        @Default("127.0.0.1") String host,
        int port,
        @Default("10000000") int bodyLimit,
        @Default("30s") Duration timeout,
        @Default("75s") Duration idle,
        Optional<Path> certificate,
        Optional<Path> key) {
    public HttpSettings {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("has an invalid 'port': it must be between 0 and 65535");
        }
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException("must set both 'certificate' and 'key', or neither");
        }
    }
}
