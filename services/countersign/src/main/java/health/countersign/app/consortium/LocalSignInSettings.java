package health.countersign.app.consortium;

import health.countersign.domain.OrganizationId;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Generates the token issuer settings with which programs use the identity provider of a local consortium.
 *
 * @param address the provider's address
 * @param capabilities the provider's SMART App Launch capabilities; empty if it has no SMART clients
 */
public record LocalSignInSettings(URI address, List<String> capabilities) {
    public LocalSignInSettings {
        capabilities = List.copyOf(capabilities);
    }

    /** Returns an issuer's {@code smart} settings, which name the provider's endpoints for an organization. */
    Map<String, Object> endpoints(OrganizationId organization) {
        return Map.of(
                "authorization-endpoint", address + "/authorize",
                "token-endpoint", address + "/token/" + organization.value(),
                "end-session-endpoint", address + "/logout",
                "page-client", "countersign-records",
                "capabilities", capabilities);
    }

    boolean hasSmartClients() {
        return !capabilities.isEmpty();
    }

    /** Returns the settings of the issuer of SMART clients' tokens, whose audience is the service's FHIR base URL. */
    Map<String, Object> smartIssuer(OrganizationId organization, URI service) {
        return Map.of(
                "issuer", address.toString(),
                "jwks-uri", address + "/.well-known/jwks.json",
                "organization", organization.value(),
                "audience", service + "/fhir",
                "smart", endpoints(organization));
    }
}
