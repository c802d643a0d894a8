package health.countersign.platform.auth;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The {@code /.well-known/smart-configuration} document, which tells apps where to obtain tokens for this service
 * (SMART App Launch 2.2).
 */
public record SmartConfiguration(String issuer, Optional<URI> jwksUri, SmartSettings smart) {
    private static final String OPENID_CONNECT = "sso-openid-connect";
    private static final List<String> OWN_CAPABILITIES =
            List.of("permission-patient", "permission-user", "permission-v1", "permission-v2");
    private static final List<String> SCOPES = List.of(
            "system/*.cruds",
            "user/*.cruds",
            "patient/*.cruds",
            "cards:read",
            "cards:write",
            "citations:read",
            "emergency:request",
            "audit:read",
            "reads:read");

    /** Returns the SMART configuration, or empty if none of the trusted token issuers has SMART settings. */
    public static Optional<SmartConfiguration> of(AuthSettings settings) {
        return settings.issuers().values().stream()
                .flatMap(issuer -> issuer.smart().stream()
                        .map(smart -> new SmartConfiguration(issuer.issuer(), issuer.jwksUri(), smart)))
                .findFirst();
    }

    /** Returns the fields of the JSON document, by name. */
    public Map<String, Object> document() {
        Map<String, Object> members = new LinkedHashMap<>();
        TreeSet<String> capabilities = new TreeSet<>(OWN_CAPABILITIES);
        capabilities.addAll(smart.capabilities());
        // Publish the issuer field only if OpenID Connect sign-in is supported. The SMART specification requires this.
        if (capabilities.contains(OPENID_CONNECT)) {
            members.put("issuer", issuer);
        }
        jwksUri.ifPresent(uri -> members.put("jwks_uri", uri.toString()));
        smart.authorizationEndpoint().ifPresent(uri -> {
            members.put("authorization_endpoint", uri.toString());
            members.put("response_types_supported", List.of("code"));
        });
        members.put("token_endpoint", smart.tokenEndpoint().toString());
        members.put(
                "grant_types_supported",
                smart.authorizationEndpoint().isPresent()
                        ? List.of("authorization_code", "client_credentials")
                        : List.of("client_credentials"));
        members.put("code_challenge_methods_supported", List.of("S256"));
        members.put("scopes_supported", SCOPES);
        members.put("capabilities", List.copyOf(capabilities));
        return members;
    }
}
