package health.countersign.gateway.journal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The metadata and delivery state of a message that the gateway has stored.
 *
 * @param position the message's position in the order of arrival, from 1; never reused
 * @param id 32 hexadecimal digits, derived from the message's bytes
 * @param received when the message first arrived
 * @param tries the number of delivery attempts since the message arrived or was resent
 * @param details the attributes that may contain personal data; empty once the message is erased
 */
public record JournalEntry(
        long position,
        String id,
        String format,
        MessageState state,
        Instant received,
        Instant changed,
        int tries,
        Optional<SensitiveMessageDetails> details) {

    /** Returns whether the message is held until a person assigns it to a patient, and has written nothing. */
    public boolean isAssignable() {
        return state == MessageState.REFUSED
                && details.filter(held -> held.entries().isEmpty())
                        .filter(held -> held.codes().contains(UndeliveredReason.PATIENT_UNIDENTIFIED))
                        .isPresent();
    }

    /** Returns the message's control numbers, or an empty list once the message is erased. */
    public List<String> numbers() {
        return details.map(SensitiveMessageDetails::numbers).orElse(List.of());
    }
}
