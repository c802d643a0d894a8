package health.countersign.gateway.hl7v2.feed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.ParseResult;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.MllpFrameDecoder;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.network.TlsFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Sends outbound HL7 v2 messages to a receiving system over MLLP. This class implements {@link MessageFormatHandler} so
 * that the gateway stores and retries outbound messages in the same way as inbound ones.
 */
public final class MllpSender implements MessageFormatHandler {
    private static final int ACK_TIMEOUT_SECONDS = 30;
    private static final int MAX_ACK_LENGTH = 100_000;

    private final String name;
    private final ReceiverAddress address;
    private final NetClient client;

    public MllpSender(Vertx vertx, String name, ReceiverAddress address) {
        this.name = name;
        this.address = address;
        this.client = vertx.createNetClient(new NetClientOptions()
                .setConnectTimeout(ACK_TIMEOUT_SECONDS * 1_000)
                .setSsl(address.tls())
                .setHostnameVerificationAlgorithm("HTTPS"));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String mediaType() {
        return "x-application/hl7-v2+er7";
    }

    /**
     * Returns 1, so that messages are sent one at a time, because legacy receiving systems cannot serve several
     * connections at once.
     */
    @Override
    public int maxConcurrency() {
        return 1;
    }

    @Override
    public boolean isOutbound() {
        return true;
    }

    @Override
    public List<String> patientIdentifiers(List<String> numbers, Collection<String> patients) {
        // The first number is the control id. The message's patients are ordering keys that are specific to this feed.
        return numbers.stream().skip(1).toList();
    }

    @Override
    public ParseResult read(Buffer sent) {
        Hl7Message message = Hl7Message.read(sent.getBytes(), UTF_8);
        // A merge or an unlink message is about two patients, and keeps its order among the messages of both.
        List<Value> identifiers = message.segments().stream()
                .filter(segment -> segment.is("PID") || segment.is("MRG"))
                .flatMap(segment -> segment.values(segment.is("PID") ? 3 : 1).stream())
                .toList();
        Set<String> patients = identifiers.stream()
                .map(identifier -> name + " " + identifier.part(4).text(2) + "|" + identifier.text(1))
                .collect(Collectors.toSet());
        List<String> numbers = new ArrayList<>(List.of(message.controlId()));
        identifiers.forEach(
                identifier -> numbers.add((identifier.part(4).text(3).equals("ISO") ? "urn:oid:" : "")
                        + identifier.part(4).text(2) + "|" + identifier.text(1)));
        ParsedIncomingMessage incomingMessage = new ParsedIncomingMessage(
                sent,
                message.code() + "^" + message.event(),
                numbers,
                patients,
                message.unreadable().map(Hl7Error::describe).map(UndeliveredReason::of));
        return new ParseResult(List.of(incomingMessage), stored -> Buffer.buffer());
    }

    @Override
    public Future<DeliveryResult> deliver(JournalEntry message, Buffer content, FhirServer fhir) {
        return client.connect(address.port(), address.host())
                .compose(socket ->
                        exchange(socket, content, message.numbers().get(0)).eventually(socket::close))
                .otherwise(failure -> DeliveryResult.waiting("The receiving system did not acknowledge the message: "
                        + TlsFailures.explain(failure).getMessage()));
    }

    private static Future<DeliveryResult> exchange(NetSocket socket, Buffer content, String controlId) {
        Promise<DeliveryResult> outcome = Promise.promise();
        MllpFrameDecoder frames = new MllpFrameDecoder(MAX_ACK_LENGTH);
        socket.handler(bytes -> frames.read(bytes).stream()
                        .map(frame -> Hl7Message.read(frame.content().getBytes(), ISO_8859_1))
                        .forEach(ack -> ack.first("MSA")
                                .filter(msa -> msa.text(2).equals(controlId))
                                .ifPresent(msa -> outcome.tryComplete(AcknowledgmentReader.result(ack, msa)))))
                .exceptionHandler(outcome::tryFail)
                .closeHandler(closed -> outcome.tryFail("the connection was closed"));
        socket.write(MllpFrameDecoder.encode(content)).onFailure(outcome::tryFail);
        return outcome.future().timeout(ACK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    public Future<Void> close() {
        return client.close();
    }
}
