package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.HomeAddressDetector;
import health.countersign.rules.resource.ProviderIdentityComparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the entries of a Bundle that belong in this organization's provider directory. */
final class DirectoryEntrySelector {
    private final BundleRequest bundle;
    private final Optional<CardId> directory;
    private final boolean standalone;

    /** @param directory this organization's directory; empty if it cannot write one */
    DirectoryEntrySelector(BundleRequest bundle, Optional<CardId> directory) {
        this.bundle = bundle;
        this.directory = directory;
        this.standalone = bundle.writesOnlyDirectoryTypes();
    }

    Optional<CardId> directory() {
        return directory;
    }

    /** Returns whether the Bundle's providers are sent without any patient data. */
    boolean isStandalone() {
        return standalone;
    }

    /** Returns whether an entry qualifies for the directory, without regard to the targets of its references. */
    boolean isCandidate(Entry entry) {
        return directory.isPresent()
                && bundle.sender().card().isEmpty()
                && DirectoryContentPolicy.allowsType(entry.type())
                && entry.resource()
                        .flatMap(FhirJsonCodec::tryRead)
                        .filter(resource ->
                                DirectoryContentPolicy.allows(resource) && !HomeAddressDetector.isHome(resource))
                        .filter(resource -> standalone || mayLeavePatientBundle(entry.type(), resource))
                        .isPresent();
    }

    /** A drug or a home address says something about the patient. A token that is limited writes only the card. */
    private boolean mayLeavePatientBundle(String type, JsonNode resource) {
        return !type.equals(DirectoryContentPolicy.MEDICATION)
                && !ProviderIdentityComparator.identifiers(resource).isEmpty()
                && !HomeAddressDetector.hasHomeAddress(resource)
                && !HomeAddressDetector.hasHomeType(resource)
                && Stream.of(SmartScopeOperation.CREATE, SmartScopeOperation.UPDATE)
                        .allMatch(permission ->
                                bundle.sender().caller().access(permission, type) == FhirPermissionExtent.ALL);
    }

    /**
     * Returns the indexes of the entries for the directory. An entry that refers to a patient's card is left out,
     * because other members and patients could not follow that reference.
     *
     * @param staysOnCards tests whether an entry must stay on the cards that need it
     */
    Set<Integer> select(BundlePlanningWorkspace plans, Predicate<EntryPlanState> staysOnCards) {
        Map<Integer, BundleCardResolver.Item> items = plans.itemsOutsideDirectories();
        Map<String, Integer> indexes = new HashMap<>();
        items.forEach((index, item) -> indexes.put(item.path(), index));
        Set<Integer> selected = items.keySet().stream()
                .map(plans::get)
                .filter(plan ->
                        plan.known.isEmpty() && isCandidate(plan.entry) && DirectoryContentPolicy.allows(plan.tree()))
                .filter(plan -> FoundReference.in(plan.tree())
                        .map(FoundReference::reference)
                        .filter(reference -> !indexes.containsKey(reference.text()))
                        .flatMap(reference -> plans.findStored(reference).stream())
                        .allMatch(plans::isListed))
                .filter(staysOnCards.negate())
                .map(plan -> plan.index)
                .collect(Collectors.toCollection(HashSet::new));
        if (!selected.isEmpty()) {
            List<Integer> others = items.keySet().stream()
                    .filter(index -> !selected.contains(index))
                    .toList();
            new BundleReferenceGraph(items, indexes)
                    .walkToAllSources(others, (target, source) -> selected.remove(source));
        }
        return selected;
    }
}
