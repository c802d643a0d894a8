package health.countersign.member.attachment;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import health.countersign.platform.client.BoundedHttpClient;
import health.countersign.platform.client.LoopbackHttpProxy;
import health.countersign.platform.client.NetworkSettings;
import health.countersign.platform.client.TestCertificate;
import health.countersign.platform.settings.Secret;
import health.countersign.platform.tracing.SpanType;
import health.countersign.platform.tracing.Tracer;
import health.countersign.platform.tracing.TracingSettings;
import health.countersign.processes.ChildJvmProcess;
import health.countersign.store.engine.AttachmentLocationSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a member's clients use the proxy and trust a private certificate authority. The clients run in a child
 * JVM, because both settings apply to a whole process.
 */
@Tag("campaign")
class OutboundConnectionsTest {
    private static final String CONTENT = "scan";

    private final Vertx vertx = Vertx.vertx();
    private final LoopbackHttpProxy proxy = new LoopbackHttpProxy(vertx);
    private final Set<String> received = ConcurrentHashMap.newKeySet();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void everyClientUsesTheProxyAndTheAddedAuthority(@TempDir Path folder) throws Exception {
        TestCertificate trusted = TestCertificate.create(folder, "localhost");
        TestCertificate untrusted = TestCertificate.create(folder, "localhost");
        String[] arguments = {
            String.valueOf(proxy.port()),
            trusted.pem().toString(),
            "http://localhost:" + serve("plain", new HttpServerOptions()),
            "https://localhost:" + serve("tls", trusted.serverOptions()),
            "https://localhost:" + serve("untrusted", untrusted.serverOptions())
        };

        try (ChildJvmProcess clients = ChildJvmProcess.start(folder, ClientsMain.class, arguments)) {
            clients.awaitOutput("finished");
            // Spans are exported in the background.
            until(() -> received.stream()
                            .filter(request -> request.contains(" spans "))
                            .count()
                    >= 2);
        }

        List<String> expected = List.of("bucket", "keys", "file", "ledger", "stream", "tendermint", "spans").stream()
                .flatMap(client -> List.of("plain " + client + " relayed", "tls " + client + " relayed").stream())
                .toList();
        assertThat(received).containsExactlyInAnyOrderElementsOf(expected);
    }

    private int serve(String name, HttpServerOptions options) {
        return vertx.createHttpServer(options)
                .requestHandler(request -> respond(name, request))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private void respond(String server, HttpServerRequest request) {
        received.add(
                server + " " + request.path().split("/", -1)[1] + (proxy.relayed(request) ? " relayed" : " direct"));
        if (request.isSSL() && request.headers().contains("proxy-authorization")) {
            received.add(server + " received the password of the proxy");
        }
        request.body().onSuccess(body -> request.response().end(CONTENT));
    }

    /** Calls each server with each client. Only the requests matter, so most responses are ignored. */
    static final class ClientsMain {
        private ClientsMain() {}

        public static void main(String... arguments) throws IOException {
            LoopbackHttpProxy.at(Integer.parseInt(arguments[0])).install();
            Path trust = Path.of(arguments[1]);
            new NetworkSettings(List.of(trust), Optional.empty()).install();
            Vertx vertx = Vertx.vertx();
            for (String url : List.of(arguments).subList(2, arguments.length)) {
                upload(url, Files.writeString(trust.resolveSibling("upload"), CONTENT));
                call(vertx, url).otherwiseEmpty().await();
                exportSpan(url);
            }
            System.out.println("finished");
        }

        private static void exportSpan(String url) {
            TracingSettings settings =
                    new TracingSettings(Optional.of(URI.create(url + "/spans")), Optional.empty(), 100);
            Tracer tracer = Tracer.open(settings, "clinic", InstantSource.system(), new SimpleMeterRegistry());
            tracer.start(SpanType.APPLY, new ChangeId("ab".repeat(32))).end();
        }

        private static void upload(String url, Path file) {
            AttachmentLocationSettings.S3 bucket = new AttachmentLocationSettings.S3(
                    "bucket",
                    "us-east-1",
                    Optional.of(URI.create(url)),
                    Optional.of("id"),
                    Optional.of(new Secret("secret")),
                    false);
            try (S3Store store = new S3Store(bucket)) {
                store.put(Digest.of(Files.readAllBytes(file)), file);
            } catch (IOException refused) {
                System.out.println(url + ": " + refused);
            }
        }

        private static Future<?> call(Vertx vertx, String url) {
            BoundedHttpClient http = new BoundedHttpClient(vertx, Duration.ofMinutes(1), 100);
            BigchainDbSettings.Node node =
                    BigchainDbSettings.Node.of(url + "/ledger", url.replace("http", "ws") + "/stream");
            BigchainDbLedger ledger = new BigchainDbLedger(vertx, BigchainDbSettings.of(node));
            return Future.join(
                    http.get(url + "/keys", Map.of()),
                    http.download(url + "/file", Map.of(), status -> {}, body -> Future.succeededFuture()),
                    ledger.block(1),
                    ledger.follow(committed -> {}, () -> {}),
                    new TendermintRpcClient(vertx, URI.create(url + "/tendermint")).block(1));
        }
    }
}
