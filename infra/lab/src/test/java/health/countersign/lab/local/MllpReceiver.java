package health.countersign.lab.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A system on the loopback interface that acknowledges and records the HL7 v2 messages of an outbound feed. */
public final class MllpReceiver {
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final int port;

    /** Starts a receiver, which stops when its Vert.x instance closes. */
    public MllpReceiver(Vertx vertx) {
        port = vertx.createNetServer()
                .connectHandler(this::acknowledge)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private void acknowledge(NetSocket socket) {
        MllpFrameDecoder frames = new MllpFrameDecoder(10_000_000);
        socket.handler(bytes -> frames.read(bytes).forEach(frame -> {
            String message = frame.content().toString(UTF_8);
            messages.add(message);
            socket.write(MllpFrameDecoder.encode(
                    Buffer.buffer("MSH|^~\\&|||||||ACK|1|P|2.5.1\rMSA|AA|" + message.split("\\|", -1)[9])));
        }));
    }

    /** Returns the gateway setting, as YAML, for a feed to this receiver. */
    public String feedSetting(URI notification) {
        return "feeds: {ward: {host: 127.0.0.1, port: %d, events: '%s', audience: countersign}}"
                .formatted(port, notification);
    }

    /** Returns a feed setting that leaves the notification service's address and audience to {@code up}. */
    String localFeedSetting() {
        return "feeds: {ward: {host: 127.0.0.1, port: %d}}".formatted(port);
    }

    /** Returns a live view of the messages, in order of arrival. */
    public List<String> messages() {
        return Collections.unmodifiableList(messages);
    }
}
