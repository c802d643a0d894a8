package health.countersign.partners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ca.uhn.fhir.rest.server.exceptions.AuthenticationException;
import com.fasterxml.jackson.databind.ObjectMapper;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.ProcessSpec;
import health.countersign.processes.ThirdPartyScriptRunner;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.hl7.fhir.r4.model.Patient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests tokens from a third-party identity provider. The tokens are signed with RS256 and are valid for one hour. */
@ExtendWith(ProxiedConsortiumExtension.class)
class IdentityProviderIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String ORGANIZATION = "clinic";

    private final ProxiedConsortiumFixture organizations;

    @TempDir
    private Path directory;

    IdentityProviderIT(ProxiedConsortiumFixture organizations) {
        this.organizations = organizations;
    }

    @Test
    void acceptsTokensOnceIssuerIsConfigured() throws Exception {
        int port = FreePortAllocator.take(1).get(0);
        String issuer = "http://localhost:" + port;
        DetachedProcess provider = startProvider(port);
        try {
            String token = token(issuer);
            String url = organizations.url(ORGANIZATION);
            assertThatThrownBy(() -> create(url, token)).isInstanceOf(AuthenticationException.class);

            organizations.stop(ORGANIZATION);
            organizations.start(
                    ORGANIZATION,
                    settings -> settings.withObject("/auth/issuers/login")
                            .put("issuer", issuer)
                            .put("jwks-uri", issuer + "/jwks")
                            .put("organization", ORGANIZATION));

            assertThat(create(url, token)).isTrue();
        } finally {
            provider.terminate(TIMEOUT);
        }
    }

    private static boolean create(String url, String token) {
        return HapiClientFactory.client(url, token)
                .create()
                .resource(new Patient().addName(GrowthChartFixture.name("Login")))
                .execute()
                .getCreated();
    }

    private DetachedProcess startProvider(int port) {
        ThirdPartyScriptRunner kit = ThirdPartyScriptRunner.javascript();
        List<String> command = List.of(
                kit.interpreter().toString(),
                kit.packages()
                        .resolve("node_modules/oauth2-mock-server/dist/oauth2-mock-server.mjs")
                        .toString(),
                "-a",
                "127.0.0.1",
                "-p",
                String.valueOf(port));
        DetachedProcess provider = DetachedProcess.start(new ProcessSpec("provider", command, Map.of(), directory));
        provider.await("started listening", TIMEOUT, () -> provider.logTail(5).contains("OAuth 2 issuer is"));
        return provider;
    }

    /** Requests a token with the client credentials grant. */
    private static String token(String issuer) throws IOException, InterruptedException {
        String form = "grant_type=client_credentials&scope=system/*.read%20system/*.write&aud=" + ORGANIZATION;
        HttpRequest request = HttpRequest.newBuilder(URI.create(issuer + "/token"))
                .header("content-type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form))
                .build();
        String body = HttpClient.newHttpClient()
                .send(request, BodyHandlers.ofString())
                .body();
        return new ObjectMapper().readTree(body).path("access_token").asText();
    }
}
