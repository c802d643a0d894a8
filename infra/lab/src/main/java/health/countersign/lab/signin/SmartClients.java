package health.countersign.lab.signin;

import com.nimbusds.jose.jwk.JWKSet;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * The SMART on FHIR clients that are registered with the local identity provider.
 *
 * @param redirectUris the exact redirect URIs of each app, by client ID
 * @param keys the public keys of each confidential client, by client ID
 */
public record SmartClients(Map<String, List<URI>> redirectUris, Map<String, JWKSet> keys) {
    public static final SmartClients NONE = new SmartClients(Map.of(), Map.of());

    /** The SMART App Launch capabilities that the provider offers to registered clients. */
    private static final List<String> CAPABILITIES = List.of(
            "launch-standalone",
            "client-public",
            "client-confidential-asymmetric",
            "context-standalone-patient",
            "sso-openid-connect",
            "permission-offline",
            "permission-online");

    public SmartClients {
        redirectUris = Map.copyOf(redirectUris);
        keys = Map.copyOf(keys);
    }

    public boolean isEmpty() {
        return redirectUris.isEmpty() && keys.isEmpty();
    }

    /** Returns the provider's SMART App Launch capabilities. It has none unless a client is registered. */
    public List<String> capabilities() {
        return isEmpty() ? List.of() : CAPABILITIES;
    }

    boolean allowsRedirect(String client, String address) {
        return redirectUris.getOrDefault(client, List.of()).stream()
                .anyMatch(uri -> uri.toString().equals(address));
    }

    boolean hasOrigin(String origin) {
        return redirectUris.values().stream()
                .flatMap(List::stream)
                .anyMatch(uri -> origin.equals(uri.getScheme() + "://" + uri.getRawAuthority()));
    }
}
