package health.countersign.platform.auth;

import health.countersign.platform.settings.Default;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Settings for how SMART apps obtain tokens and how users sign in to the record viewer page.
 *
 * @param tokenEndpoint the issuer's token endpoint
 * @param authorizationEndpoint the URL at which users sign in; absent if only systems obtain tokens
 * @param capabilities the issuer's SMART App Launch capabilities, such as {@code launch-standalone}
 * @param pageClient the client id under which the page is registered with the issuer as a public OAuth client
 * @param pageScope the scopes that the page requests instead of its default scopes
 * @param endSessionEndpoint the URL at which the page ends the user's session with the issuer (OpenID Connect
 *     RP-Initiated Logout 1.0)
 * @param pageIdleTimeout how long the page may go without input before it signs the user out; zero for no limit
 */
public record SmartSettings(
        URI tokenEndpoint,
        Optional<URI> authorizationEndpoint,
        Set<String> capabilities,
        Optional<String> pageClient,
        Optional<String> pageScope,
        Optional<URI> endSessionEndpoint,
        @Default("15m") Duration pageIdleTimeout) {
    public SmartSettings {
        capabilities = Set.copyOf(capabilities);
        if (pageClient.isPresent() && authorizationEndpoint.isEmpty()) {
            throw new IllegalArgumentException("must set 'authorization-endpoint' when 'page-client' is set");
        }
    }
}
