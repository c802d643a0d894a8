package health.countersign.fhirapi.plan;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import health.countersign.fhir.value.LogicalReference;
import health.countersign.fhirapi.person.CardRelativeReferenceRewriter.Target;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.ProviderIdentityComparator;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.DirectoryRepository;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Redirects two kinds of reference to this organization's provider directory: a search by identifier, and a reference
 * to a provider's copy on another patient's card.
 */
final class DirectoryReferenceResolver {
    private final ResourceRepository resources;
    private final BundlePlanningWorkspace plans;
    private final Map<CardId, Map<String, Optional<Target>>> cache = new HashMap<>();
    private final Map<Identifier, List<Target>> planned = new HashMap<>();
    private final Map<String, Target> conditionalMatches = new HashMap<>();

    DirectoryReferenceResolver(ResourceRepository resources, BundlePlanningWorkspace plans) {
        this.resources = resources;
        this.plans = plans;
    }

    /**
     * Returns whether the references of a resource type are redirected. Those of claims and responses are not: review
     * rules compare them with earlier ones, and would miss a duplicate whose provider has since been listed.
     */
    static boolean appliesTo(String type) {
        Section section = ResourceSectionTable.r4().sectionOf(type);
        return section != Section.BILLING && section != Section.INSURANCE;
    }

    /** Registers the directory entry that a conditional create of the same Bundle has found. */
    void addConditionalMatch(CurrentResourceVersion entry) {
        conditionalMatches.put(entry.globalReference(), toTarget(entry));
    }

    /** Registers a directory entry of the same Bundle. */
    void add(Target entry) {
        Identifier.at(entry.resource(), "identifier")
                .forEach(identifier -> planned.computeIfAbsent(identifier, key -> new ArrayList<>())
                        .add(entry));
    }

    /** Returns the directory entry for a reference in an entry of the given card, if there is exactly one. */
    Optional<Target> resolve(String text, CardId card) {
        return plans.selector()
                .directory()
                .flatMap(directory -> cache.computeIfAbsent(card, key -> new HashMap<>())
                        .computeIfAbsent(text, key -> find(text, card, directory)));
    }

    /**
     * Returns the card's own copy of a provider that a conditional create has found in the directory. The same Bundle
     * found that copy before the provider was listed, and its other entries must not change because of the listing.
     */
    Optional<Target> findEarlierCopy(String text, CardId card) {
        return Optional.ofNullable(conditionalMatches.get(text))
                .filter(listed -> !card.isDirectory())
                .flatMap(listed -> resources.ofCard(card, listed.type()).stream()
                        .map(this::toTarget)
                        .filter(copy -> ProviderIdentityComparator.isSame(listed.resource(), copy.resource()))
                        .findFirst());
    }

    private Optional<Target> find(String text, CardId card, CardId directory) {
        FhirReference reference = FhirReference.of(text);
        if (reference.type().filter(DirectoryContentPolicy::allowsType).isEmpty()) {
            return Optional.empty();
        }
        if (reference.isLocal()) {
            return plans.findStored(reference)
                    .filter(copy -> !copy.card().equals(card))
                    .flatMap(plans::findListing)
                    .map(this::toTarget);
        }
        return LogicalReference.searchedToken(text)
                .map(Identifier::ofSearch)
                .flatMap(
                        identifier -> withIdentifier(directory, reference.type().orElseThrow(), identifier));
    }

    private Optional<Target> withIdentifier(CardId directory, String type, Identifier identifier) {
        Map<String, Target> byId = new HashMap<>();
        new DirectoryRepository(resources)
                .withIdentifier(type, identifier).stream()
                        .filter(entry -> entry.card().equals(directory))
                        .forEach(entry -> byId.put(entry.id(), toTarget(entry)));
        planned.getOrDefault(identifier, List.of()).stream()
                .filter(target -> target.type().equals(type) && target.card().equals(directory))
                .forEach(target -> byId.put(target.id(), target));
        return byId.size() == 1 ? byId.values().stream().findFirst() : Optional.empty();
    }

    private Target toTarget(CurrentResourceVersion entry) {
        return new Target(entry.card(), entry.type(), entry.id(), resources.tree(entry));
    }
}
