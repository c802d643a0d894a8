package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A condition that a resource must satisfy to match a search.
 *
 * @param cards the only cards that can have matching resources; empty if any card can
 * @param matchesAll whether every resource on these cards matches
 */
record SearchPredicate(Predicate<CurrentResourceVersion> predicate, Optional<Set<CardId>> cards, boolean matchesAll) {
    /** Returns a predicate that matches every resource on the given cards. */
    static SearchPredicate on(Set<CardId> cards) {
        return new SearchPredicate(resource -> cards.contains(resource.card()), Optional.of(cards), true);
    }
}
