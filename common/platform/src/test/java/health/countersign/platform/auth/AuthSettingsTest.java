package health.countersign.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import health.countersign.platform.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthSettingsTest {
    @TempDir
    Path directory;

    private AuthSettings read(String issuer) throws IOException {
        String yaml = "{audience: lab, issuers: {login: {issuer: 'https://login.example/', %s}}}".formatted(issuer);
        Path file = Files.writeString(directory.resolve("auth.yaml"), yaml);
        return Settings.read(AuthSettings.class, Optional.of(file), Map.of());
    }

    @Test
    void olderSettingsKeepTheirMeaning() throws Exception {
        AuthSettings settings = read("jwks: keys.json, organizations: [lab]");

        AuthSettings.Issuer issuer = settings.issuers().get("login");
        assertThat(issuer.jwks()).contains(directory.resolve("keys.json"));
        assertThat(issuer.organization()).isEmpty();
        assertThat(issuer.organizationClaim()).isEqualTo("organization");
        assertThat(issuer.audience()).isEmpty();
        assertThat(issuer.maxLifetime()).isEqualTo(Duration.ofHours(2));
        assertThat(SmartConfiguration.of(settings)).isEmpty();
    }

    @Test
    void buildsSmartConfigurationFromSettings() throws Exception {
        AuthSettings settings = read("jwks-uri: 'https://login.example/keys', organization: lab, "
                + "smart: {token-endpoint: 'https://login.example/token', capabilities: [sso-openid-connect], "
                + "authorization-endpoint: 'https://login.example/auth'}");

        Map<String, Object> document =
                SmartConfiguration.of(settings).orElseThrow().document();

        assertThat(document)
                .containsEntry("issuer", "https://login.example/")
                .containsEntry("jwks_uri", "https://login.example/keys")
                .containsEntry("authorization_endpoint", "https://login.example/auth")
                .containsEntry("token_endpoint", "https://login.example/token")
                .containsEntry("grant_types_supported", List.of("authorization_code", "client_credentials"))
                .containsEntry("code_challenge_methods_supported", List.of("S256"))
                .containsKey("scopes_supported")
                .extractingByKey("capabilities")
                .asInstanceOf(LIST)
                .contains("sso-openid-connect", "permission-v1", "permission-v2");
    }

    @Test
    void publishesOnlyScopesAndClientAuthenticationThatTheCapabilitiesImply() throws Exception {
        AuthSettings settings =
                read("jwks: keys.json, organization: lab, smart: {token-endpoint: 'https://login.example/token', "
                        + "capabilities: [client-confidential-asymmetric, context-standalone-patient]}");

        assertThat(SmartConfiguration.of(settings).orElseThrow().document())
                .containsEntry("token_endpoint_auth_methods_supported", List.of("private_key_jwt"))
                .containsEntry("token_endpoint_auth_signing_alg_values_supported", List.of("RS384", "ES384"))
                .extractingByKey("scopes_supported")
                .asInstanceOf(LIST)
                .contains("launch/patient")
                .doesNotContain("openid", "launch", "offline_access");
    }

    @Test
    void omitsAuthorizationEndpointIfOnlySystemsGetTokens() throws Exception {
        AuthSettings settings =
                read("jwks: keys.json, organization: lab, smart: {token-endpoint: 'https://login.example/token'}");

        assertThat(SmartConfiguration.of(settings).orElseThrow().document())
                .containsEntry("grant_types_supported", List.of("client_credentials"))
                .doesNotContainKeys("issuer", "jwks_uri", "authorization_endpoint");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            organization: lab                                                       | must set exactly one of 'jwks'
            jwks-uri: 'http://login.example/keys'                                   | must use https
            jwks-uri: 'http://localhost.login.example/keys'                         | must use https
            jwks-uri: 'file:///keys.json'                                           | must use https
            jwks: keys.json                                                         | must set 'organization'
            jwks: keys.json, organizations: []                                      | must set 'organization'
            jwks: keys.json, organization: lab, organizations: [lab]                | not both
            jwks: keys.json, smart: {authorization-endpoint: 'https://a.example'}   | is required but not set
            """)
    void rejectsIncompleteOrConflictingSettings(String issuer, String reason) {
        assertThatThrownBy(() -> read(issuer)).hasMessageContaining(reason);
    }

    @Test
    void localhostIssuerNeedsNoTls() throws Exception {
        assertThat(read("jwks-uri: 'http://localhost:8080/jwks', organization: lab")
                        .issuers())
                .hasSize(1);
    }
}
