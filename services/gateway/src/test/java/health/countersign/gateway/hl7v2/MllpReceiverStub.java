package health.countersign.gateway.hl7v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** A system that accepts and records the messages that the gateway sends to it over MLLP. */
final class MllpReceiverStub {
    final int port;
    final AtomicBoolean unavailable = new AtomicBoolean();
    private final List<String> messages = new CopyOnWriteArrayList<>();

    MllpReceiverStub(Vertx vertx) {
        this.port = vertx.createNetServer()
                .connectHandler(this::serve)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    /** Waits until at least the given number of messages have arrived, and returns all messages. */
    List<String> await(int count) {
        GatewayFixture.await().atMost(GatewayFixture.TIMEOUT).until(() -> messages.size() >= count);
        return List.copyOf(messages);
    }

    private void serve(NetSocket socket) {
        if (unavailable.get()) {
            socket.close();
            return;
        }
        MllpFrameDecoder frames = new MllpFrameDecoder(100_000);
        socket.handler(bytes -> frames.read(bytes).forEach(frame -> {
            String message = frame.content().toString(UTF_8);
            messages.add(message);
            socket.write(
                    MllpFrameDecoder.encode(Buffer.buffer("MSH|^~\\&|\rMSA|CA|" + GatewayFixture.controlId(message))));
        }));
    }
}
