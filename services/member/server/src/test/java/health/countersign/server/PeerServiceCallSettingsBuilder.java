package health.countersign.server;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.PeerServiceCallSettings;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Builds the settings for calls between the services of an {@link EmbeddedConsortium}. */
final class PeerServiceCallSettingsBuilder {
    private PeerServiceCallSettingsBuilder() {}

    static PeerServiceCallSettings of(Map<OrganizationId, Integer> ports, PeerServiceCallSettings.Local issuer) {
        Map<String, URI> services = new HashMap<>();
        ports.forEach((id, port) -> services.put(id.value(), URI.create("http://127.0.0.1:" + port)));
        return new PeerServiceCallSettings(
                services, Optional.of("countersign"), Optional.empty(), Optional.of(issuer), Duration.ofSeconds(3));
    }
}
