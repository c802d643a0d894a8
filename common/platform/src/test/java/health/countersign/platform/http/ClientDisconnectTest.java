package health.countersign.platform.http;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests what a server does when a client disconnects before it has its response. */
class ClientDisconnectTest {
    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final Logger logger = (Logger) LoggerFactory.getLogger(HttpServerFactory.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final CompletableFuture<RoutingContext> request = new CompletableFuture<>();
    private final CompletableFuture<Cancellation> cancellation = new CompletableFuture<>();
    private int port;

    @BeforeEach
    void start() {
        HttpSettings settings = Settings.of(HttpSettings.class, Map.of("port", 0));
        Router router = HttpServerFactory.router(vertx, settings);
        router.get("/held").handler(context -> {
            cancellation.complete(Cancellation.of(context));
            request.complete(context);
        });
        router.get("/large")
                .handler(context -> ApiResponse.json(200, Buffer.buffer(new byte[30_000_000]))
                        .send(context)
                        .onFailure(context::fail));
        router.post("/upload").handler(context -> context.response().end());
        port = await(HttpServerFactory.serve(vertx, router, settings)).actualPort();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.DEBUG);
    }

    @AfterEach
    void restoreLogger() {
        logger.setLevel(null);
        logger.detachAppender(log);
    }

    @Test
    void disconnectCancelsTheRequestsWork() throws Exception {
        disconnectAndAwaitCancellation();
    }

    private void disconnectAndAwaitCancellation() throws Exception {
        Socket socket = send("GET /held HTTP/1.1\r\nhost: x\r\n\r\n");
        try (socket) {
            assertThat(cancellation.get(1, TimeUnit.MINUTES).isCancelled()).isFalse();
        }

        until(() -> cancellation.get().isCancelled());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void disconnectDuringTheResponseIsNotAnError(boolean reset) throws Exception {
        try (Socket socket = send("GET /large HTTP/1.1\r\nhost: x\r\n\r\n")) {
            socket.setSoLinger(reset, 0);
            assertThat(socket.getInputStream().read()).isEqualTo('H');
        }

        assertThat(firstLevel()).isEqualTo(Level.DEBUG);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void disconnectDuringTheUploadIsNotAnError(boolean reset) throws Exception {
        try (Socket socket =
                send("POST /upload HTTP/1.1\r\nhost: x\r\nexpect: 100-continue\r\ncontent-length: 9\r\n\r\n{")) {
            socket.setSoLinger(reset, 0);
            assertThat(socket.getInputStream().read()).isEqualTo('H');
        }

        assertThat(firstLevel()).isEqualTo(Level.DEBUG);
    }

    @Test
    void bugIsStillLoggedAfterTheClientHasGone() throws Exception {
        disconnectAndAwaitCancellation();

        request.get().fail(new IllegalStateException("a bug"));

        assertThat(firstLevel()).isEqualTo(Level.ERROR);
    }

    @Test
    void ioFailureElsewhereIsStillAnInternalError() throws Exception {
        try (Socket socket = send("GET /held HTTP/1.1\r\nhost: x\r\n\r\n")) {
            request.get(1, TimeUnit.MINUTES).fail(new ClosedChannelException());

            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 500");
        }
        assertThat(firstLevel()).isEqualTo(Level.ERROR);
    }

    private Level firstLevel() {
        until(() -> {
            synchronized (log) {
                return !log.list.isEmpty();
            }
        });
        return log.list.get(0).getLevel();
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
