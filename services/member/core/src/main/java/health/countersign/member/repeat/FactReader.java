package health.countersign.member.repeat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.FactMentionFinder;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.StatedFact;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the facts and the labels of the stored and the proposed entries of one request. */
final class FactReader {
    private final ResourceRepository resources;
    private final Map<String, JsonNode> proposed = new HashMap<>();

    FactReader(ResourceRepository resources, Collection<ProposedEntry> entries) {
        this.resources = resources;
        entries.forEach(entry -> proposed.put(name(entry.card(), entry.type(), entry.id()), entry.resource()));
    }

    ResourceRepository resources() {
        return resources;
    }

    List<StatedFact> factsOf(CardId card, JsonNode resource) {
        ReadingContext context = new ReadingContext(
                Instant.EPOCH, ZoneOffset.UTC, MissingNode.getInstance(), reference -> resolve(card, reference));
        return Stream.concat(
                        StatedFact.of(resource, context).stream(),
                        AttachmentTexts.hashes(resource).map(StatedFact::ofAttachment))
                .toList();
    }

    /** Returns the keys of the facts that a resource states, or that it mentions in any element or attachment. */
    Set<String> keysOf(CardId card, JsonNode resource, FactMentionFinder mentions, AttachmentTexts texts) {
        Set<String> keys = mentions.keysIn(resource, texts.of(resource));
        factsOf(card, resource).forEach(fact -> keys.addAll(fact.keys()));
        return keys;
    }

    /**
     * Drops the displays of references to restricted entries. Such a display is removed before the entry is signed, so
     * a new list or visit need not be withheld as a whole. Do not use this method for a version that is already
     * shared: only a label keeps such a version from guardians and later readers.
     */
    JsonNode withoutRemovableDisplays(CardId card, JsonNode resource) {
        List<String> pointers = FoundReference.in(resource)
                .filter(found -> found.reference().isLocal()
                        && resource.at(found.pointer()).has("display"))
                .filter(found ->
                        found.reference().type().filter(FactReader::isMedical).isPresent())
                .map(FoundReference::pointer)
                .filter(pointer -> resolve(card, resource.at(pointer))
                        .flatMap(SecurityLabels::of)
                        .isPresent())
                .toList();
        if (pointers.isEmpty()) {
            return resource;
        }
        JsonNode copy = resource.deepCopy();
        pointers.forEach(pointer -> ((ObjectNode) copy.at(pointer)).remove("display"));
        return copy;
    }

    /** A reference to a Medication keeps its display. */
    private static boolean isMedical(String type) {
        ResourceSectionTable sections = ResourceSectionTable.r4();
        return !type.equals("Medication") && sections.supports(type) && sections.sectionOf(type) == Section.MEDICAL;
    }

    /** Returns the committed version of an entry that has the type and the id of a resource. */
    Optional<CurrentResourceVersion> stored(CardId card, JsonNode resource) {
        return resources.onCard(
                card,
                Optional.of(resource.path("resourceType").asText()),
                resource.path("id").asText());
    }

    /** Returns the version of a stored entry that the request proposes. */
    Optional<JsonNode> proposed(CardId card, String type, String id) {
        return Optional.ofNullable(proposed.get(name(card, type, id)));
    }

    /** Returns whether any committed version of an entry is restricted. */
    boolean wasRestricted(CurrentResourceVersion entry) {
        return resources.versions(entry).stream()
                .anyMatch(version -> SecurityLabels.of(version.tree()).isPresent());
    }

    /** Returns whether a restricted resource was shared at first, and someone then labeled it on purpose. */
    boolean wasLabeledLater(CardId card, JsonNode restricted) {
        JsonNode later = restricted;
        for (ResourceRepository.Content version :
                stored(card, restricted).map(resources::versions).orElse(List.of())) {
            JsonNode earlier = version.tree();
            if (SecurityLabels.of(earlier).isEmpty()) {
                return DuplicateFinder.isDeliberate(earlier, later);
            }
            later = earlier;
        }
        return false;
    }

    private Optional<JsonNode> resolve(CardId card, JsonNode element) {
        FhirReference reference = FhirReference.of(element.path("reference").asText());
        return reference
                .type()
                .flatMap(type -> proposed(card, type, reference.id())
                        .or(() -> Optional.ofNullable(proposed.get(reference.id())))
                        .or(() -> resources
                                .onCard(card, reference.type(), reference.id())
                                .or(() -> resources.find(type, reference.id()))
                                .map(resources::tree)));
    }

    /** An entry refers to a Medication of the provider directory by this id. */
    private static String name(CardId card, String type, String id) {
        return FhirIdAndSearchIndex.globalId(card, type, id);
    }
}
