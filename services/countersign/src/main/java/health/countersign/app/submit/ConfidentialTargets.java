package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.HomeAddressDetector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps a resource in one Bundle with the entries that use it, if it is a home or if only labeled entries use it. In a
 * Bundle of its own, the server would take it for ordinary data and share it.
 */
final class ConfidentialTargets {

    private final Map<SourceResourceHistory, ResourceWithAuthor> targets = new LinkedHashMap<>();

    /** Finds these resources among the entries of an import. */
    ConfidentialTargets(Collection<ResourceWithAuthor> entries) {
        Map<SourceResourceHistory, List<ResourceWithAuthor>> users = new HashMap<>();
        entries.forEach(user -> user.item().targets.values().stream()
                .filter(ConfidentialTargets::hasNoPatient)
                .forEach(target ->
                        users.computeIfAbsent(target, key -> new ArrayList<>()).add(user)));
        // A resource precedes its users, so the reverse order finds the Substance of a confidential Medication too.
        List<ResourceWithAuthor> usersFirst = new ArrayList<>(entries);
        Collections.reverse(usersFirst);
        for (ResourceWithAuthor each : usersFirst) {
            List<ResourceWithAuthor> own = users.getOrDefault(each.item(), List.of());
            if (!own.isEmpty()
                    && (isHome(each.entry()) || own.stream().allMatch(this::isConfidential))
                    && own.stream().allMatch(user -> fitInOneBundle(each, user))) {
                targets.put(each.item(), each);
            }
        }
    }

    /** Returns the resources that wait for their users. */
    List<ResourceWithAuthor> all() {
        return List.copyOf(targets.values());
    }

    /** Adds a resource that the server has copied into restricted entries, so that later entries cannot refer to it. */
    void addContained(ResourceWithAuthor resource) {
        targets.put(resource.item(), resource);
    }

    /** Removes a resource to which later entries can refer, or which the server has refused. */
    void remove(ResourceWithAuthor resource) {
        targets.remove(resource.item());
    }

    /** Returns the resources that a Bundle needs before it can take an entry. A resource precedes its users. */
    List<ResourceWithAuthor> missing(ResourceWithAuthor entry, BatchBundle bundle) {
        if (targets.isEmpty()) {
            return List.of();
        }
        List<ResourceWithAuthor> found = new ArrayList<>(List.of(entry));
        Set<SourceResourceHistory> seen = new HashSet<>(Set.of(entry.item()));
        for (int next = 0; next < found.size(); next++) {
            found.get(next).item().targets.values().stream()
                    .filter(target -> targets.containsKey(target) && !bundle.has(target) && seen.add(target))
                    .map(targets::get)
                    .filter(target -> fitInOneBundle(target, entry))
                    .forEach(found::add);
        }
        Collections.reverse(found);
        return found.subList(0, found.size() - 1);
    }

    private static boolean hasNoPatient(SourceResourceHistory item) {
        return item.versionsToSend().size() == 1
                && item.latest().subjects().isEmpty()
                && !item.latest().isPatient();
    }

    private static boolean fitInOneBundle(ResourceWithAuthor target, ResourceWithAuthor user) {
        return target.author().equals(user.author())
                && (target.item().scope.isEmpty()
                        || user.item().scope.isEmpty()
                        || target.item().scope.equals(user.item().scope));
    }

    private boolean isConfidential(ResourceWithAuthor user) {
        return targets.containsKey(user.item())
                || FhirJsonCodec.tryRead(user.entry().body().array())
                        .flatMap(ConfidentialityCodes::ofResource)
                        .isPresent();
    }

    private static boolean isHome(SourceEntry entry) {
        return entry.type().equals("Location")
                && FhirJsonCodec.tryRead(entry.body().array())
                        .filter(HomeAddressDetector::isHome)
                        .isPresent();
    }
}
