package health.countersign.member.submit;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Splits a medical change whose entries have different labels into an atomic group with one change for each level. */
public final class ConfidentialitySplitter {

    private ConfidentialitySplitter() {}

    /**
     * Returns the changes in the order in which they must be signed. Only the most restricted change gets the sender's
     * reason and facts, because these can name the restricted fact.
     */
    public static List<Submission> split(Submission change) {
        NavigableMap<Confidentiality, List<Content.Entry>> levels = new TreeMap<>();
        for (int index = 0; index < change.entries().size(); index++) {
            Confidentiality level =
                    SecurityLabels.of(change.resources().get(index)).orElse(Confidentiality.NORMAL);
            levels.computeIfAbsent(level, key -> new ArrayList<>())
                    .add(change.entries().get(index));
        }
        if (levels.size() <= 1) {
            return List.of(change);
        }
        List<Submission> remaining = new ArrayList<>();
        levels.descendingMap().values().forEach(entries -> remaining.add(part(change, entries, remaining.isEmpty())));
        List<Submission> ordered = new ArrayList<>();
        while (!remaining.isEmpty()) {
            int next = IntStream.range(0, remaining.size())
                    .filter(index -> !refersToAnother(remaining, index))
                    .findFirst()
                    .orElse(0);
            ordered.add(remaining.remove(next));
        }
        return List.copyOf(ordered);
    }

    private static Submission part(Submission change, List<Content.Entry> entries, boolean isMostRestricted) {
        Set<String> otherEntries = new HashSet<>(change.names());
        entries.forEach(entry -> otherEntries.remove(entry.name()));
        Map<String, Optional<ChangeId>> bases = new HashMap<>(change.bases());
        bases.keySet().removeAll(otherEntries);
        if (!isMostRestricted) {
            bases.keySet().retainAll(change.names());
        }
        return new Submission(
                change.card(),
                change.opens(),
                change.section(),
                isMostRestricted ? change.reason() : "",
                entries,
                entries.stream().map(Content.Entry::resource).toList(),
                isMostRestricted ? change.facts() : Set.of(),
                change.care(),
                bases,
                change.requires(),
                change.deadline(),
                change.handover());
    }

    private static boolean refersToAnother(List<Submission> parts, int index) {
        Set<String> otherIds = IntStream.range(0, parts.size())
                .filter(other -> other != index)
                .mapToObj(parts::get)
                .flatMap(other -> other.entries().stream())
                .map(Content.Entry::id)
                .collect(Collectors.toSet());
        return parts.get(index).resources().stream()
                .flatMap(FoundReference::in)
                .map(FoundReference::reference)
                .anyMatch(reference -> reference.isLocal() && otherIds.contains(reference.id()));
    }
}
