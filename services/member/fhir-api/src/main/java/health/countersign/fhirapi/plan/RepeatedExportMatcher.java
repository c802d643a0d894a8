package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhirapi.plan.StoredResourceMatcher.EntryLocation;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.EntryJoinPolicy;
import health.countersign.rules.resource.ResourceIdCollisionDetector;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Recognizes the entries of an export that its source generated again with new UUIDs. Such an entry is not written if
 * this organization has stored a resource on the card that is identical apart from ids. Each stored resource matches
 * one entry at most, so two identical entries of one export stay two.
 */
final class RepeatedExportMatcher {
    /** Two identical resources of these types can be two real events, and their number matters. */
    private static final Set<String> COUNTED_TYPES = Set.of(
            "MedicationAdministration",
            "MedicationDispense",
            "SupplyDelivery",
            "ChargeItem",
            "Claim",
            "ClaimResponse",
            "ExplanationOfBenefit",
            "Invoice",
            "PaymentNotice",
            "PaymentReconciliation");

    /** For these types, a source's later statement about a fact supersedes its earlier one. */
    private static final Set<String> STATEMENT_TYPES =
            Set.of("AllergyIntolerance", "Condition", "MedicationRequest", "MedicationStatement");

    private final ResourceRepository resources;
    private final Caller caller;
    private final BundlePlanningWorkspace plans;
    private final ExportContext export;
    private final SourceVersionComparator versions;
    private final Map<CardId, StoredContentIndex> indexes = new HashMap<>();
    private final Map<String, List<EntryPlanState>> byPath = new HashMap<>();

    /** The stored resources to which an entry of the Bundle corresponds. */
    private final Set<Version> claimed = new HashSet<>();

    /** The locations that the matched entries would have as new resources. */
    private final Map<EntryPlanState, EntryLocation> unusedLocations = new LinkedHashMap<>();

    RepeatedExportMatcher(
            ResourceRepository resources,
            Caller caller,
            BundlePlanningWorkspace plans,
            ExportContext export,
            SourceVersionComparator versions) {
        this.resources = resources;
        this.caller = caller;
        this.plans = plans;
        this.export = export;
        this.versions = versions;
    }

    /** Matches the entries that have been assigned to a card as new resources. */
    void matchAll(EntryCardAssigner cards) {
        List<EntryPlanState> located = plans.located();
        boolean isRecord = export.isRecord();
        Set<EntryPlanState> candidates = located.stream()
                .filter(each -> each.isNewOnCard() && cards.opening(each).isEmpty() && isCandidate(each, isRecord))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (candidates.isEmpty()) {
            return;
        }
        for (EntryPlanState each : located) {
            byPath.computeIfAbsent(each.item.path(), path -> new ArrayList<>()).add(each);
            each.entryLocation.known().ifPresent(stored -> claimed.add(stored.version()));
        }
        matchTargetsFirst(candidates);
        if (located.stream().noneMatch(this::isStoredDocument)) {
            restoreSupersededStatements();
        }
    }

    /** A document that was imported before says nothing new, even if later documents contradict it. */
    private boolean isStoredDocument(EntryPlanState entryPlan) {
        return entryPlan.entry.type().equals("Composition")
                && entryPlan
                        .entryLocation
                        .known()
                        .filter(stored -> resources
                                .tree(stored)
                                .path("date")
                                .equals(entryPlan.tree().path("date")))
                        .isPresent();
    }

    private boolean isCandidate(EntryPlanState entryPlan, boolean isRecord) {
        String type = entryPlan.entry.type();
        boolean hasNewUuid = SourceResourceIdentity.of(entryPlan.entry).isUuid() && export.hasNewUuids(entryPlan.card);
        return (hasNewUuid || (isRecord && entryPlan.hasPlaceholderUrl()))
                && (!COUNTED_TYPES.contains(type)
                        || entryPlan.tree().has("identifier")
                        || (hasNewUuid && EntryJoinPolicy.hasTimeOfDay(entryPlan.tree())))
                && caller.access(SmartScopeOperation.UPDATE, type) == FhirPermissionExtent.ALL;
    }

    /** An entry is compared after its targets have their final ids. Entries in a reference cycle are never compared. */
    private void matchTargetsFirst(Set<EntryPlanState> candidates) {
        candidates.stream()
                .collect(Collectors.groupingBy(
                        each -> each.card, Collectors.mapping(EntryPlanState::tree, Collectors.toList())))
                .forEach((card, received) ->
                        indexes.put(card, new StoredContentIndex(resources, caller.participant(), card, received)));
        Map<EntryPlanState, Integer> waiting = new HashMap<>();
        Map<EntryPlanState, List<EntryPlanState>> sources = new HashMap<>();
        Deque<EntryPlanState> ready = new ArrayDeque<>();
        for (EntryPlanState each : candidates) {
            List<EntryPlanState> targets = FoundReference.in(each.tree())
                    .flatMap(found -> target(each, found.reference().text()).stream())
                    .filter(target ->
                            candidates.contains(target) && !target.entry.type().equals("Patient"))
                    .toList();
            targets.forEach(target ->
                    sources.computeIfAbsent(target, key -> new ArrayList<>()).add(each));
            waiting.put(each, targets.size());
            if (targets.isEmpty()) {
                ready.add(each);
            }
        }
        while (!ready.isEmpty()) {
            EntryPlanState next = ready.remove();
            match(next);
            sources.getOrDefault(next, List.of()).stream()
                    .filter(source -> waiting.merge(source, -1, Integer::sum) == 0)
                    .forEach(ready::add);
        }
    }

