package health.countersign.fhirapi.plan;

import health.countersign.domain.CardId;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.StoredResourceMatcher.EntryLocation;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns each Bundle entry to a card, and finds the entry's earlier version on that card. This is the second phase of
 * planning a Bundle's writes.
 */
final class EntryCardAssigner {
    private final BundlePlanningWorkspace plans;
    private final StoredResourceMatcher matcher;
    private final BundleCardResolver cards;
    private final SqlSession session;
    private final Set<Integer> forDirectory;
    private final Map<CardId, DirectoryEntryMatcher> directories = new HashMap<>();

    /**
     * Creates an assigner that chooses the card for each entry of a Bundle.
     *
     * @param plans the entries, which the first planning phase has already matched to stored resources
     */
    EntryCardAssigner(
            ResourceRepository resources, Sender sender, BundlePlanningWorkspace plans, StoredResourceMatcher matcher) {
        this.plans = plans;
        this.matcher = matcher;
        this.cards = BundleCardResolver.of(
                resources,
                sender.caller().organization(),
                plans.itemsOutsideDirectories(),
                reference -> plans.findStored(reference).filter(stored -> !stored.isInDirectory()),
                sender.card());
        this.session = resources.session();
        PatientHomeFinder homes =
                new PatientHomeFinder(resources, plans.itemsOutsideDirectories().values());
        this.forDirectory = plans.selector()
                .select(
                        plans,
                        entry -> isStoredOnAllItsCards(entry)
                                || homes.isHome(
                                        entry.item, cards.isAssigned(entry.index) ? cards.all(entry.index) : Set.of()));
    }

    void assignAll() {
        plans.forEachUndecided(plans.latestFirst(), this::locate);
        plans.forEachUndecided(this::copyToOtherCards);
    }

    /** Returns the Patient entry that creates the given entry's card, or empty if that card already exists. */
    Optional<EntryPlanState> opening(EntryPlanState entryPlan) {
        return cards.opening(entryPlan.card)
                .map(plans::get)
                .map(first -> Optional.ofNullable(first.entryLocation)
                        .flatMap(EntryLocation::twin)
                        .map(plans::get)
                        .orElse(first));
    }

    /** A provider that was imported before directories existed stays in place, so a repeated import changes nothing. */
    private boolean isStoredOnAllItsCards(EntryPlanState entryPlan) {
        return !plans.selector().isStandalone()
                && cards.isAssigned(entryPlan.index)
                && cards.all(entryPlan.index).stream().allMatch(card -> matcher.hasCopy(card, entryPlan));
    }

    private void locate(EntryPlanState entryPlan) {
        if (entryPlan.isStoredInDirectory() || forDirectory.contains(entryPlan.index)) {
            entryPlan.card = entryPlan
                    .known
                    .map(CurrentResourceVersion::card)
                    .or(plans.selector()::directory)
                    .orElseThrow();
            entryPlan.entryLocation = directories
                    .computeIfAbsent(entryPlan.card, card -> new DirectoryEntryMatcher(session, card, List.of()))
                    .locate(entryPlan, plans.selector().isStandalone());
            return;
        }
        entryPlan.card = cards.of(entryPlan.index);
        entryPlan.entryLocation = matcher.locate(entryPlan.card, entryPlan);
    }

    /**
     * Copies a shared Bundle entry to every card that needs it. A shared entry has no subject, such as a Practitioner.
     * A card needs it if another entry that is written to that card references it. An entry that goes to the directory
     * only updates the copies that already exist.
     */
    private void copyToOtherCards(EntryPlanState entryPlan) {
        if (entryPlan.entryLocation.twin().isEmpty() && cards.isAssigned(entryPlan.index)) {
            cards.all(entryPlan.index).stream()
                    .filter(card -> !card.equals(entryPlan.card))
                    .filter(card -> !entryPlan.card.isDirectory() || matcher.hasCopy(card, entryPlan))
                    .forEach(card -> {
                        EntryPlanState copy = plans.addCopy(entryPlan);
                        copy.card = card;
                        copy.entryLocation = matcher.locate(card, copy);
                    });
        }
    }
}
