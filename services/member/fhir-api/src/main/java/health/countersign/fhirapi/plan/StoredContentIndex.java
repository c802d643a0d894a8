package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Participant;
import health.countersign.fhir.search.CardIndexKeyBuilder;
import health.countersign.fhir.search.IndexedSearchValues;
import health.countersign.fhir.search.SearchParamType;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhirapi.response.ReferencedResourceLookup;
import health.countersign.member.merge.ServerAssignedFieldRemover;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceKeyLookup;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the resources that this organization wrote to one card by their content. It keeps and parses only the
 * resources whose indexed codes and dates match those of a received resource.
 */
final class StoredContentIndex {
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final ResourceRepository resources;
    private final Participant self;
    private final CardId card;
    private final List<JsonNode> received;
    private final ReferencedResourceLookup links;
    private final Map<String, Map<List<String>, List<CurrentResourceVersion>>> unparsed = new HashMap<>();
    private final Map<Fingerprint, Deque<CurrentResourceVersion>> parsed = new HashMap<>();

    /**
     * The content of a resource apart from ids.
     *
     * @param targets the target of each reference, by JSON pointer
     */
    private record Fingerprint(JsonNode content, Map<String, String> targets) {}

    /** @param received all resources that may be passed to {@link #take} */
    StoredContentIndex(ResourceRepository resources, Participant self, CardId card, List<JsonNode> received) {
        this.received = received;
        this.resources = resources;
        this.self = self;
        this.card = card;
        this.links = new ReferencedResourceLookup(resources, card);
    }

    /**
     * Returns the newest stored resource that equals a received one apart from ids, and removes it from this index.
     *
     * @param targets maps a reference to its {@link #targetKey}, if the target is in the Bundle
     * @param isAvailable tests whether no other entry of the Bundle corresponds to a stored resource
     */
    Optional<CurrentResourceVersion> take(
            JsonNode sent, Function<String, Optional<String>> targets, Predicate<CurrentResourceVersion> isAvailable) {
        String type = sent.path("resourceType").asText();
        Map<List<String>, List<CurrentResourceVersion>> ofType = unparsed.computeIfAbsent(type, this::findSimilar);
        List<CurrentResourceVersion> similar =
                ofType.isEmpty() ? null : ofType.replace(codesAndDates(type, IndexedSearchValues.of(sent)), List.of());
        if (similar == null) {
            return Optional.empty();
        }
        similar.stream().filter(isAvailable).forEach(this::parse);
        return Optional.ofNullable(parsed.get(
                        fingerprint(sent, text -> targets.apply(text).orElseGet(() -> storedTarget(text)))))
                .map(Deque::pollLast);
    }

    /** Returns a string that is equal for all references to one entry. All Patients of the card are one person. */
    String targetKey(CardId targetCard, String type, String id) {
        return targetCard.equals(card) && type.equals("Patient") ? type : targetCard + " " + type + "/" + id;
    }

    /** Returns the last version that this organization wrote, which is unaffected by other members' corrections. */
    Optional<JsonNode> ownVersion(CurrentResourceVersion stored) {
        return resources.versions(stored).stream()
                .filter(version -> version.writtenBy().equals(self))
                .findFirst()
                .map(version -> FhirJsonCodec.read(version.body()));
    }

    /** Returns the stored resources that have the codes and dates of a received one, oldest first. */
    private Map<List<String>, List<CurrentResourceVersion>> findSimilar(String type) {
        Map<List<String>, List<CurrentResourceVersion>> similar = new HashMap<>();
        if (resources.count(card, type) == 0) {
            return similar;
        }
        List<IndexedSearchValues> values = received.stream()
                .filter(sent -> sent.path("resourceType").asText().equals(type))
                .map(IndexedSearchValues::of)
                .toList();
        Set<List<String>> wanted =
                values.stream().map(each -> codesAndDates(type, each)).collect(Collectors.toSet());
        findByDates(type, values).forEachOrdered(stored -> {
            List<String> key = codesAndDates(type, stored.search());
            if (wanted.contains(key)) {
                similar.computeIfAbsent(key, first -> new ArrayList<>()).add(stored);
            }
        });
        return similar;
    }

    /** Uses the index of dates if it can, so that each Bundle of a long record does not read the whole record. */
    private Stream<CurrentResourceVersion> findByDates(String type, List<IndexedSearchValues> values) {
        List<String> keys = values.stream()
                .flatMap(each -> CardIndexKeyBuilder.dateKey(card.value(), type, each).stream())
                .toList();
        if (keys.size() < values.size() || !resources.hasKeys(card, type)) {
            return new CardResourceStreams(resources.session()).ofType(card, type);
        }
        return new ResourceKeyLookup(resources.session())
                .onCard(card, Set.copyOf(keys)).values().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .sorted(Comparator.comparing(CurrentResourceVersion::version));
    }

    private void parse(CurrentResourceVersion stored) {
        ownVersion(stored)
                .ifPresent(
                        tree -> parsed.computeIfAbsent(fingerprint(tree, this::storedTarget), key -> new ArrayDeque<>())
                                .add(stored));
    }

    private String storedTarget(String reference) {
        return links.find(reference)
                .map(target -> targetKey(target.card(), target.type(), target.id()))
                .orElse(reference);
    }

    /** Omits {@code meta}, so that a resource that was restricted here does not come back without its label. */
    private static Fingerprint fingerprint(JsonNode resource, UnaryOperator<String> targetKey) {
        ObjectNode content = (ObjectNode) ServerAssignedFieldRemover.withoutReferences(resource);
        content.remove("meta");
        for (JsonNode narrative : content.findParents("div")) {
            ((ObjectNode) narrative)
                    .put("div", UUID.matcher(narrative.path("div").asText()).replaceAll(""));
        }
        return new Fingerprint(
                content,
                FoundReference.in(resource)
                        .collect(Collectors.toMap(
                                FoundReference::pointer,
                                found -> targetKey.apply(resource.at(found.pointer())
                                        .path("reference")
                                        .asText()))));
    }

    private static List<String> codesAndDates(String type, IndexedSearchValues values) {
        return SearchParameterRegistry.r4().of(type).values().stream()
                .filter(parameter -> parameter.kind() == SearchParamType.DATE
                        || parameter.name().equals("code"))
                .flatMap(parameter -> values.of(parameter.name()).stream())
                .toList();
    }
}
