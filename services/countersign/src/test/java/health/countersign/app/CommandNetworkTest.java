package health.countersign.app;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.client.LoopbackHttpProxy;
import health.countersign.platform.client.TestCertificate;
import health.countersign.processes.JavaCommandBuilder;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that commands use the proxy, and trust the certificate authorities that the environment names. */
@Tag("campaign")
class CommandNetworkTest {
    private final Vertx vertx = Vertx.vertx();
    private final LoopbackHttpProxy proxy = new LoopbackHttpProxy(vertx);

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void restAndStreamCommandsUseTheProxyAndTheAddedAuthority() throws Exception {
        TestCertificate certificate = TestCertificate.create(folder, "localhost");
        List<Boolean> relayed = new CopyOnWriteArrayList<>();
        String url = "https://localhost:"
                + vertx.createHttpServer(certificate.serverOptions())
                        .requestHandler(request -> {
                            relayed.add(proxy.relayed(request));
                            request.response().setStatusCode(403).end();
                        })
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();

        String output = run(certificate.pem(), "status", "--url", url) + run(certificate.pem(), "watch", "--url", url);

        assertThat(relayed).as(output).containsExactly(true, true);
    }

    @Test
    void saysWhyACertificateWasRejected() throws Exception {
        int port = vertx.createHttpServer(
                        TestCertificate.create(folder, "localhost").serverOptions())
                .requestHandler(request -> request.response().end())
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Path otherAuthority = TestCertificate.create(folder, "other.example").pem();

        assertThat(run(otherAuthority, "status", "--url", "https://localhost:" + port))
                .contains("certificate was rejected", "network.trust");
    }

    @Test
    void namesTrustFileThatIsMissing() throws IOException {
        assertThat(run(folder.resolve("missing.pem"), "status")).contains("missing.pem cannot be read");
    }

    private String run(Path trust, String... arguments) throws IOException {
        List<String> options = List.of("-XX:TieredStopAtLevel=1", "-Dtest.proxy=" + proxy.port());
        ProcessBuilder command = new ProcessBuilder(
                JavaCommandBuilder.command(ProxiedMain.class.getName(), options, List.of(arguments)));
        command.command().addAll(List.of("--token", "a.b.c"));
        command.environment().put("COUNTERSIGN_NETWORK_TRUST", trust.toString());
        return new String(
                command.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Installs the proxy directly, because a proxy from the settings never applies to loopback hosts. */
    static final class ProxiedMain {
        private ProxiedMain() {}

        public static void main(String... arguments) {
            LoopbackHttpProxy.at(Integer.getInteger("test.proxy")).install();
            CountersignMain.main(arguments);
        }
    }
}
