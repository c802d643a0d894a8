package health.countersign.gateway.hl7v2;

import health.countersign.gateway.delivery.MessageReceiver;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder;
import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder.Frame;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one MLLP endpoint. Each frame on a connection gets one acknowledgment, in order and in a single write.
 * Confined to one event loop.
 */
public final class MllpServer {
    private static final int MAX_CONNECTIONS = 500;

    /**
     * The limit on the total memory that all connections may use for partially received frames. It is expressed as a
     * multiple of the maximum frame size.
     */
    private static final int FRAMES_IN_MEMORY = 8;

    /**
     * The longest allowed pause in the middle of an MLLP frame. Idle time between frames is not limited, because
     * senders leave connections open for days.
     */
    private static final long FRAME_TIMEOUT_MILLIS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(MllpServer.class);

    private final Vertx vertx;
    private final EndpointSettings settings;
    private final Hl7MessageHandler format;
    private final MessageReceiver receiver;
    private final Set<ClientConnection> connections = new HashSet<>();
    private NetServer server;

    public MllpServer(Vertx vertx, EndpointSettings settings, Hl7MessageHandler format, MessageReceiver receiver) {
        this.vertx = vertx;
        this.settings = settings;
        this.format = format;
        this.receiver = receiver;
    }

    /** Starts listening and returns the port. */
    public Future<Integer> start() {
        NetServerOptions options = new NetServerOptions()
                .setHost(settings.host())
                .setPort(settings.port())
                .setTcpKeepAlive(true);
        settings.tls()
                .certificate()
                .ifPresent(certificate -> options.setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .addCertPath(certificate.toString())
                                .addKeyPath(settings.tls().key().orElseThrow().toString())));
        settings.tls()
                .clientCa()
                .ifPresent(authority -> options.setClientAuth(ClientAuth.REQUIRED)
                        .setTrustOptions(new PemTrustOptions().addCertPath(authority.toString())));
        server = vertx.createNetServer(options).connectHandler(this::onConnect);
        return server.listen()
                .recover(failure -> Future.failedFuture("MLLP endpoint %s cannot listen on port %d: %s"
                        .formatted(format.name(), settings.port(), failure.getMessage())))
                .map(NetServer::actualPort)
                .onSuccess(port -> LOG.atInfo()
                        .addKeyValue("endpoint", format.name())
                        .addKeyValue("port", port)
                        .log("listening for HL7 v2"));
    }

    /**
     * Closes the server. A sender that is still waiting for an acknowledgment will resend its message. The gateway
     * recognizes the duplicate and stores the message only once.
     */
    public Future<Void> stop() {
        return server.close();
    }

    private void onConnect(NetSocket socket) {
        if (connections.size() >= MAX_CONNECTIONS) {
            LOG.atWarn()
                    .addKeyValue("endpoint", format.name())
                    .log("closed a new MLLP connection: the connection limit has been reached");
            socket.close();
            return;
        }
        ClientConnection connection = new ClientConnection(socket);
        connections.add(connection);
        socket.handler(connection::read)
                .exceptionHandler(broken -> socket.close())
                .closeHandler(closed -> {
                    vertx.cancelTimer(connection.timer);
                    connections.remove(connection);
                });
    }

    private Future<Buffer> acknowledge(Frame frame) {
        if (!frame.whole()) {
            return Future.succeededFuture(format.rejectUnstored(
                    frame.content(),
                    Hl7Error.Code.INTERNAL,
                    "The message exceeds the limit of " + settings.maxBytes() + " bytes and was not stored."));
        }
        return receiver.accept(format, frame.content()).otherwise(failure -> {
            LOG.atError()
                    .addKeyValue("endpoint", format.name())
                    .setCause(failure)
                    .log("failed to store a received HL7 v2 message on disk");
            return format.rejectUnstored(
                    frame.content(),
                    Hl7Error.Code.TRANSIENT,
                    "The gateway could not store the message. Resend it later.");
        });
    }

    /** One client connection. Reading is paused while a message waits for its acknowledgment. */
    private final class ClientConnection {
        private final NetSocket socket;
        private final MllpFrameDecoder frames = new MllpFrameDecoder(settings.maxBytes());
        private final Deque<Frame> waiting = new ArrayDeque<>();
        private long timer = -1;

        ClientConnection(NetSocket socket) {
            this.socket = socket;
        }

        void read(Buffer bytes) {
            vertx.cancelTimer(timer);
            waiting.addAll(frames.read(bytes));
            if (frames.bufferedBytes() > 0
                    && connections.stream()
                                    .mapToLong(connection -> connection.frames.bufferedBytes())
                                    .sum()
                            > (long) FRAMES_IN_MEMORY * Math.max(settings.maxBytes(), 1_000_000)) {
                LOG.atWarn()
                        .addKeyValue("endpoint", format.name())
                        .log("closed an MLLP connection: partially received messages exceed the memory limit");
                socket.close();
            } else {
                socket.pause();
                processNext();
            }
        }

        private void processNext() {
            Frame frame = waiting.poll();
            if (frame != null) {
                acknowledge(frame)
                        .compose(ack -> socket.write(MllpFrameDecoder.encode(ack)))
                        .onSuccess(written -> vertx.runOnContext(again -> processNext()))
                        .onFailure(gone -> socket.close());
                return;
            }
            if (frames.bufferedBytes() > 0) {
                timer = vertx.setTimer(FRAME_TIMEOUT_MILLIS, silent -> socket.close());
            }
            socket.resume();
        }
    }
}
