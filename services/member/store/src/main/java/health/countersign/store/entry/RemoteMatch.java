package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.fhir.identity.MatchGrade;
import health.countersign.fhir.identity.MatchScoreFactor;
import health.countersign.fhir.identity.PatientSimilarity;
import java.util.List;

/**
 * A card that may belong to the patient of one of this organization's cards. It holds no patient data.
 *
 * @param other the card that a lookup has found
 * @param certain whether the name, the birth date and an identifier agree, or the cards are linked already
 * @param score the match score, from 0.5 to 1
 */
public record RemoteMatch(CardId other, boolean certain, double score, List<MatchScoreFactor> evidence) {
    public RemoteMatch {
        evidence = List.copyOf(evidence);
    }

    /** Returns the same match for a person to decide. */
    public RemoteMatch inDoubt() {
        return new RemoteMatch(other, false, score, evidence);
    }

    /** Returns the evidence as complete sentences. */
    public List<String> reasons() {
        return new PatientSimilarity(MatchGrade.POSSIBLE, score, evidence).reasons();
    }
}
