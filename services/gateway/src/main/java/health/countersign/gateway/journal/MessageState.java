package health.countersign.gateway.journal;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The delivery state of a message. */
public enum MessageState {
    /** Stored, with no delivery attempt yet. */
    QUEUED,
    /** A delivery attempt did not succeed, and the gateway will retry automatically. */
    WAITING,
    /**
     * The gateway accepted and acknowledged the message, but its delivery to the FHIR server was then refused. A user
     * must correct or discard the message.
     */
    REFUSED,
    /**
     * The gateway rejected the message on arrival and told the sender so in the acknowledgment. The message blocks no
     * other messages.
     */
    REJECTED,
    /** All FHIR resources from the message are committed to the patient's card. */
    DELIVERED,
    /** A user, or the erasure of its patient's data, erased the message before it was delivered. */
    DISCARDED;

    /**
     * Returns whether a message in this state blocks the delivery of later messages about the same patient. This is
     * only the default: an individual message can be marked as non-blocking after a delivery attempt.
     */
    public boolean isBlocking() {
        return this == QUEUED || this == WAITING || this == REFUSED;
    }

    /** Returns the name that the API and the journal use. */
    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the state with the given name, if there is one. */
    public static Optional<MessageState> of(String wireName) {
        return Stream.of(values())
                .filter(state -> state.wire().equals(wireName))
                .findFirst();
    }
}
