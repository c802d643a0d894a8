package health.countersign.platform.auth;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The {@code /.well-known/smart-configuration} document, which tells apps where to obtain tokens for this service
 * (SMART App Launch 2.2).
 */
public record SmartConfiguration(String issuer, Optional<URI> jwksUri, SmartSettings smart) {
    private static final String OPENID_CONNECT = "sso-openid-connect";
    private static final String ASYMMETRIC = "client-confidential-asymmetric";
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
    /** The scopes that an issuer supports if it has a capability. */
    private static final Map<String, List<String>> SCOPES_BY_CAPABILITY = Map.of(
            OPENID_CONNECT,
            List.of("openid", "fhirUser"),
            "launch-ehr",
            List.of("launch"),
            "context-standalone-patient",
            List.of("launch/patient"),
            "context-standalone-encounter",
            List.of("launch/encounter"),
            "permission-offline",
            List.of("offline_access"),
            "permission-online",
            List.of("online_access"));

    private static final Map<String, List<String>> AUTH_METHODS_BY_CAPABILITY = Map.of(
            "client-confidential-symmetric", List.of("client_secret_basic"), ASYMMETRIC, List.of("private_key_jwt"));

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
        List<String> authMethods = implied(AUTH_METHODS_BY_CAPABILITY).toList();
        if (!authMethods.isEmpty()) {
            members.put("token_endpoint_auth_methods_supported", authMethods);
        }
        if (capabilities.contains(ASYMMETRIC)) {
            members.put("token_endpoint_auth_signing_alg_values_supported", List.of("RS384", "ES384"));
        }
        members.put(
                "scopes_supported",
                Stream.concat(SCOPES.stream(), implied(SCOPES_BY_CAPABILITY)).toList());
        members.put("capabilities", List.copyOf(capabilities));
        return members;
    }

    private Stream<String> implied(Map<String, List<String>> byCapability) {
        return smart.capabilities().stream()
                .sorted()
                .flatMap(capability -> byCapability.getOrDefault(capability, List.of()).stream());
    }
}
