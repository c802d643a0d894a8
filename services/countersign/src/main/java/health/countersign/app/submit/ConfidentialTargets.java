package health.countersign.app.submit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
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
import java.util.stream.Collectors;

/**
 * Keeps a resource in one Bundle with the entries that use it, if it is a home or if only labeled entries use it. In a
 * Bundle of its own, the server would take it for ordinary data and share it.
 */
final class ConfidentialTargets {

    private static final Set<String> PERSON_TYPES = Set.of("Patient", "RelatedPerson");

    private final Map<SourceResourceHistory, ResourceWithAuthor> targets = new LinkedHashMap<>();

    /** Finds these resources among the entries of an import. */
    ConfidentialTargets(Collection<ResourceWithAuthor> entries) {
        Map<SourceResourceHistory, List<ResourceWithAuthor>> users = new HashMap<>();
        entries.forEach(user -> user.item().targets.values().stream()
                .filter(ConfidentialTargets::hasNoPatient)
                .forEach(target ->
                        users.computeIfAbsent(target, key -> new ArrayList<>()).add(user)));
        Set<String> addresses = entries.stream()
                .filter(each -> PERSON_TYPES.contains(each.entry().type()))
                .flatMap(person -> HomeAddressDetector.addressKeys(parse(person)))
                .collect(Collectors.toSet());
        // A resource precedes its users, so the reverse order finds the Substance of a confidential Medication too.
        List<ResourceWithAuthor> usersFirst = new ArrayList<>(entries);
        Collections.reverse(usersFirst);
        for (ResourceWithAuthor each : usersFirst) {
            List<ResourceWithAuthor> own = users.getOrDefault(each.item(), List.of());
            if (own.isEmpty()) {
                continue;
            }
            // A home needs only its first user. Later users, such as another organization's claim, refer to the card.
            if ((fitInOneBundle(each, own.get(0)) && mayBeHome(each, own, addresses))
                    || own.stream().allMatch(user -> isConfidential(user) && fitInOneBundle(each, user))) {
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
                || ConfidentialityCodes.ofResource(parse(user)).isPresent();
    }

    /** Returns whether the server may recognize a home, if it gets the resource together with its users. */
    private static boolean mayBeHome(ResourceWithAuthor place, List<ResourceWithAuthor> users, Set<String> addresses) {
        if (!place.entry().type().equals("Location")) {
            return false;
        }
        JsonNode location = parse(place);
        return HomeAddressDetector.isHome(location)
                || HomeAddressDetector.addressKeys(location).anyMatch(addresses::contains)
                || users.stream()
                        .filter(user -> user.entry().type().equals("Encounter"))
                        .flatMap(visit ->
                                HomeAddressDetector.homesVisited(parse(visit)).map(visit.item().targets::get))
                        .anyMatch(place.item()::equals);
    }

    private static JsonNode parse(ResourceWithAuthor resource) {
        return FhirJsonCodec.tryRead(resource.entry().body().array()).orElse(MissingNode.getInstance());
    }
}
