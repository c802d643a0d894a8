package health.countersign.gateway.delivery;

import health.countersign.gateway.journal.JournalEntry;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** A message format that the gateway accepts: how its messages are parsed, acknowledged and converted to FHIR. */
public interface MessageFormat {
    /** Returns the name under which its messages are stored and posted, such as {@code x12}. It must never change. */
    String name();

    /** Returns the media type of its messages and acknowledgments. */
    String mediaType();

    /** Returns how many of its messages may be delivered concurrently, within the gateway's overall limit. */
    default int maxConcurrency() {
        return Integer.MAX_VALUE;
    }

    /**
     * Parses a payload that a sender transmitted or an operator corrected. It runs on a worker thread, makes no remote
     * calls and never throws. An invalid message is still stored; its error is reported in the acknowledgment and in
     * {@link IncomingMessage#rejection}.
     */
    ParseResult read(Buffer sent);

    /**
     * Converts a message to FHIR requests and executes them. It runs on the event loop, for several messages
     * concurrently but never for two that share a patient. It is called again after a crash, a failure or a waiting
     * result, so the ids that it writes must be derived from the message.
     *
     * @param content the bytes of one {@link IncomingMessage}
     * @return the result of the attempt. If the future fails with {@link UnavailableException}, the message waits; any
     *     other failure refuses it.
     */
    Future<DeliveryResult> deliver(JournalEntry message, Buffer content, FhirServer fhir);
}
