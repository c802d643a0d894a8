package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.member.store.engine.AttachmentSettings;
import health.countersign.platform.settings.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Against a server of this test that keeps objects in memory. */
@ExtendWith(VertxExtension.class)
class S3StoreTest extends FileStoreContract {
    private final Map<String, Buffer> objects = new ConcurrentHashMap<>();
    private volatile UnaryOperator<Buffer> keeping = body -> body;
    private int port;

    @BeforeEach
    void start(Vertx vertx) {
        port = vertx.createHttpServer(new HttpServerOptions().setHandle100ContinueAutomatically(true))
                .requestHandler(request -> request.body().onSuccess(body -> answer(request, body)))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private void answer(HttpServerRequest request, Buffer body) {
        String key = request.path();
        switch (request.method().name()) {
            case "PUT" -> objects.put(key, keeping.apply(body));
            case "DELETE" -> objects.remove(key);
            default -> request.response().setStatusCode(objects.containsKey(key) ? 200 : 404);
        }
        request.response()
                .end(
                        request.method().name().equals("GET")
                                ? objects.getOrDefault(key, Buffer.buffer())
                                : Buffer.buffer());
    }

    @Override
    FileStore open() {
        Optional<URI> endpoint = Optional.of(URI.create("http://127.0.0.1:" + port));
        return new S3Store(
                new AttachmentSettings.S3("records", "us-east-1", endpoint, "tester", new Secret("not-a-secret")));
    }

    @Test
    void aServerThatKeepsOtherBytesIsNotBelieved() {
        keeping = body -> body.appendString("\r\n");

        try (FileStore store = open()) {
            assertThatThrownBy(() -> put(store, BYTES)).hasMessageContaining("gives back other bytes");
        }
    }
}
