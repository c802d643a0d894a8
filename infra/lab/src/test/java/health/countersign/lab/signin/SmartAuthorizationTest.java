package health.countersign.lab.signin;

import static health.countersign.lab.signin.SignInFixture.APP;
import static health.countersign.lab.signin.SignInFixture.claims;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import health.countersign.lab.ConsortiumFixtures;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which SMART clients get which tokens from the local identity provider. */
@Tag("campaign")
class SmartAuthorizationTest {
    /** The example PKCE code verifier and challenge from RFC 7636, appendix B. */
    private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";

    private static final String CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

    @AutoClose
    private static SignInFixture provider;

    private static ECKey key;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        key = new ECKeyGenerator(Curve.P_384).keyID("1").generate();
        provider = new SignInFixture(directory, new JWKSet(key.toPublicJWK()));
    }

    @Test
    void patientGrantsOnlyAppScopesAndTheTokenNamesTheFhirAddress() throws Exception {
        String page = authorize("scope", "openid fhirUser patient/*.rs system/*.rs cards:write", "nonce", "n")
                .body();
        JsonObject response = provider.token(redeem(allow(page, "patient")));

        assertThat(page).contains("Amy &lt;Baxter&gt;", "<code>cards:write</code> (will not be granted)");
        assertThat(response.getMap())
                .containsEntry("scope", "openid fhirUser patient/*.rs")
                .containsEntry("patient", "amy")
                .doesNotContainKey("refresh_token");
        assertThat(claims(response, "access_token"))
                .containsEntry("scope", "openid fhirUser patient/*.rs")
                .containsEntry("aud", provider.address() + "/fhir");
        assertThat(claims(response, "id_token"))
                .containsEntry("aud", "app")
                .containsEntry("nonce", "n")
                .containsEntry("fhirUser", provider.address() + "/fhir/Patient/amy");
    }

    @Test
    void onlyStaffGrantUserScopesAndOnlyOfferedPeopleCanBeChosen() throws Exception {
        String page = authorize("scope", "fhirUser launch/patient user/*.rs").body();

        assertThat(decide(page, "allow", "amy", "patient").statusCode()).isEqualTo(400);
        assertThat(decide(page, "allow", "bob", "staff").statusCode()).isEqualTo(400);
        assertThat(provider.token(redeem(allow(page, "staff"))).getString("scope"))
                .isEqualTo("launch/patient user/*.rs");
        assertThat(decide(page, "allow", "amy", "staff").body()).contains("already decided");
    }

    @Test
    void practitionerIsNamedInTheAccessTokenEvenWithoutTheScope() throws Exception {
        JsonObject response = provider.token(redeem(allow(authorize().body(), "Practitioner/amy")));

        assertThat(claims(response, "access_token"))
                .containsEntry("fhirUser", provider.address() + "/fhir/Practitioner/amy");
    }

    @Test
    void guardianIsNamedAsARelatedPerson() throws Exception {
        JsonObject response = provider.token(redeem(allow(authorize().body(), "guardian")));

        assertThat(claims(response, "access_token"))
                .containsEntry("fhirUser", provider.address() + "/fhir/RelatedPerson/guardian")
                .containsEntry("patient", "amy");
    }

    @Test
    void denialReachesTheApp() throws Exception {
        assertThat(location(decide(authorize().body(), "deny", "", "")))
                .startsWith(APP + "?error=access_denied")
                .endsWith("&state=s");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            aud,                   http://127.0.0.1:1/fhir, invalid_request
            aud,                   '',                      invalid_request
            code_challenge_method, plain,                   invalid_request
            code_challenge,        '',                      invalid_request
            launch,                xyz,                     invalid_request
            response_type,         token,                   unsupported_response_type
            scope,                 system/*.read,           invalid_scope
            """)
    void invalidRequestIsReportedToTheApp(String parameter, String value, String error) throws Exception {
        assertThat(location(authorize(parameter, value))).startsWith(APP + "?error=" + error + "&error_description=");
    }

    @ParameterizedTest
    @CsvSource({"client_id, other", "redirect_uri, http://localhost:3000/ready/other"})
    void unregisteredClientGetsNoRedirect(String parameter, String value) throws Exception {
        HttpResponse<String> response = authorize(parameter, value);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("--smart-app");
    }

    @Test
    void codeExpiresAndBelongsToOneClient() throws Exception {
        assertThat(error(with(redeem(allow(authorize().body(), "patient")), "client_id", "other")))
                .contains("another client");

        String code = allow(authorize().body(), "patient");
        provider.advance(Duration.ofMinutes(1));
        assertThat(error(redeem(code))).contains("expired");
    }

    @Test
    void confidentialAppMustSignEveryRequestAndCannotWidenItsScopes() throws Exception {
        String[] request = {"client_id", "confidential", "scope", "offline_access patient/Patient.r patient/Flag.r"};
        assertThat(error(redeem(allow(authorize(request).body(), "patient")))).contains("client_assertion");
        JsonObject response =
                provider.token(signed(redeem(allow(authorize(request).body(), "patient")), key));
        Map<String, String> refresh =
                Map.of("grant_type", "refresh_token", "refresh_token", response.getString("refresh_token"));

        assertThat(error(refresh)).contains("client_assertion");
        assertThat(error(signed(with(refresh, "scope", "patient/*.r"), key))).contains("has granted");
        assertThat(claims(provider.token(signed(with(refresh, "scope", "patient/Flag.r"), key)), "access_token"))
                .containsEntry("scope", "patient/Flag.r")
                .containsEntry("patient", "amy");
    }

    @Test
    void backendServiceNeedsItsKeyAFreshAssertionAndSystemScopes() throws Exception {
        Map<String, String> request = signed(backend(), key);
        assertThat(claims(provider.token(request), "access_token")).containsEntry("sub", "confidential");

        assertThat(error(request)).contains("already used");
        assertThat(error(signed(
                        backend(), new ECKeyGenerator(Curve.P_384).keyID("1").generate())))
                .contains("signature");
        assertThat(error(signed(
                        backend(), new ECKeyGenerator(Curve.P_384).keyID("2").generate())))
                .contains("'kid'");
        assertThat(error(with(request, "client_assertion", "e30.e30."))).contains("not a valid signed JWT");
        assertThat(error(signed(with(backend(), "scope", "system/*.read cards:erase"), key)))
                .contains("only system/");
    }

    @Test
    void assertionMustNameTheClientAndThisEndpointAndExpireSoon() throws Exception {
        long now = provider.now().getEpochSecond();

        assertThat(error(signed(backend(), key, Map.of("iss", "app")))).contains("--smart-keys");
        assertThat(error(signed(backend(), key, Map.of("sub", "app")))).contains("'sub'");
        assertThat(error(signed(backend(), key, Map.of("aud", provider.address() + "/token/insurer"))))
                .contains("'aud'");
        assertThat(error(signed(backend(), key, Map.of("exp", now)))).contains("expired");
        assertThat(error(signed(backend(), key, Map.of("exp", now + 600)))).contains("five minutes");
        assertThat(error(signed(backend(), key, Map.of("nbf", now + 100)))).contains("not valid yet");
    }

    @ParameterizedTest
    @CsvSource({"http://localhost:3000, true", "http://localhost:3001, false"})
    void onlyRegisteredOriginsCanReadTokenResponses(String origin, boolean allowed) throws Exception {
        HttpResponse<String> preflight = ConsortiumFixtures.send(
                HttpRequest.newBuilder(provider.address().resolve("/token/clinic"))
                        .header("origin", origin)
                        .method("OPTIONS", BodyPublishers.noBody()));

        assertThat(preflight.headers().allValues("access-control-allow-origin"))
                .isEqualTo(allowed ? List.of(origin) : List.of());
    }

    private static HttpResponse<String> authorize(String... overrides) throws Exception {
        Map<String, String> request = Map.of(
                "response_type", "code",
                "client_id", "app",
                "redirect_uri", APP,
                "aud", provider.address() + "/fhir/",
                "scope", "patient/*.rs",
                "state", "s",
                "code_challenge_method", "S256",
                "code_challenge", CHALLENGE);
        return provider.get("/authorize", with(request, overrides));
    }

    private static HttpResponse<String> decide(String page, String decision, String patient, String user)
            throws Exception {
        String approval = page.replaceFirst("(?s).*name=\"approval\" value=\"([^\"]+).*", "$1");
        return provider.post(
                "/authorize/decision",
                Map.of("approval", approval, "decision", decision, "patient", patient, "user", user));
    }

    private static String allow(String page, String user) throws Exception {
        return location(decide(page, "allow", "amy", user)).replaceAll(".*code=|&.*", "");
    }

    private static Map<String, String> redeem(String code) {
        return Map.of("grant_type", "authorization_code", "code", code, "code_verifier", VERIFIER, "redirect_uri", APP);
    }

    private static Map<String, String> backend() {
        return Map.of("grant_type", "client_credentials", "scope", "system/*.read");
    }

    private static Map<String, String> signed(Map<String, String> form, ECKey signer) throws JOSEException {
        return signed(form, signer, Map.of());
    }

    private static Map<String, String> signed(Map<String, String> form, ECKey signer, Map<String, Object> overrides)
            throws JOSEException {
        Map<String, Object> claims = new HashMap<>(Map.of(
                "iss",
                "confidential",
                "sub",
                "confidential",
                "aud",
                provider.address() + "/token/clinic",
                "jti",
                UUID.randomUUID().toString(),
                "exp",
                provider.now().getEpochSecond() + 300));
        claims.putAll(overrides);
        JWSObject assertion = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.ES384)
                        .keyID(signer.getKeyID())
                        .build(),
                new Payload(claims));
        assertion.sign(new ECDSASigner(signer));
        return with(
                form,
                "client_assertion_type",
                "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
                "client_assertion",
                assertion.serialize());
    }

    private static Map<String, String> with(Map<String, String> parameters, String... namesAndValues) {
        Map<String, String> changed = new HashMap<>(parameters);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            changed.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return changed;
    }

    private static String error(Map<String, String> form) throws Exception {
        return provider.token(form).getString("error_description");
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("location").orElseThrow();
    }
}
