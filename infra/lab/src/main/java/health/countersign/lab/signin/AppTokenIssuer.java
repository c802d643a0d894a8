package health.countersign.lab.signin;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.signin.Grant.AppGrant;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Issues the tokens of SMART clients. An access token has one FHIR base URL as its audience. The signing key is an RSA
 * key, because SMART requires RS256 for ID tokens. It exists only in memory, so a restart invalidates all these tokens.
 * The methods block.
 */
final class AppTokenIssuer {
    /** The lifetime that SMART recommends for the tokens of backend services. */
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final JOSEObjectType ACCESS_TOKEN = new JOSEObjectType("at+jwt");

    private final SignInAddresses addresses;
    private final InstantSource clock;
    private RSAKey key;

    AppTokenIssuer(SignInAddresses addresses, InstantSource clock) {
        this.addresses = addresses;
        this.clock = clock;
    }

    /** Returns the public key as a JSON Web Key Set. */
    JsonObject keySet() throws JOSEException {
        return new JsonObject(new JWKSet(key()).toJSONObject());
    }

    /** Returns the token response for a backend service. */
    JsonObject issueToBackend(String client, OrganizationId organization, List<String> scopes) throws JOSEException {
        return response(client, organization, scopes, Map.of("sub", client));
    }

    /** Returns the token response for an app, with its launch context and, if it was requested, an ID token. */
    JsonObject issueToApp(AppGrant grant) throws JOSEException {
        AppRequest request = grant.request();
        Map<String, Object> user = new HashMap<>(Map.of("sub", grant.user().subject()));
        Optional<String> fhirUser = grant.user().reference().map(reference -> request.fhirBase() + "/" + reference);
        boolean identifies =
                grant.scopes().contains("fhirUser") || grant.scopes().contains("profile");
        if (identifies) {
            user.put("name", grant.user().name());
            fhirUser.ifPresent(url -> user.put("fhirUser", url));
        }
        // The service needs fhirUser in the access token to tell a clinician from the patient.
        Map<String, Object> access = new HashMap<>(user);
        fhirUser.ifPresent(url -> access.put("fhirUser", url));
        grant.patient().ifPresent(patient -> access.put("patient", patient));
        JsonObject response = response(request.client(), request.organization(), grant.scopes(), access);
        grant.patient().ifPresent(patient -> response.put("patient", patient));
        if (grant.scopes().contains("openid")) {
            request.nonce().ifPresent(nonce -> user.put("nonce", nonce));
            response.put("id_token", sign(JOSEObjectType.JWT, request.client(), user));
        }
        return response;
    }

    private JsonObject response(
            String client, OrganizationId organization, List<String> scopes, Map<String, Object> user)
            throws JOSEException {
        String scope = String.join(" ", scopes);
        Map<String, Object> claims = new HashMap<>(user);
        claims.putAll(Map.of(
                "client_id", client, "scope", scope, "jti", UUID.randomUUID().toString()));
        return new JsonObject()
                .put("access_token", sign(ACCESS_TOKEN, addresses.fhirBase(organization), claims))
                .put("token_type", "Bearer")
                .put("expires_in", LIFETIME.toSeconds())
                .put("scope", scope);
    }

    private String sign(JOSEObjectType type, String audience, Map<String, Object> claims) throws JOSEException {
        long now = clock.instant().getEpochSecond();
        Map<String, Object> payload = new HashMap<>(claims);
        payload.putAll(Map.of(
                "iss",
                addresses.provider().toString(),
                "aud",
                audience,
                "iat",
                now,
                "exp",
                now + LIFETIME.toSeconds()));
        JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.RS256)
                .type(type)
                .keyID(key().getKeyID())
                .build();
        JWSObject token = new JWSObject(header, new Payload(payload));
        token.sign(new RSASSASigner(key()));
        return token.serialize();
    }

    /** Generates the key on first use, so that a consortium without SMART clients does not wait for it. */
    private synchronized RSAKey key() throws JOSEException {
        if (key == null) {
            key = new RSAKeyGenerator(RSAKeyGenerator.MIN_KEY_SIZE_BITS)
                    .keyIDFromThumbprint(true)
                    .keyUse(KeyUse.SIGNATURE)
                    .algorithm(JWSAlgorithm.RS256)
                    .generate();
        }
        return key;
    }
}
