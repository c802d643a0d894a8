package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Digest;
import health.countersign.platform.settings.Settings;
import health.countersign.store.engine.AttachmentLocationSettings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;

/** Checks which credentials sign S3 requests. One loopback server acts as both S3 and STS. */
@Isolated("sets system properties")
class S3CredentialsTest {
    private static final Map<String, String> ACCESS_KEY =
            Map.of("access-key-id", "configured", "secret-access-key", "secret");

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final Properties original = (Properties) System.getProperties().clone();
    private final List<String> signatures = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private String url;

    @BeforeEach
    void start() {
        url = "http://127.0.0.1:"
                + vertx.createHttpServer()
                        .requestHandler(this::respond)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        System.setProperty("aws.disableEc2Metadata", "true");
        System.setProperty("aws.region", "us-east-1");
        System.setProperty("aws.endpointUrlSts", url);
        System.setProperty("aws.accessKeyId", "ambient");
        System.setProperty("aws.secretAccessKey", "secret");
    }

    @AfterEach
    void restoreProperties() {
        System.setProperties(original);
    }

    @Test
    void usesDefaultCredentialsOnlyOnRequest() throws IOException {
        sendRequest(ACCESS_KEY);
        sendRequest(Map.of("default-credentials", "true"));

        assertThat(signatures.get(0)).contains("Credential=configured/");
        assertThat(signatures.get(1)).contains("Credential=ambient/");
    }

    @Test
    void requiresExactlyOneSourceOfCredentials() {
        assertThatThrownBy(() -> sendRequest(Map.of())).hasMessageContaining("must set both");
        assertThatThrownBy(() -> sendRequest(Map.of("access-key-id", "id"))).hasMessageContaining("must set both");
        assertThatThrownBy(() -> sendRequest(Map.of("access-key-id", "id", "default-credentials", "true")))
                .hasMessageContaining("not both");
    }

    @Test
    void reportsRedirectWithoutFollowingIt() {
        status = 307;

        assertThatThrownBy(() -> sendRequest(ACCESS_KEY)).hasMessageContainingAll("redirect", "'region'");
        assertThat(signatures).hasSize(1);
    }

    /** Without the STS module, the default chain would skip a pod's role and use the role of its node. */
    @Test
    void includesTheModulesForWebIdentity(@TempDir Path folder) throws IOException {
        try (WebIdentityTokenFileCredentialsProvider provider = WebIdentityTokenFileCredentialsProvider.builder()
                .roleArn("arn:aws:iam::123456789012:role/records")
                .webIdentityTokenFile(Files.writeString(folder.resolve("token"), "token"))
                .build()) {
            assertThat(provider.resolveCredentials().accessKeyId()).isEqualTo("assumed");
        }
    }

    private void sendRequest(Map<String, String> credentials) throws IOException {
        Map<String, String> settings = new HashMap<>(credentials);
        settings.putAll(Map.of("bucket", "records", "endpoint", url));
        try (S3Store store = new S3Store(Settings.of(AttachmentLocationSettings.S3.class, settings))) {
            store.has(Digest.of(new byte[0]));
        }
    }

    private void respond(HttpServerRequest request) {
        if (request.method().name().equals("POST")) {
            request.response().end("""
                    <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                      <AccessKeyId>assumed</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                      <SessionToken>session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
                    </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""");
        } else {
            signatures.add(request.getHeader("authorization"));
            request.response()
                    .setStatusCode(status)
                    .putHeader("location", url + "/moved")
                    .end();
        }
    }
}
