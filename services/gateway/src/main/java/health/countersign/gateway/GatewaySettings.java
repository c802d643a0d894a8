package health.countersign.gateway;

import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.DeliverySettings;
import health.countersign.gateway.journal.JournalSettings;
import health.countersign.gateway.x12.X12Settings;
import health.countersign.platform.ProgramSettings;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.operations.LogSettings;
import health.countersign.platform.operations.ManagementSettings;
import java.net.URI;
import java.util.Set;

/**
 * What the gateway is told.
 *
 * @param service the address of the organization's own service, without {@code /fhir}
 * @param auth whose tokens the gateway takes, and under {@code outbound} how it gets its own for that service
 */
public record GatewaySettings(
        ManagementSettings management,
        LogSettings logs,
        HttpSettings http,
        AuthSettings auth,
        OrganizationId organization,
        URI service,
        JournalSettings journal,
        DeliverySettings delivery,
        X12Settings x12)
        implements ProgramSettings {

    public GatewaySettings {
        if (auth.outbound().isEmpty()) {
            throw new IllegalArgumentException("need 'auth.outbound': how the gateway gets tokens for the service");
        }
        if (service.getHost() == null || !Set.of("http", "https").contains(String.valueOf(service.getScheme()))) {
            throw new IllegalArgumentException("need an http or https address as 'service'");
        }
    }
}
