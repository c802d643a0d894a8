package health.countersign.lab.signin;

import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.signin.AuthorizationCodes.AuthorizationCallback;
import health.countersign.platform.auth.SmartScope;
import java.util.List;
import java.util.Optional;

/**
 * A SMART app's validated authorization request for a standalone launch (SMART App Launch 2.2).
 *
 * @param fhirBase the FHIR base URL as the app spells it, without a trailing slash
 * @param scopes the requested scopes, including those that cannot be granted
 */
record AppRequest(
        String client,
        OrganizationId organization,
        String fhirBase,
        List<String> scopes,
        Optional<String> nonce,
        AuthorizationCallback callback) {
    /** Validates a request whose client and redirect URI are registered, or throws {@link OAuthException}. */
    static AppRequest of(RequestParameters parameters, SignInAddresses addresses) {
        if (!parameters.required("response_type").equals("code")) {
            throw new OAuthException("unsupported_response_type", "'response_type' must be code.");
        }
        if (parameters.optional("launch").isPresent()) {
            throw new OAuthException("invalid_request", "Only the standalone launch is supported. Omit 'launch'.");
        }
        String fhirBase = parameters.required("aud").replaceFirst("/$", "");
        OrganizationId organization = addresses
                .organizationAt(fhirBase, "/fhir")
                .orElseThrow(() -> new OAuthException(
                        "invalid_request", "'aud' must be the FHIR base URL of an organization in this consortium."));
        AppRequest request = new AppRequest(
                parameters.required("client_id"),
                organization,
                fhirBase,
                parameters.scopes(),
                parameters.optional("nonce"),
                AuthorizationCallback.of(parameters));
        if (request.grantableScopes().isEmpty()) {
            throw new OAuthException("invalid_scope", "Request at least one patient/ or user/ scope, or openid.");
        }
        return request;
    }

    /** Returns the requested scopes that a user can grant to an app. */
    List<String> grantableScopes() {
        return scopes.stream()
                .filter(scope -> LocalTokenScopes.SMART_CONTEXT.contains(scope)
                        || (SmartScope.parse(scope).isPresent() && !scope.startsWith("system/")))
                .toList();
    }

    /** Returns the scopes that a user grants. Only a user with a FHIR resource can grant {@code fhirUser}. */
    List<String> scopesGrantedBy(Person user) {
        return grantableScopes().stream()
                .filter(scope -> !scope.equals("fhirUser") || user.reference().isPresent())
                .toList();
    }

    boolean needsPatient() {
        return grantableScopes().stream()
                .anyMatch(scope -> scope.equals("launch/patient") || scope.startsWith("patient/"));
    }

    /** Returns whether the app requests {@code user/} scopes. They cover all patients, so only staff can grant them. */
    boolean needsStaff() {
        return grantableScopes().stream().anyMatch(scope -> scope.startsWith("user/"));
    }
}
