package health.countersign.member.label;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.label.EntryNode.Link;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A provider or a place in the form of a contained resource (FHIR R4, 2.3.0.2).
 *
 * @param resources the copy, and the contained resources that it refers to, by id
 */
public record ContainedCopy(String id, Map<String, JsonNode> resources) {

    /** The start of the id of every copy. */
    public static final String ID_PREFIX = "restricted-";

    static final String LOCATION = "Location";

    private static final String CONTAINED = "contained";
    private static final String REFERENCE = "reference";
    private static final int HASH_LENGTH = 16;

    /** Copies a provider for an entry of the given card. */
    static ContainedCopy of(EntryGraph graph, EntryNode provider, CardId card) {
        Map<String, JsonNode> resources = new LinkedHashMap<>();
        Deque<EntryNode> pending = new ArrayDeque<>(List.of(provider));
        Set<EntryNode> seen = new HashSet<>(pending);
        while (!pending.isEmpty()) {
            EntryNode next = pending.remove();
            add(graph, next, card, resources);
            next.outgoing.stream()
                    .map(Link::target)
                    .filter(target -> target.isContained && seen.add(target))
                    .forEach(pending::add);
        }
        return new ContainedCopy(idOf(content(graph, provider)), resources);
    }

    /** Returns an id that does not depend on the sender's ids, which can differ in each export. */
    static String idOf(JsonNode provider) {
        ObjectNode identity = provider.deepCopy();
        if (identity.has("identifier")) {
            identity.retain("resourceType", "identifier", "name");
        } else {
            identity.remove(List.of("id", "meta", "text"));
            identity.findParents(REFERENCE).forEach(holder -> ((ObjectNode) holder).retain("display"));
        }
        return ID_PREFIX + Digest.of(FhirJsonCodec.bytes(identity)).hex().substring(0, HASH_LENGTH);
    }

    private static void add(EntryGraph graph, EntryNode provider, CardId card, Map<String, JsonNode> resources) {
        ObjectNode copy = content(graph, provider);
        String id = idOf(copy);
        Map<String, String> moved = new HashMap<>();
        provider.outgoing.stream()
                .filter(link -> link.target().isContained)
                .forEach(link -> moved.put(link.text(), "#" + idOf(content(graph, link.target()))));
        // Contained resources cannot be nested, so those of the provider become its siblings.
        List<ObjectNode> nested = copy.path(CONTAINED)
                .valueStream()
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
        moved.put("#", "#" + id);
        for (int i = 0; i < nested.size(); i++) {
            moved.put("#" + nested.get(i).path("id").asText(), "#" + id + "-" + i);
            resources.put(id + "-" + i, nested.get(i).put("id", id + "-" + i));
        }
        FoundReference.in(copy).forEach(found -> {
            ObjectNode holder = (ObjectNode) copy.at(found.pointer());
            String text = holder.path(REFERENCE).asText();
            holder.put(REFERENCE, moved.getOrDefault(text, referenceFrom(card, provider.card, text)));
        });
        copy.remove(List.of("meta", "text", CONTAINED));
        resources.put(id, copy.put("id", id));
    }

    /** Converts a reference that is valid on the card {@code origin} to one that is valid on {@code card}. */
    private static String referenceFrom(CardId card, CardId origin, String text) {
        FhirReference reference = FhirReference.of(text);
        return reference
                .type()
                .filter(type -> reference.isLocal() && !reference.mayReferToAnotherCard() && !card.equals(origin))
                .map(type -> type + "/" + FhirIdAndSearchIndex.globalId(origin, type, reference.id()))
                .orElse(text);
    }

    /** Returns the provider's content. For an emptied Location, this is the last version that had any. */
    private static ObjectNode content(EntryGraph graph, EntryNode provider) {
        Bytes body = provider.write.isPresent() || !provider.isEmptied()
                ? provider.body()
                : graph.versions(provider).stream()
                        .map(ResourceRepository.Content::body)
                        .filter(version -> !ConfidentialityCodes.isEmptied(EntryNode.parse(version)))
                        .findFirst()
                        .orElseGet(provider::body);
        return (ObjectNode) FhirJsonCodec.readExact(body.array());
    }
}
