package health.countersign.rules;

import java.time.Instant;
import java.util.Optional;

/** The facts outside the FHIR resources that the review rules for prior authorizations need. */
public interface AuthorizationContext {
    /** Returns the time at which Kafka first appended the reviewed content. Resending the change does not move it. */
    Instant appended();

    /** Returns the origin of an entry of the {@link ReviewerCardView}. */
    EntryOrigin originOf(CardEntry stored);

    /** Compares two stored entries by the positions of their first versions on the ledger. */
    int compareOrder(CardEntry one, CardEntry other);

    /** Returns the member id of the payer of a stored or proposed Claim, or empty if it is not certain. */
    Optional<String> payerOf(CardEntry claim);

    /** Returns whether a stored entry is confidential although the reviewed change is not. */
    boolean isMoreConfidential(CardEntry stored);
}
