package health.countersign.fhirapi.plan;

import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhirapi.plan.BundleCardResolver.Item;
import health.countersign.rules.rule.ReferenceRules;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The graph of references between a Bundle's entries. It is used to find the card of an entry that has no subject. For
 * example, it connects a payment to its claim, and a Practitioner to each Encounter that references it.
 */
final class BundleReferenceGraph {
    private final Map<Integer, Item> items;
    private final Map<Integer, Set<Integer>> targets = new HashMap<>();
    private final Map<Integer, Set<Integer>> sources = new HashMap<>();

    /**
     * Builds the graph from the references in a Bundle's entries.
     *
     * @param indexes the entry indexes, by {@code Type/id}
     */
    BundleReferenceGraph(Map<Integer, Item> items, Map<String, Integer> indexes) {
        this.items = items;
        items.forEach((index, item) -> FoundReference.in(item.sent().tree())
                .map(found -> indexes.get(found.reference().text()))
                .filter(target -> target != null && !target.equals(index))
                .forEach(target -> {
                    targets.computeIfAbsent(index, key -> new LinkedHashSet<>()).add(target);
                    sources.computeIfAbsent(target, key -> new LinkedHashSet<>())
                            .add(index);
                }));
    }

    /**
     * Follows references backward: from the given entries to the entries that reference them, and so on. The walk stops
     * at any entry that is independent of patients, such as a Practitioner.
     */
    void walkToSources(Collection<Integer> from, BiPredicate<Integer, Integer> step) {
        walk(from, sources, (index, source) -> !isInDirectory(index) && step.test(index, source));
    }

    /** Follows references backward, through entries of any type. */
    void walkToAllSources(Collection<Integer> from, BiPredicate<Integer, Integer> step) {
        walk(from, sources, step);
    }

    /** Follows references forward: from the given entries to the entries that they reference, and so on. */
    void walkToTargets(Collection<Integer> from, BiPredicate<Integer, Integer> step) {
        walk(from, targets, step);
    }

    /**
     * Walks the reference graph breadth-first.
     *
     * @param step receives an entry and its neighbor, and returns whether to continue from the neighbor
     */
    private static void walk(
            Collection<Integer> from, Map<Integer, Set<Integer>> links, BiPredicate<Integer, Integer> step) {
        Deque<Integer> next = new ArrayDeque<>(from);
        while (!next.isEmpty()) {
            int index = next.poll();
            links.getOrDefault(index, Set.of()).stream()
                    .filter(neighbor -> step.test(index, neighbor))
                    .forEach(next::add);
        }
    }

    /**
     * Returns whether a Bundle entry is independent of any patient, such as a Practitioner, Organization or Location.
     */
    boolean isInDirectory(int index) {
        return ReferenceRules.isDirectoryData(FhirReference.of(items.get(index).path()));
    }
}
