package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.fhir.identity.PatientSimilarity;
import health.countersign.store.engine.SqlSession;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the people who match given demographics. All Patient resources on a card and on its linked cards count as one
 * person.
 */
public record PersonMatchFinder(SqlSession session) {
    /**
     * A person found by a demographic search. One person can have several Patient resources.
     *
     * @param patient the best match among the person's Patient resources
     * @param cards the card that holds {@code patient}, and all cards linked to that card
     */
    public record Person(CurrentResourceVersion patient, PatientSimilarity match, Set<CardId> cards) {}

    /** Returns each matching person once, best match first. */
    public List<Person> find(NormalizedPatientProfile wanted) {
        return find(wanted, patient -> true);
    }

    /** Returns each matching person once, best match first, considering only the Patients that pass the filter. */
    public List<Person> find(NormalizedPatientProfile wanted, Predicate<CurrentResourceVersion> filter) {
        LinkedCardFinder links = new LinkedCardFinder(session);
        Set<CardId> seen = new HashSet<>();
        List<Person> people = new ArrayList<>();
        for (PatientSimilarityIndex.Hit hit : new PatientSimilarityIndex(session).find(wanted)) {
            if (!seen.contains(hit.patient().card()) && filter.test(hit.patient())) {
                Set<CardId> cards = links.of(hit.patient().card());
                seen.addAll(cards);
                people.add(new Person(hit.patient(), hit.match(), cards));
            }
        }
        return people;
    }
}
