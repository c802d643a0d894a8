package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Finds the cards that belong to one patient and are shown as one record. Two cards are linked if their Patient
 * resources refer to each other in {@code Patient.link}. If the demographics conflict, the link takes effect only after
 * a user at another party has confirmed it.
 */
public record LinkedCardFinder(ResourceRepository resources) {
    private static final String PATIENT = "Patient";

    public LinkedCardFinder(SqlSession session) {
        this(new ResourceRepository(session));
    }

    /** Returns a card and all cards that are shown as one patient record with it, in the order of their ids. */
    public SortedSet<CardId> of(CardId card) {
        return person(card).cards();
    }

    /** Returns all cards of the patient to whom the given card belongs, with the links between them. */
    public LinkedCardGroup person(CardId card) {
        return new LinkedCardGroup(resources, card);
    }

    /** Returns all cards of the Patient with the given FHIR id. The set is empty if there is no such Patient. */
    public Set<CardId> ofPatient(String id) {
        return resources
                .find(PATIENT, id)
                .<Set<CardId>>map(patient -> of(patient.card()))
                .orElse(Set.of());
    }

    /** Returns all cards of the Patients with the given FHIR ids. */
    public Set<CardId> ofPatients(Set<String> ids) {
        return ids.stream().flatMap(id -> ofPatient(id).stream()).collect(Collectors.toSet());
    }

    /** Returns whether two FHIR ids name the same Patient, or Patients on two cards whose link is undisputed. */
    public boolean isSamePerson(String patient, String other) {
        Optional<CurrentResourceVersion> second = resources.find(PATIENT, other);
        return second.isPresent()
                && resources
                        .find(PATIENT, patient)
                        .filter(first -> first.card().equals(second.get().card())
                                ? first.id().equals(second.get().id())
                                : person(first.card())
                                        .undisputed()
                                        .contains(second.get().card()))
                        .isPresent();
    }

    /**
     * Returns the card's most informative Patient resource. A Patient that has an identifier is preferred. If none has
     * one, returns the first Patient.
     */
    public Optional<CurrentResourceVersion> patient(CardId card) {
        return resources.ofCard(card, PATIENT).stream()
                .min(Comparator.comparing((CurrentResourceVersion patient) ->
                                patient.search().of("identifier").isEmpty())
                        .thenComparing(CurrentResourceVersion::version));
    }

    /**
     * Returns up to {@code limit} cards that have a Patient with a {@code link} element, in id order and starting after
     * {@code after}.
     */
    public List<CardId> withLinks(Optional<CardId> after, int limit) {
        // The first pattern selects the partial index, and the second is the exact condition.
        return resources
                .session()
                .list(
                        "SELECT DISTINCT card FROM resources WHERE type = 'Patient' AND search LIKE '%link=%'"
                                + " AND search LIKE ? AND card > ? ORDER BY card LIMIT ?",
                        row -> new CardId(row.getString(1)),
                        "%\nlink=%",
                        after.map(CardId::value).orElse(""),
                        limit);
    }
}
