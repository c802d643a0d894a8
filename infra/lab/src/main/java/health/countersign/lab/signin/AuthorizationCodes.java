package health.countersign.lab.signin;

import health.countersign.domain.Base64Url;
import health.countersign.domain.Digest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** Issues and redeems single-use authorization codes with PKCE (RFC 6749, section 4.1, and RFC 7636). */
final class AuthorizationCodes {
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    /** The parts of an authorization request that determine where a code goes and who can redeem it. */
    record AuthorizationCallback(String redirectUri, String state, String challenge) {
        static AuthorizationCallback of(RequestParameters parameters) {
            if (!parameters.optional("code_challenge_method").equals(Optional.of("S256"))) {
                throw new OAuthException("invalid_request", "PKCE is required: 'code_challenge_method' must be S256.");
            }
            return new AuthorizationCallback(
                    parameters.required("redirect_uri"),
                    parameters.required("state"),
                    parameters.required("code_challenge"));
        }
    }

    private record IssuedCode(AuthorizationCallback callback, Grant grant) {}

    private final ExpiringStore<IssuedCode> codes;

    AuthorizationCodes(InstantSource clock) {
        this.codes = new ExpiringStore<>(clock, LIFETIME);
    }

    /** Issues a code, and returns the address that delivers it to the client. */
    String issue(AuthorizationCallback callback, Grant grant) {
        String code = codes.add(new IssuedCode(callback, grant));
        return BrowserResponses.withQuery(callback.redirectUri(), Map.of("code", code, "state", callback.state()));
    }

    /** Returns the grant of a token request's code. A failed attempt also uses up the code. */
    Grant redeem(RequestParameters parameters) {
        IssuedCode issued = codes.take(parameters.required("code"))
                .orElseThrow(
                        () -> new OAuthException("invalid_grant", "The code is unknown, expired or already used."));
        byte[] verifier = parameters.required("code_verifier").getBytes(StandardCharsets.US_ASCII);
        if (!Base64Url.encode(Digest.of(verifier).bytes())
                .equals(issued.callback().challenge())) {
            throw new OAuthException("invalid_grant", "'code_verifier' does not match the code challenge.");
        }
        if (!parameters.required("redirect_uri").equals(issued.callback().redirectUri())) {
            throw new OAuthException("invalid_grant", "'redirect_uri' differs from that of the authorization request.");
        }
        return issued.grant();
    }
}
