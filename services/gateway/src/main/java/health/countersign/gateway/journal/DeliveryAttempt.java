package health.countersign.gateway.journal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of a delivery attempt, as the journal records it.
 *
 * @param entries the FHIR resource versions that the attempt wrote or found already stored
 * @param pause the delay before the next attempt, if the delivery will be retried
 * @param blocking whether later messages about the same patient continue to wait for this one
 * @param warnings the warnings to add to those of the message
 * @param proposals the changes that the message may have proposed, or empty if none could be withdrawn
 */
public record DeliveryAttempt(
        MessageState state,
        UndeliveredReason reason,
        List<String> entries,
        Duration pause,
        boolean blocking,
        List<MessageWarning> warnings,
        Optional<MessageProposals> proposals) {
    public DeliveryAttempt {
        entries = List.copyOf(entries);
        warnings = List.copyOf(warnings);
    }
}
