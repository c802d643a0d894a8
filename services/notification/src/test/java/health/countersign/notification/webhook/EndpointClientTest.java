package health.countersign.notification.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.settings.Settings;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PfxOptions;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests posting to webhook endpoints. It uses its own resolver and servers, so every address is on loopback. */
class EndpointClientTest {
    private static final Instant NOW = Instant.parse("2026-05-03T10:14:00Z");

    private final Vertx vertx = Vertx.vertx();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final AtomicInteger lookups = new AtomicInteger();
    private final Resolver loopback = host -> {
        lookups.incrementAndGet();
        return Future.succeededFuture(List.of(InetAddress.getLoopbackAddress()));
    };

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void connectsToCheckedAddressWithOriginalHostHeader() {
        int port = serve(new HttpServerOptions(), request -> request.response().end());

        Attempt attempt = post("http://hooks.test:" + port + "/a%20b?c=d", loopback, Map.of());

        assertThat(attempt.succeeded()).isTrue();
        assertThat(seen).containsExactly("hooks.test:" + port + " /a%20b?c=d");
        assertThat(lookups).hasValue(1);
    }

    @Test
    void doesNotConnectToForbiddenNetwork() {
        int port = serve(new HttpServerOptions(), request -> request.response().end());

        Attempt attempt = post("http://hooks.test:" + port, loopback, Map.of("networks", List.of()));

        assertThat(attempt.error()).contains("address-refused");
        assertThat(seen).isEmpty();
    }

    @Test
    void aRedirectIsAFailure() {
        int port = serve(
                new HttpServerOptions(),
                request -> request.response()
                        .setStatusCode(307)
                        .putHeader("location", "/other")
                        .end());

        Attempt attempt = post("http://hooks.test:" + port, loopback, Map.of());

        assertThat(attempt.status()).contains(307);
        assertThat(attempt.succeeded()).isFalse();
        assertThat(seen).hasSize(1);
    }

    @Test
    void timesOutOnUnresponsiveEndpointOrResolver() {
        String url = "http://hooks.test:" + serve(new HttpServerOptions(), request -> {});
        Resolver silent = host -> Promise.<List<InetAddress>>promise().future();

        assertThat(post(url, loopback, Map.of("timeout", "600ms")).error().orElseThrow())
                .isIn("timeout", "connection");
        assertThat(post(url, silent, Map.of("timeout", "50ms")).error()).contains("timeout");
    }

    @Test
    void usesStatusOfEndlessResponse() {
        int port = serve(
                new HttpServerOptions(),
                request -> request.response().setChunked(true).write(Buffer.buffer(new byte[100_000])));

        assertThat(post("http://hooks.test:" + port, loopback, Map.of()).status())
                .contains(200);
    }

    @Test
    void requiresTrustedCertificateForTheHost(@TempDir Path directory) throws Exception {
        keytool(directory, "-genkeypair -keyalg EC -dname CN=hooks.test -ext san=dns:hooks.test");
        keytool(directory, "-exportcert -rfc -file trust.pem");
        PfxOptions key = new PfxOptions()
                .setPath(directory.resolve("key.p12").toString())
                .setPassword("changeit");
        int port = serve(
                new HttpServerOptions().setSsl(true).setKeyCertOptions(key),
                request -> request.response().end());
        Map<String, Object> trust =
                Map.of("trust", directory.resolve("trust.pem").toString());

        assertThat(post("https://hooks.test:" + port, loopback, trust).status()).contains(200);
        assertThat(post("https://other.test:" + port, loopback, trust).error()).contains("tls");
        assertThat(post("https://hooks.test:" + port, loopback, Map.of()).error())
                .contains("tls");
        assertThat(seen).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "120|PT2M", "Sun, 03 May 2026 11:14:00 GMT|PT1H", "Sun, 03 May 2026 09:00:00 GMT|PT0S",
                "999999999999999999|PT24H", "-5|PT0S", "soon|PT0S"
            })
    void retryAfterIsSecondsOrADate(String header, Duration wait) {
        assertThat(EndpointClient.retryAfter(header, NOW)).isEqualTo(wait);
    }

    private static void keytool(Path directory, String arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of((arguments + " -alias a -keystore key.p12 -storepass changeit").split(" ", -1)));
        assertThat(new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private int serve(HttpServerOptions options, Handler<HttpServerRequest> handler) {
        return vertx.createHttpServer(options)
                .requestHandler(request -> {
                    seen.add(request.getHeader("host") + " " + request.uri());
                    handler.handle(request);
                })
                .listen(0, InetAddress.getLoopbackAddress().getHostAddress())
                .await()
                .actualPort();
    }

    private Attempt post(String url, Resolver resolver, Map<String, Object> overrides) {
        Map<String, Object> tree = new HashMap<>(Map.of("networks", "127.0.0.1,::1", "timeout", "5m"));
        tree.putAll(overrides);
        WebhookSettings settings = Settings.of(WebhookSettings.class, tree);
        EndpointAddressFilter addressFilter =
                new EndpointAddressFilter(resolver, new AddressPolicy(settings.networks()));
        Promise<Attempt> attempt = Promise.promise();
        vertx.runOnContext(v -> new EndpointClient(vertx, addressFilter, settings)
                .post(URI.create(url), Map.of(), new byte[] {'{', '}'}, NOW)
                .onComplete(attempt));
        return attempt.future().await();
    }
}
