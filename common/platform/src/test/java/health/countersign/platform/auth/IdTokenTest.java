package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.auth.TokenException.Reason;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that ID tokens grant no access, even if they name this service and its scopes. */
class IdTokenTest extends TokenFixture {

    /** Each test case lists the claims that distinguish one identity provider's ID tokens from its access tokens. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Keycloak              | {"typ": "ID", "azp": "app", "at_hash": "x", "scope": "cards:read", "acr": "1"}
            Entra                 | {"ver": "2.0", "tid": "72f9", "oid": "1", "roles": ["cards:read"]}
            Entra, asked by MSAL  | {"ver": "2.0", "tid": "72f9", "nonce": "n", "roles": ["cards:read"]}
            Okta                  | {"ver": 1, "amr": ["pwd"], "idp": "00o", "at_hash": "x", "auth_time": 1}
            Auth0                 | {"nonce": "n", "sid": "s", "email": "x@example"}
            Spring                | {"azp": "app", "auth_time": 1, "sid": "s", "roles": ["cards:read"]}
            Cognito               | {"token_use": "id", "scope": "cards:read", "event_id": "e"}
            a SMART server        | {"fhirUser": "Practitioner/1", "profile": "Practitioner/1"}
            with mapped scopes    | {"nonce": "n", "scope": "cards:read"}
            as short as allowed   | {}
            a logout token        | {"events": {"http://schemas.openid.net/event/backchannel-logout": {}}}
            Keycloak, to refresh  | {"typ": "Refresh", "scope": "cards:read"}
            """)
    void rejectsIdToken(String provider, String claims) {
        assertThat(refusal(token(Map.of(), claims))).isEqualTo(Reason.ID_TOKEN);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Keycloak              | {"typ": "Bearer", "azp": "app", "scope": "openid cards:read"}
            Keycloak before 25    | {"typ": "Bearer", "azp": "app", "nonce": "n", "scope": "openid cards:read"}
            Entra, an application | {"ver": "2.0", "tid": "72f9", "azp": "app", "roles": ["cards:read"]}
            Entra, version 1      | {"ver": "1.0", "tid": "72f9", "appid": "app", "roles": ["cards:read"]}
            Entra, a user         | {"ver": "2.0", "tid": "72f9", "azp": "app", "scp": "cards:read", "name": "X"}
            Okta                  | {"ver": 1, "cid": "0oa", "uid": "00u", "scp": ["cards:read"], "auth_time": 1}
            Auth0                 | {"azp": "app", "gty": "client-credentials", "scope": "cards:read"}
            Cognito               | {"token_use": "access", "client_id": "app", "scope": "cards:read"}
            a SMART server        | {"client_id": "app", "scope": "patient/*.read openid fhirUser", "patient": "1"}
            """)
    void acceptsAccessTokenOfSameProvider(String provider, String claims) {
        Authenticator authenticator = authenticator();

        assertThat(await(authenticator.authenticate(token(Map.of(), claims)))).isNotNull();
    }

    /**
     * A token with the header {@code typ: at+jwt} from RFC 9068 is an access token, even if its claims look like those
     * of an ID token.
     */
    @Test
    void recognizesAccessTokenByHeaderType() {
        Authenticator authenticator = authenticator();

        String token =
                token(Map.of("typ", "at+jwt"), "{\"sub\": \"app\", \"azp\": \"app\", \"roles\": [\"cards:read\"]}");

        assertThat(await(authenticator.authenticate(token)).hasScope("cards:read"))
                .isTrue();
    }

    /**
     * When an ID token is sent instead of an access token, the error must report the wrong kind of token. An ID token
     * also has the wrong audience, namely the client application, but an error about the audience would hide the real
     * mistake.
     */
    @Test
    void reportsTokenKindBeforeAudience() {
        assertThat(refusal(token(Map.of(), "{\"aud\": \"app\", \"nonce\": \"n\"}")))
                .isEqualTo(Reason.ID_TOKEN);
    }

    private String token(Map<String, Object> header, String claims) {
        Map<String, Object> all = claims("jti", "1");
        all.remove("scope");
        all.putAll(new JsonObject(claims).getMap());
        Map<String, Object> head = new HashMap<>(Map.of("alg", "ES256", "kid", key.id()));
        head.putAll(header);
        return signed(head, all);
    }
}
