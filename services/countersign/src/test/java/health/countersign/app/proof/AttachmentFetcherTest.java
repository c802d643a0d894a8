package health.countersign.app.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.app.console.CommandFailure;
import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.store.content.AttachmentReference;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttachmentFetcherTest {
    private static final Digest DIGEST = Digest.of(new byte[0]);

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void sendsTheTokenAndReplacesTheFile() throws IOException {
        Files.writeString(folder.resolve("scan"), "an earlier and much longer download");

        fetch(request -> request.response().end(request.getHeader("authorization")));

        assertThat(folder.resolve("scan")).hasContent("Bearer token");
    }

    @Test
    void reportsTheStatusOfARefusal() {
        assertThatThrownBy(() ->
                        fetch(request -> request.response().setStatusCode(503).end()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("HTTP status 503");
    }

    @Test
    void reportsAWithheldFileWithoutFailing() {
        assertThat(fetch(request -> request.response().setStatusCode(404).end()))
                .isFalse();
    }

    @Test
    void failsIfTheDownloadIsCutOff() {
        assertThatThrownBy(() -> fetch(request -> request.response()
                        .putHeader("content-length", "100")
                        .write("the first part")
                        .onComplete(written -> request.connection().close())))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("cannot download");
    }

    private boolean fetch(Handler<HttpServerRequest> service) {
        int port = vertx.createHttpServer()
                .requestHandler(service)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return new AttachmentFetcher(URI.create("http://127.0.0.1:" + port), () -> "token")
                .fetch(new AttachmentReference(100, DIGEST, DIGEST, Bytes.of(new byte[32])), folder.resolve("scan"));
    }
}
