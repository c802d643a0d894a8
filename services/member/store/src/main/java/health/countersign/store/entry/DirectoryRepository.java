package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.Identifier;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.HomeAddressDetector;
import health.countersign.rules.resource.ProviderIdentityComparator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queries the committed entries of the members' provider directories. */
public record DirectoryRepository(ResourceRepository resources) {
    private static final String FIRST_CARD = CardId.DIRECTORY_PREFIX + "0000-0000-0000-000000000000";
    private static final String LAST_CARD = CardId.DIRECTORY_PREFIX + "ffff-ffff-ffff-ffffffffffff";
    private static final int GLOBAL_ID_LENGTH = 32;
    private static final Pattern GLOBAL_REFERENCE = Pattern.compile("\"([A-Z][A-Za-z]{1,63})\\\\?/([0-9a-f]{32})[\"/]");

    /** Returns the directories that have been created. */
    public List<CardId> cards() {
        return resources
                .session()
                .list(
                        "SELECT card FROM cards WHERE card BETWEEN ? AND ?",
                        row -> new CardId(row.getString(1)),
                        FIRST_CARD,
                        LAST_CARD)
                .stream()
                .filter(CardId::isDirectory)
                .toList();
    }

    /** Returns the entries of all directories that have the identifier, except homes, in the order of their ids. */
    public List<CurrentResourceVersion> withIdentifier(String type, Identifier identifier) {
        return resources
                .session()
                .list(
                        ResourceRepository.BY_KEY + " AND r.card BETWEEN ? AND ? ORDER BY r.id",
                        CurrentResourceVersion.rows(resources.session()),
                        GlobalIndexKeyBuilder.ofIdentifier(type, identifier.system(), identifier.value()),
                        FIRST_CARD,
                        LAST_CARD)
                .stream()
                .filter(entry -> entry.isInDirectory() && !isHome(entry))
                .toList();
    }

    /** Returns whether a resource is a person's home that an earlier release has put in a directory. */
    public boolean isHome(CurrentResourceVersion resource) {
        return resource.isInDirectory()
                && resource.type().equals("Location")
                && HomeAddressDetector.isHome(
                        FhirIdAndSearchIndex.read(resources.content(resource).body()));
    }

    /** Finds an entry that describes the same provider as the given resource, in the accepted directories. */
    public Optional<CurrentResourceVersion> findSame(JsonNode resource, Predicate<CardId> directories) {
        String type = resource.path("resourceType").asText();
        return ProviderIdentityComparator.identifiers(resource).stream()
                .flatMap(identifier -> withIdentifier(type, identifier).stream())
                .filter(entry -> directories.test(entry.card()))
                .filter(entry -> ProviderIdentityComparator.isSame(resource, resources.tree(entry)))
                .findFirst();
    }

    /**
     * Returns the directory entries to which some resources refer, directly or through other directory entries.
     *
     * @param references the resources' {@linkplain #providerReferences references}
     * @param readable tests whether the caller may read an entry; the references of other entries are not followed
     */
    public List<CurrentResourceVersion> resolve(
            Collection<FhirReference> references, Predicate<CurrentResourceVersion> readable) {
        Deque<CurrentResourceVersion> pending = references.stream()
                .flatMap(reference -> findGlobal(reference).stream())
                .collect(Collectors.toCollection(ArrayDeque::new));
        Set<CurrentResourceVersion> found = new LinkedHashSet<>();
        while (!pending.isEmpty()) {
            CurrentResourceVersion entry = pending.remove();
            if (entry.isInDirectory() && readable.test(entry) && found.add(entry)) {
                FoundReference.in(resources.tree(entry))
                        .map(FoundReference::reference)
                        .filter(FhirReference::isLocal)
                        .forEach(reference -> resources
                                .onCard(entry.card(), reference.type(), reference.id())
                                .or(() -> findGlobal(reference))
                                .ifPresent(pending::add));
            }
        }
        return List.copyOf(found);
    }

    /**
     * Returns the references in a signed resource that can point to a directory entry. The resource is scanned and not
     * parsed, because a card is large.
     */
    public static Stream<FhirReference> providerReferences(Bytes body) {
        String json = new String(body.array(), StandardCharsets.ISO_8859_1);
        if (!mayHaveGlobalId(json)) {
            return Stream.empty();
        }
        return GLOBAL_REFERENCE
                .matcher(json)
                .results()
                .filter(match -> DirectoryContentPolicy.allowsType(match.group(1)))
                .map(match -> FhirReference.of(match.group(1) + "/" + match.group(2)));
    }

    /** Looks only at the slashes, which is several times quicker than trying the pattern at each character. */
    private static boolean mayHaveGlobalId(String json) {
        for (int slash = json.indexOf('/'); slash >= 0; slash = json.indexOf('/', slash + 1)) {
            int end = slash + 1;
            while (end < json.length() && HexFormat.isHexDigit(json.charAt(end))) {
                end++;
            }
            if (end - slash - 1 == GLOBAL_ID_LENGTH) {
                return true;
            }
        }
        return false;
    }

    private Optional<CurrentResourceVersion> findGlobal(FhirReference reference) {
        return reference
                .type()
                .filter(type -> reference.mayReferToAnotherCard() && DirectoryContentPolicy.allowsType(type))
                .flatMap(type -> resources.find(type, reference.id()));
    }
}
