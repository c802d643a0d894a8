package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.person.SubjectPatientFinder;
import health.countersign.rules.resource.SameEntryDetector;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.StoredResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the stored resource that matches a Bundle entry, if an older release stored that resource. It compares content,
 * because a lookup by id is not possible. The current release derives ids from the resource's source URL or UUID. Older
 * releases used a random id, or the id from the imported file with a twelve-digit suffix if necessary.
 */
final class LegacyEntryMatcher {
    private final Map<JsonNode, List<StoredResource>> byContent = new HashMap<>();
    private final Map<String, List<Candidate>> byIdentifier = new HashMap<>();
    private final Map<String, Candidate> byId = new HashMap<>();

    private record Candidate(StoredResource resource, JsonNode tree) {}

    LegacyEntryMatcher(ResourceRepository resources, CardId card, String type) {
        for (StoredResource stored : resources.ofCard(card, type)) {
            JsonNode tree = resources.tree(stored);
            Candidate named = new Candidate(stored, tree);
            byId.put(stored.id(), named);
            byContent
                    .computeIfAbsent(ServerAssignedFieldRemover.withoutReferences(tree), key -> new ArrayList<>())
                    .add(stored);
            identifiers(tree)
                    .forEach(identifier -> byIdentifier
                            .computeIfAbsent(identifier, key -> new ArrayList<>())
                            .add(named));
        }
    }

    private static Stream<String> identifiers(JsonNode entry) {
        return SubjectPatientFinder.identifiers(entry.path("identifier"))
                .filter(identifier -> !identifier.startsWith("|"));
    }

    /**
     * Returns the stored resources that could be earlier versions of a Bundle entry. A resource qualifies if it has
     * equal content, the same identifier and code, or the same id and date.
     */
    Stream<StoredResource> candidates(SourceResourceIdentity source, JsonNode entry) {
        Stream<StoredResource> same =
                byContent.getOrDefault(ServerAssignedFieldRemover.withoutReferences(entry), List.of()).stream();
        Stream<StoredResource> numbered = identifiers(entry)
                .flatMap(identifier -> byIdentifier.getOrDefault(identifier, List.of()).stream())
                .filter(stored -> SameEntryDetector.sameCode(entry, stored.tree()))
                .map(Candidate::resource);
        Stream<StoredResource> named = Stream.ofNullable(byId.get(source.sent()))
                .filter(stored -> SameEntryDetector.isCertainMatch(entry, stored.tree()))
                .map(Candidate::resource);
        return Stream.of(same, numbered, named)
                .flatMap(found -> found)
                .filter(stored -> source.mayBeLegacyId(stored.id()));
    }
}
