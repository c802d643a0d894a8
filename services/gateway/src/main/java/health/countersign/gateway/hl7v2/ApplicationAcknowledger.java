package health.countersign.gateway.hl7v2;

import health.countersign.gateway.hl7v2.wire.Acknowledgment;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.SenderNotice;
import health.countersign.gateway.journal.UndeliveredReason;
import io.vertx.core.buffer.Buffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the application acknowledgments that the senders of one endpoint request in MSH-16. They contain no patient
 * data, so they need not be erased with the patient's messages. Confined to one event loop.
 */
public final class ApplicationAcknowledger {
    private static final Pattern ERROR_CODE = Pattern.compile("[a-z][a-z0-9-]{1,60}");
    private static final int MAX_CODES = 5;
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationAcknowledger.class);

    private final String endpoint;
    private final boolean hasReturnAddress;
    private final InstantSource clock;
    private boolean warned;

    ApplicationAcknowledger(String endpoint, EndpointSettings settings, InstantSource clock) {
        this.endpoint = endpoint;
        this.hasReturnAddress = settings.applicationAcks().isPresent();
        this.clock = clock;
    }

    /** Returns the name of the format under which the journal stores an endpoint's application acknowledgments. */
    public static String format(String endpoint) {
        return endpoint + ":acks";
    }

    /** Returns the acknowledgment of a message's new state, if the sender requested it and can be reached. */
    Optional<SenderNotice> acknowledge(
            JournalEntry message, Hl7Message header, MessageState state, UndeliveredReason reason) {
        if (!isRequested(header.header().text(16), state)) {
            return Optional.empty();
        }
        if (!hasReturnAddress) {
            warnOnce();
            return Optional.empty();
        }
        Optional<Hl7Error> error = state == MessageState.DELIVERED
                ? Optional.empty()
                : Optional.of(new Hl7Error(Hl7Error.Code.INTERNAL, "", describe(message, state, reason)));
        String controlId = Hl7MessageHandler.randomControlId();
        Buffer content = new Acknowledgment(header, error, List.of()).applicationBytes(controlId, clock.instant());
        // The ordering key makes the AA of a corrected message wait for the AE of its earlier refusal.
        Set<String> orderingKeys = Set.of("acknowledges " + message.id());
        return Optional.of(new SenderNotice(
                format(endpoint),
                new ParsedIncomingMessage(content, "ACK", List.of(controlId), orderingKeys, Optional.empty())));
    }

    /** Evaluates an acknowledgment condition of HL7 table 0155. */
    private static boolean isRequested(String condition, MessageState state) {
        return switch (state) {
            case DELIVERED -> condition.equals("AL") || condition.equals("SU");
            case REFUSED, DISCARDED -> condition.equals("AL") || condition.equals("ER");
            case QUEUED, WAITING, REJECTED -> false;
        };
    }

    /** Describes a failure by its error codes alone, because the text of the reason can name the patient. */
    private static String describe(JournalEntry message, MessageState state, UndeliveredReason reason) {
        if (state == MessageState.DISCARDED) {
            return "An operator erased the message before it was delivered.";
        }
        // The gateway's own refusals have their code only at the start of the text.
        Stream<String> leading = Stream.of(reason.text().split(":", 2)[0]).filter(code -> code.contains("-"));
        String codes = Stream.concat(leading, reason.codes().stream().sorted())
                .filter(ERROR_CODE.asMatchPredicate())
                .distinct()
                .limit(MAX_CODES)
                .collect(Collectors.joining(", "));
        return "The message was refused" + (codes.isEmpty() ? "" : " (" + codes + ")")
                + ". For the reason, request GET /v1/messages/" + message.id() + " from the gateway.";
    }

    private void warnOnce() {
        if (!warned) {
            warned = true;
            LOG.atWarn()
                    .addKeyValue("endpoint", endpoint)
                    .log("a sender requests application acknowledgments (MSH-16), but gets none;"
                            + " set 'application-acks' for the endpoint to send them");
        }
    }
}