    private Optional<EntryPlanState> target(EntryPlanState from, String reference) {
        List<EntryPlanState> copies = byPath.getOrDefault(reference, List.of());
        return copies.stream()
                .filter(copy -> copy.card.equals(from.card))
                .findFirst()
                .or(() -> copies.stream().findFirst())
                .map(found -> found.entryLocation.twin().map(plans::get).orElse(found));
    }

    private void match(EntryPlanState entryPlan) {
        StoredContentIndex index = indexes.get(entryPlan.card);
        Optional<CurrentResourceVersion> match = index.take(
                entryPlan.tree(),
                reference -> target(entryPlan, reference)
                        .map(target -> index.targetKey(target.card, target.entry.type(), target.entryLocation.id())),
                this::isUnclaimed);
        match.ifPresent(stored -> {
            claimed.add(stored.version());
            unusedLocations.put(entryPlan, entryPlan.entryLocation);
            relocate(entryPlan, new EntryLocation(stored.id(), match, Optional.empty()));
            // A resource with a new confidentiality label becomes a new version of the stored one.
            entryPlan.repeatsStored = ConfidentialityCodes.ofResource(entryPlan.tree()).stream()
                    .allMatch(code -> ConfidentialityCodes.ofResource(resources.tree(stored))
                            .equals(Optional.of(code)));
        });
    }

    private boolean isUnclaimed(CurrentResourceVersion stored) {
        return !claimed.contains(stored.version()) && !export.isInOtherBundle(stored);
    }

    /** Moves an entry, and the entries of the Bundle that duplicate it. */
    private void relocate(EntryPlanState entryPlan, EntryLocation location) {
        entryPlan.entryLocation = location;
        byPath.get(entryPlan.item.path()).stream()
                .filter(other -> other.entryLocation.twin().equals(Optional.of(entryPlan.index)))
                .forEach(twin -> twin.entryLocation =
                        new EntryLocation(location.id(), location.known(), Optional.of(entryPlan.index)));
    }

    /**
     * Writes a statement again if its source has said something else about the fact in between. Otherwise a drug that
     * is listed, stopped and listed again would stay stopped.
     */
    private void restoreSupersededStatements() {
        Map<String, Map<String, Version>> otherStatements = new HashMap<>();
        unusedLocations.forEach((entryPlan, unused) -> {
            CurrentResourceVersion stored = entryPlan.entryLocation.known().orElseThrow();
            if (STATEMENT_TYPES.contains(stored.type())) {
                Version other = otherStatements
                        .computeIfAbsent(stored.card() + stored.type(), key -> unclaimedStatements(stored))
                        .get(fact(stored.card(), resources.tree(stored)));
                if (other != null && other.ord() > stored.version().ord()) {
                    relocate(entryPlan, unused);
                    entryPlan.repeatsStored = false;
                    entryPlan.keptLabel = new VersionPrecondition(resources.versions(stored))
                            .labelToKeep(resources.session(), entryPlan.tree());
                }
            }
        });
    }

    /** Returns our latest statement about each fact, among those of a card and type that the Bundle does not repeat. */
    private Map<String, Version> unclaimedStatements(CurrentResourceVersion sibling) {
        Map<String, Version> latest = new HashMap<>();
        CardId card = sibling.card();
        new CardResourceStreams(resources.session())
                .ofType(card, sibling.type())
                .filter(this::isUnclaimed)
                .forEach(stored -> indexes.get(card)
                        .ownVersion(stored)
                        .ifPresent(tree -> latest.merge(
                                fact(card, tree), stored.version(), BinaryOperator.maxBy(Comparator.naturalOrder()))));
        return latest;
    }

    /**
     * Returns the first code of a statement, or its text. The date is added if the export has further Bundles, because
     * these may repeat the statements of other dates, such as the renewals of a prescription.
     */
    private String fact(CardId card, JsonNode statement) {
        JsonNode resolved = versions.withStoredDrug(card, statement);
        JsonNode concept = resolved.has("code") ? resolved.get("code") : resolved.path("medicationCodeableConcept");
        JsonNode code = concept.at("/coding/0/code");
        return (code.isMissingNode() ? concept.path("text") : code).asText()
                + (export.isPartial() ? " " + ResourceIdCollisionDetector.startText(statement) : "");
    }
}
