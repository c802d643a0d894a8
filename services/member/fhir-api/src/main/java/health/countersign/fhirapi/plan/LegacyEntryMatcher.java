package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.person.SubjectCardFinder;
import health.countersign.rules.resource.ResourceIdCollisionDetector;
import health.countersign.store.entry.CardScanPolicy;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryIdFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches Bundle entries to resources that an older Countersign release stored. The match is based on content, because
 * such resources cannot be looked up by id.
 *
 * <p>The current release derives a resource's id from its source URL or UUID. Older releases did not: they either chose
 * a random id, or kept the id from the imported file and added a twelve-digit suffix where needed.
 */
final class LegacyEntryMatcher {
    private final ResourceRepository resources;
    private final CardId card;
    private final String type;
    private final CardScanPolicy scans;

    /** The ids of the stored resources, each also without a legacy suffix. Loaded only for many lookups. */
    private Set<String> sentIds;

    private Boolean hasRandomIds;

    /** The stored resources by the hash code of their content. Parsed resources would take too much memory. */
    private final Map<Integer, List<CurrentResourceVersion>> byContent = new HashMap<>();

    private final Map<String, List<CurrentResourceVersion>> byIdentifier = new HashMap<>();
    private final Map<String, CurrentResourceVersion> byId = new HashMap<>();

    LegacyEntryMatcher(ResourceRepository resources, CardId card, String type) {
        this.resources = resources;
        this.card = card;
        this.type = type;
        this.scans = new CardScanPolicy(resources.session(), card, type);
    }

    private boolean mayHaveLegacyId(String sent) {
        EntryIdFinder ids = new EntryIdFinder(resources.session(), card, type);
        if (sentIds == null && scans.shouldScan()) {
            sentIds = ids.all().stream()
                    .flatMap(id -> SourceResourceIdentity.legacySentIds(id).stream())
                    .collect(Collectors.toSet());
        }
        return sentIds == null
                ? ids.hasIdOrSuffixedId(sent, SourceResourceIdentity.LEGACY_SUFFIX_LENGTH)
                : sentIds.contains(sent);
    }

    private boolean mayHaveRandomIds() {
        if (hasRandomIds == null) {
            hasRandomIds = new EntryIdFinder(resources.session(), card, type).mayHaveRandomUuid();
        }
        return hasRandomIds;
    }

    /** Reads all stored resources of the type, which most imports never need. */
    private void buildIndexes() {
        for (CurrentResourceVersion resource : resources.ofCard(card, type)) {
            JsonNode tree = resources.tree(resource);
            byId.put(resource.id(), resource);
            byContent
                    .computeIfAbsent(content(tree).hashCode(), key -> new ArrayList<>())
                    .add(resource);
            identifiers(tree)
                    .forEach(identifier -> byIdentifier
                            .computeIfAbsent(identifier, key -> new ArrayList<>())
                            .add(resource));
        }
    }

    private static JsonNode content(JsonNode resource) {
        return ServerAssignedFieldRemover.withoutReferences(resource);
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
        if (!mayHaveLegacyId(source.sent()) && !(source.mayHaveRandomLegacyId() && mayHaveRandomIds())) {
            return Stream.empty();
        }
        if (byId.isEmpty()) {
            buildIndexes();
        }
        JsonNode content = content(entry);
        Stream<CurrentResourceVersion> same = matching(
                source,
                byContent.getOrDefault(content.hashCode(), List.of()).stream(),
                tree -> content(tree).equals(content));
        Stream<CurrentResourceVersion> numbered = matching(
                source,
                identifiers(entry).flatMap(identifier -> byIdentifier.getOrDefault(identifier, List.of()).stream()),
                tree -> ResourceIdCollisionDetector.sameCode(entry, tree));
        Stream<CurrentResourceVersion> named = matching(
                source,
                Stream.ofNullable(byId.get(source.sent())),
                tree -> ResourceIdCollisionDetector.isCertainMatch(entry, tree));
        return Stream.of(same, numbered, named).flatMap(found -> found);
    }

    private Stream<CurrentResourceVersion> matching(
            SourceResourceIdentity source, Stream<CurrentResourceVersion> found, Predicate<JsonNode> matches) {
        return found.filter(resource -> source.mayBeLegacyId(resource.id()) && matches.test(resources.tree(resource)));
    }
}
