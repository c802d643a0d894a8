package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.Bench.controlId;
import static health.countersign.gateway.hl7v2.Bench.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.hl7v2.wire.Frames;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReceiverTest {
    @TempDir
    private Path directory;

    @Test
    void whatAReceiverCannotTakeNowIsSentAgainAndWhatItFindsWrongIsListed() throws Exception {
        Bench bench = new Bench(directory);
        try {
            AtomicReference<String> code = new AtomicReference<>("AR");
            int port = receiver(bench.vertx, code);
            Map<String, Object> ward =
                    Map.of("host", "127.0.0.1", "port", port, "events", "http://127.0.0.1:" + bench.service.port);
            bench.stop();
            bench.start(Map.of("feeds", Map.of("ward", ward)));
            String first = message("ADT^A31", "1");
            String second = message("ADT^A31", "2");

            bench.http("POST", "/v1/messages?format=ward", first);
            assertThat(bench.await(first, "waiting").path("reason").asText()).contains("AR");
            code.set("AA");
            bench.await(first, "delivered");
            code.set("AE");
            bench.http("POST", "/v1/messages?format=ward", second);

            assertThat(bench.await(second, "refused").path("reason").asText()).contains("AE: because");
        } finally {
            bench.vertx.close().await();
        }
    }

    private static int receiver(Vertx vertx, AtomicReference<String> code) {
        NetServer server = vertx.createNetServer().connectHandler(socket -> {
            Frames frames = new Frames(10_000);
            socket.handler(bytes -> frames.read(bytes)
                    .forEach(frame -> socket.write(Frames.around(Buffer.buffer("MSH|^~\\&|\rMSA|" + code.get() + "|"
                            + controlId(frame.content().toString(UTF_8)) + "|because")))));
        });
        return server.listen(0, "127.0.0.1").await().actualPort();
    }
}
