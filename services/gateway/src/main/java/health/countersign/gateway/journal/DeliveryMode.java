package health.countersign.gateway.journal;

import java.util.stream.Stream;

/** The purpose for which a message is queued. The journal records it as an action in the message's history. */
public enum DeliveryMode {
    /** The message is written unless it contains erased data. */
    NORMAL("sent"),
    /** The sender has declared a new registration, so the message is written even if it contains erased data. */
    NEW_REGISTRATION("sent-as-new-registration"),
    /** A delivered message has arrived again. It is not written, but it is refused if its data has been erased. */
    DUPLICATE("sent-again");

    private final String action;

    DeliveryMode(String action) {
        this.action = action;
    }

    /** Returns the mode in which a message was last queued. */
    public static DeliveryMode of(JournalEntry message) {
        return message.details()
                .flatMap(SensitiveMessageDetails::lastRequest)
                .flatMap(step -> Stream.of(values())
                        .filter(mode -> mode.action.equals(step.action()))
                        .findFirst())
                .orElse(NORMAL);
    }

    String action() {
        return action;
    }
}
