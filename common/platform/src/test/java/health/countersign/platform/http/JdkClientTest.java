package health.countersign.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the server works with the JDK's HTTP client, which by default asks to upgrade to HTTP/2 in its first
 * request.
 */
class JdkClientTest {
    private static final int LIMIT = 10_000_000;

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private int port;

    @BeforeEach
    void startApi() {
        HttpSettings settings = Settings.of(HttpSettings.class, Map.of("port", 0));
        Router router = HttpServerFactory.router(vertx, settings);
        router.post("/json")
                .handler(context ->
                        context.response().end("read " + context.body().buffer().length()));
        port = HttpServerFactory.serve(vertx, router, settings).await().actualPort();
    }

    @Test
    void rejectsOversizedBodyAndServesNextRequest() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        for (int n = 0; n < 5; n++) {
            HttpResponse<String> refused = post(client, LIMIT + 1);
            assertThat(refused.statusCode()).isEqualTo(413);
            assertThat(refused.body()).contains("limit of " + LIMIT + " bytes", "http.body-limit");
            assertThat(post(client, 1_000).body()).isEqualTo("read 1000");
        }
    }

    private HttpResponse<String> post(HttpClient client, int length) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json"))
                .POST(BodyPublishers.ofByteArray(new byte[length]))
                .header("content-type", "application/json")
                .build();
        return client.send(request, BodyHandlers.ofString());
    }
}
