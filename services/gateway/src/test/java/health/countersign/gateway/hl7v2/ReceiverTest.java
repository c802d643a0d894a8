package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.controlId;
import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder;
import health.countersign.platform.client.TestCertificate;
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
    void retriesAfterArAndListsMessageAsRefusedAfterAe() throws Exception {
        GatewayFixture fixture = new GatewayFixture(directory);
        try {
            AtomicReference<String> code = new AtomicReference<>("AR");
            startFeed(fixture, code);
            String first = message("ADT^A31", "1");
            String second = message("ADT^A31", "2");

            fixture.http("POST", "/v1/messages?format=ward", first);
            assertThat(fixture.await(first, "waiting").path("reason").asText()).contains("AR");
            code.set("AA");
            fixture.await(first, "delivered");
            code.set("AE");
            fixture.http("POST", "/v1/messages?format=ward", second);

            assertThat(fixture.await(second, "refused").path("reason").asText()).contains("AE: because");
        } finally {
            fixture.vertx.close().await();
        }
    }

    @Test
    void permanentlyRejectedMessageDoesNotBlockLaterResultsOfThePatient() throws Exception {
        GatewayFixture fixture = new GatewayFixture(directory);
        try {
            AtomicReference<String> code = new AtomicReference<>("CR");
            startFeed(fixture, code);
            String rejected = message("ADT^A31", "1");
            String result = message("ORU^R01", "1");

            fixture.http("POST", "/v1/messages?format=ward", rejected);
            fixture.await(rejected, "refused");
            code.set("AA");
            fixture.http("POST", "/v1/messages?format=ward", result);

            fixture.await(result, "delivered");
            assertThat(fixture.report(rejected).path("tries").asInt()).isEqualTo(1);
        } finally {
            fixture.vertx.close().await();
        }
    }

    @Test
    void waitingMessageSaysThatTheReceiversCertificateWasRejected() throws Exception {
        GatewayFixture fixture = new GatewayFixture(directory);
        try {
            int port = fixture.vertx
                    .createHttpServer(
                            TestCertificate.create(directory, "localhost").serverOptions())
                    .requestHandler(request -> request.response().end())
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            startFeed(fixture, port, true);
            String sent = message("ADT^A31", "1");

            fixture.http("POST", "/v1/messages?format=ward", sent);

            assertThat(fixture.await(sent, "waiting").path("reason").asText())
                    .contains("certificate was rejected", "network.trust");
        } finally {
            fixture.vertx.close().await();
        }
    }

    private static void startFeed(GatewayFixture fixture, AtomicReference<String> code) {
        startFeed(fixture, receiver(fixture.vertx, code), false);
    }

    private static void startFeed(GatewayFixture fixture, int port, boolean tls) {
        Map<String, Object> ward = Map.of(
                "host", "127.0.0.1", "port", port, "tls", tls, "events", "http://127.0.0.1:" + fixture.service.port);
        fixture.stop();
        fixture.start(Map.of("feeds", Map.of("ward", ward)));
    }

    private static int receiver(Vertx vertx, AtomicReference<String> code) {
        NetServer server = vertx.createNetServer().connectHandler(socket -> {
            MllpFrameDecoder frames = new MllpFrameDecoder(10_000);
            socket.handler(bytes -> frames.read(bytes)
                    .forEach(frame -> socket.write(MllpFrameDecoder.encode(Buffer.buffer("MSH|^~\\&|\rMSA|" + code.get()
                            + "|" + controlId(frame.content().toString(UTF_8)) + "|because")))));
        });
        return server.listen(0, "127.0.0.1").await().actualPort();
    }
}
