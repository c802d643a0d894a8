package health.countersign.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests HTTP requests that no client library would send. The server must respond to each one. If the server responds
 * before it has read the whole request, it must also close the connection.
 */
@Tag("campaign")
class RawRequestTest {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int PINGS = 2_000_000;
    private static final int DRIPS = 600;

    private static final String UPGRADE = """
        GET /v1/stream HTTP/1.1
        host: a
        connection: Upgrade
        upgrade: websocket
        sec-websocket-version: 13
        sec-websocket-key: AAAAAAAAAAAAAAAAAAAAAA==

        """.replace("\n", "\r\n");

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private int port;

    @BeforeEach
    void startApi() {
        HttpSettings settings = new HttpSettings(
                "127.0.0.1",
                0,
                2_000,
                Duration.ofMillis(300),
                Duration.ofSeconds(3),
                Optional.empty(),
                Optional.empty());
        Router router = HttpServerFactory.router(vertx, settings);
        router.post("/v1/cards/:card/changes")
                .handler(context -> JsonBodyParser.fields(context)
                        .onSuccess(fields -> context.response().end("read"))
                        .onFailure(context::fail));
        router.get("/v1/stream").handler(context -> {
            HttpServerFactory.disableTimeout(context);
            context.request().toWebSocket().onFailure(context::fail);
        });
        port = HttpServerFactory.serve(vertx, router, settings).await().actualPort();
    }

    @Test
    void rejectsInvalidPercentEscape() throws IOException {
        assertThat(send("POST /v1/cards/%zz/changes HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .contains("\"code\":\"malformed\"");
        assertThat(send("POST /v1/cards/%e0%80/changes HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 4");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void slowBodyGets408AndClosesConnection() throws IOException {
        assertThat(send(head("content-length: 1000") + "{\"a\":"))
                .startsWith("HTTP/1.1 408 ")
                .contains("\"code\":\"too-slow\"");
        assertThat(send(head("transfer-encoding: chunked") + "6\r\n{\"a\":\"\r\n"))
                .startsWith("HTTP/1.1 408 ");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void tricklingHeadersCloseConnection() {
        assertThatThrownBy(() -> {
                    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                        OutputStream out = socket.getOutputStream();
                        out.write("GET / HTTP/1.1\r\nx: ".getBytes(StandardCharsets.US_ASCII));
                        for (int n = 0; n < DRIPS; n++) {
                            out.write('a');
                            vertx.timer(100).await();
                        }
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void streamOutlivesHeaderTimeout() throws IOException {
        byte[] ping = {(byte) 0x89, (byte) 0x80, 0, 0, 0, 0};
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(UPGRADE.getBytes(StandardCharsets.US_ASCII));
            int pongs = 0;
            while (pongs < 50) {
                int read = socket.getInputStream().read();
                assertThat(read).as("after %d pongs", pongs).isNotNegative();
                // Send the next ping after each line of the HTTP response and after each pong.
                if (read == '\n' || read == 0) {
                    vertx.timer(100).await();
                    socket.getOutputStream().write(ping);
                }
                pongs += read == 0x8a ? 1 : 0;
            }
        }
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void rejectsOversizedBodyBeforeItEnds() throws IOException {
        assertThat(send(head("content-length: 1000000000"))).startsWith("HTTP/1.1 413 ");
        assertThat(send(head("transfer-encoding: chunked") + "fff\r\n" + "x".repeat(0xfff) + "\r\n"))
                .startsWith("HTTP/1.1 413 ");
    }

    /**
     * Many clients send their whole request before they read any response. Such a client must still receive the 413
     * response.
     */
    @Test
    void clientThatSendsWholeOversizedBodyGetsResponse() throws IOException {
        for (int n = 0; n < 5; n++) {
            assertThat(send(head("content-length: 8000000") + "x".repeat(8_000_000)))
                    .startsWith("HTTP/1.1 413 ");
        }
    }

    @Test
    void invalidHttpClosesOnlyItsOwnConnection() throws IOException {
        List<String> junk = List.of(
                "GET /" + "a".repeat(30_000) + " HTTP/1.1\r\nhost: a\r\n\r\n",
                "GET / HTTP/1.1\r\nhost: a\r\nx: " + "a".repeat(30_000) + "\r\n\r\n",
                "\0\0\0 nonsense\r\n\r\n",
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\1".repeat(100_000));
        for (String each : junk) {
            assertThat(send(each)).doesNotContain("HTTP/1.1 2").doesNotContain("HTTP/1.1 5");
        }

        assertThat(send(head("connection: close\r\ncontent-length: 2") + "{}")).endsWith("read");
    }

    /**
     * The server must accept 20,000 characters in a query and in a header. An event stream cursor (a subscriber's
     * resume position) for 256 lanes is about that long.
     */
    @Test
    void aLongQueryAndALongHeaderAreRead() throws IOException {
        String cursor = "A".repeat(20_000);

        assertThat(send("POST /v1/cards/a/changes?cursor=" + cursor + " HTTP/1.1\r\nhost: a\r\nlast-event-id: "
                        + cursor + "\r\ncontent-type: application/json\r\nconnection: close\r\ncontent-length: 2"
                        + "\r\n\r\n{}"))
                .endsWith("read");
    }

    @Test
    void errorForBodylessRequestKeepsConnectionOpen() throws IOException {
        String nowhere = "GET /nowhere HTTP/1.1\r\nhost: a\r\n\r\n";
        String malformed = "GET /%zz HTTP/1.1\r\nhost: a\r\n\r\n";

        assertThat(send(nowhere + malformed + head("connection: close\r\ncontent-length: 2") + "{}"))
                .containsSubsequence("HTTP/1.1 404 ", "HTTP/1.1 400 ", "HTTP/1.1 200 ")
                .containsOnlyOnce("connection: close")
                .endsWith("read");
    }

    /**
     * Sends WebSocket pings without reading the pongs, until the server's buffers are full. Each ping has 125 bytes and
     * a zero mask (RFC 6455, section 5.2).
     */
    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void stopsReadingFromClientThatIgnoresPongs() throws IOException {
        ByteBuffer ping = ByteBuffer.allocate(131).put(new byte[] {(byte) 0x89, (byte) (0x80 | 125)});
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            OutputStream out = socket.getOutputStream();
            out.write(UPGRADE.getBytes(StandardCharsets.US_ASCII));

            assertThatThrownBy(() -> {
                        for (int n = 0; n < PINGS; n++) {
                            out.write(ping.array());
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    private static String head(String length) {
        return "POST /v1/cards/a/changes HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\n" + length
                + "\r\n\r\n";
    }

    /**
     * Sends the request and returns everything received until the connection closes, or an empty string if it is reset.
     */
    private String send(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (SocketException reset) {
            return "";
        }
    }
}
