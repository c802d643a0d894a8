package health.countersign.server;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.PeerServiceCallSettings;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the outbound settings of a service in an {@link EmbeddedConsortium}. Its peers are all services that started
 * before it.
 */
final class PeerSettingsBuilder {
    private PeerSettingsBuilder() {}

    static PeerServiceCallSettings of(
            Map<OrganizationId, MemberVerticle> started, PeerServiceCallSettings.Local issuer) {
        Map<String, URI> services = new HashMap<>();
        started.forEach((id, member) -> services.put(id.value(), URI.create("http://127.0.0.1:" + member.port())));
        return new PeerServiceCallSettings(
                services, Optional.of("countersign"), Optional.empty(), Optional.of(issuer), Duration.ofSeconds(3));
    }
}
