package health.countersign.member.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;

/**
 * A provider's request to become a party of another card of its patient.
 *
 * @param card the card that the provider has found
 * @param confirmed whether a person at the provider has decided that the card belongs to the patient
 * @param consent whether that person has also attested her consent
 */
public record AdmissionRequest(CardId card, TreatmentQuery query, boolean confirmed, boolean consent) {
    private static final String CONFIRMED = "confirmed";
    private static final String CONSENT = "consent";

    /** Reads a request body; see {@link TreatmentQuery#parse}. */
    public static AdmissionRequest parse(CardId card, JsonNode body) {
        return new AdmissionRequest(
                card,
                TreatmentQuery.parse(body),
                body.path(CONFIRMED).booleanValue(),
                body.path(CONSENT).booleanValue());
    }

    ObjectNode tree() {
        return query.tree().put(CONFIRMED, confirmed).put(CONSENT, consent);
    }
}
