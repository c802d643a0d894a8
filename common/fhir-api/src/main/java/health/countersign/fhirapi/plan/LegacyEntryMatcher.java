package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.person.SubjectCardFinder;
import health.countersign.rules.resource.ResourceIdCollisionDetector;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Matches Bundle entries to resources that an older Countersign release stored. The match is based on content, because
 * such resources cannot be looked up by id.
 *
 * <p>The current release derives a resource's id from its source URL or UUID. Older releases did not: they either chose
 * a random id, or kept the id from the imported file and added a twelve-digit suffix where needed.
 */
final class LegacyEntryMatcher {
    private final Map<JsonNode, List<CurrentResourceVersion>> byContent = new HashMap<>();
    private final Map<String, List<Candidate>> byIdentifier = new HashMap<>();
    private final Map<String, Candidate> byId = new HashMap<>();

    private record Candidate(CurrentResourceVersion resource, JsonNode tree) {}

    LegacyEntryMatcher(ResourceRepository resources, CardId card, String type) {
        for (CurrentResourceVersion stored : resources.ofCard(card, type)) {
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
        return SubjectCardFinder.identifiers(entry.path("identifier"))
                .filter(identifier -> !identifier.startsWith("|"));
    }

    /**
     * Returns the stored resources that could be earlier versions of a Bundle entry. A stored resource qualifies if it
     * and the entry have one of the following:
     *
     * <ul>
     *   <li>the same content
     *   <li>a common identifier and the same code
     *   <li>the same id and the same date
     * </ul>
     */
    Stream<CurrentResourceVersion> candidates(SourceResourceIdentity source, JsonNode entry) {
        if (byId.isEmpty()) {
            return Stream.empty();
        }
        Stream<CurrentResourceVersion> same =
                byContent.getOrDefault(ServerAssignedFieldRemover.withoutReferences(entry), List.of()).stream();
        Stream<CurrentResourceVersion> numbered = identifiers(entry)
                .flatMap(identifier -> byIdentifier.getOrDefault(identifier, List.of()).stream())
                .filter(stored -> ResourceIdCollisionDetector.sameCode(entry, stored.tree()))
                .map(Candidate::resource);
        Stream<CurrentResourceVersion> named = Stream.ofNullable(byId.get(source.sent()))
                .filter(stored -> ResourceIdCollisionDetector.isCertainMatch(entry, stored.tree()))
                .map(Candidate::resource);
        return Stream.of(same, numbered, named)
                .flatMap(found -> found)
                .filter(stored -> source.mayBeLegacyId(stored.id()));
    }
}
