package health.countersign.member.store.entry;

import health.countersign.domain.CardId;
import health.countersign.member.review.resource.FhirReference;
import health.countersign.member.store.engine.Session;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Cards that are about one person and are read as one: on each of two, a Patient links to a Patient of the other. What
 * only one of them says joins nothing.
 */
public record JoinedCards(Resources resources) {
    private static final String PATIENT = "Patient";

    public JoinedCards(Session session) {
        this(new Resources(session));
    }

    /** A card and all with which it is joined, in the order of their ids. */
    public SortedSet<CardId> of(CardId card) {
        SortedSet<CardId> joined = new TreeSet<>(Set.of(card));
        Deque<CardId> next = new ArrayDeque<>(joined);
        while (!next.isEmpty()) {
            CardId one = next.poll();
            named(one).stream()
                    .filter(other -> !joined.contains(other) && named(other).contains(one))
                    .forEach(other -> {
                        joined.add(other);
                        next.add(other);
                    });
        }
        return joined;
    }

    /** All cards of the Patient whom FHIR clients know by this id; none if there is nobody. */
    public Set<CardId> ofPatient(String id) {
        return resources
                .find(PATIENT, id)
                .<Set<CardId>>map(patient -> of(patient.card()))
                .orElse(Set.of());
    }

    /** The Patient of a card who says most surely who that is: with a number, else the first one. */
    public Optional<Resource> patient(CardId card) {
        return resources.ofCard(card, PATIENT).stream()
                .min(Comparator.comparing((Resource patient) ->
                                patient.search().of("identifier").isEmpty())
                        .thenComparing(Resource::version));
    }

    /** The other cards to which Patients of this one link. */
    private Set<CardId> named(CardId card) {
        return resources.ofCard(card, PATIENT).stream()
                .flatMap(patient -> patient.search().of("link").stream())
                .map(FhirReference::of)
                .filter(reference -> reference.isLocal() && FhirReference.isSameEverywhere(reference.id()))
                .filter(reference -> reference.type().map(PATIENT::equals).orElse(true))
                .map(reference -> resources.find(PATIENT, reference.id()))
                .flatMap(Optional::stream)
                .map(Resource::card)
                .filter(other -> !other.equals(card))
                .collect(Collectors.toSet());
    }
}
