package health.countersign.lab.local;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.platform.client.BoundedHttpClient;
import health.countersign.platform.client.TestCertificate;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gateway settings that apply to a whole process, which the gateways of {@code up} have to share. */
class LocalGatewayRunnerTest {
    @TempDir
    private Path folder;

    @Test
    void trustsTheAuthoritiesOfTheSettingsFile() throws Exception {
        TestCertificate certificate = TestCertificate.create(folder, "localhost");
        Vertx vertx = Vertx.vertx();
        try {
            int port = await(vertx.createHttpServer(certificate.serverOptions())
                            .requestHandler(request -> request.response().end())
                            .listen(0, "127.0.0.1"))
                    .actualPort();

            runner("network: {trust: ['%s']}".formatted(folder.relativize(certificate.pem())))
                    .close();

            BoundedHttpClient client = new BoundedHttpClient(vertx, Duration.ofMinutes(1), 0);
            assertThat(await(client.get("https://localhost:" + port, Map.of())).status())
                    .isEqualTo(200);
        } finally {
            Security.removeProvider("CountersignTrust");
            await(vertx.close());
        }
    }

    @Test
    void namesTrustFileThatIsMissing() {
        assertThatThrownBy(() -> runner("network: {trust: [missing.pem]}"))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("missing.pem cannot be read");
    }

    @Test
    void reportsSettingsThatHaveNoEffect() throws IOException {
        try (LocalGatewayRunner runner = runner("management: {port: 9400}")) {
            assertThat(runner.lines()).singleElement().asString().contains("'management' is ignored");
        }
    }

    private LocalGatewayRunner runner(String settings) throws IOException {
        Path file = Files.writeString(folder.resolve("gateways.yaml"), settings);
        return new LocalGatewayRunner(new ConsortiumDirectoryLayout(folder.resolve("data")), false, Optional.of(file));
    }
}
