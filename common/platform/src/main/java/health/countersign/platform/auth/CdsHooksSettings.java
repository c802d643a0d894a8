package health.countersign.platform.auth;

import health.countersign.platform.settings.Default;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The systems that may call a member's CDS Hooks service. Without clients, the service rejects every request.
 *
 * @param publicUrl the URL at which clients and browsers reach the member's service, without {@code /cds-services}
 * @param clients the trusted CDS clients, keyed by the name under which the audit log lists them
 */
public record CdsHooksSettings(Optional<URI> publicUrl, Map<String, Client> clients) {
    public CdsHooksSettings {
        clients = Map.copyOf(clients);
        if (publicUrl.map(url -> !isBaseUrl(url)).orElse(!clients.isEmpty())) {
            throw new IllegalArgumentException("must have a 'public-url' with a host and without /cds-services or a"
                    + " query string, such as https://records.example.org");
        }
        if (clients.values().stream().map(Client::issuer).distinct().count() < clients.size()) {
            throw new IllegalArgumentException("must not list the same issuer for more than one client");
        }
    }

    private static boolean isBaseUrl(URI url) {
        return url.getHost() != null
                && url.toString().matches("https?://[^?#]+")
                && !url.getPath().contains("/cds-services");
    }

    /** Returns the public URL of a path, such as {@code /cds-services}. */
    public String urlOf(String path) {
        return publicUrl.map(url -> url.toString().replaceFirst("/$", "")).orElse("") + path;
    }

    /**
     * A system, such as an EHR, that signs its own JWTs.
     *
     * @param issuer the exact value of the {@code iss} claim
     * @param jwks the file with the client's public keys; an alternative to {@code jwksUri}
     * @param jwksUri the URL of the client's public keys
     * @param scopes the scopes with which the client's users read. Scopes in a JWT are ignored.
     * @param tenants the accepted values of the claim "tenant"; if empty, a JWT must not have that claim
     * @param maxLifetime the maximum time between {@code iat} and {@code exp}
     */
    public record Client(
            String issuer,
            Optional<Path> jwks,
            Optional<URI> jwksUri,
            Set<String> scopes,
            Set<String> tenants,
            @Default("15m") Duration maxLifetime) {
        public Client {
            scopes = Set.copyOf(scopes);
            tenants = Set.copyOf(tenants);
            AuthSettings.Issuer.requireKeyLocation(jwks, jwksUri);
            if (scopes.isEmpty() || !scopes.stream().allMatch(Client::isStaffScope)) {
                throw new IllegalArgumentException(
                        "must have 'scopes', each of which is cards:read or a SMART scope such as user/Patient.rs");
            }
        }

        private static boolean isStaffScope(String scope) {
            return scope.equals("cards:read")
                    || SmartScope.parse(scope)
                            .filter(parsed -> parsed.access() == FhirPermissionExtent.ALL)
                            .isPresent();
        }
    }
}
