package health.countersign.fhirapi.person;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceIndex;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.StoredResource;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rewrites the FHIR references in a resource to their canonical form before it is signed. A reference within one card
 * uses the target's id on that card. A reference to another card uses the id that is unique across the consortium, and
 * also gets the target's business identifier.
 *
 * @param stored resolves a reference to a resource stored on this server
 * @param bundled resolves a reference to an entry of the same Bundle
 */
public record ReferenceCanonicalizer(
        ResourceRepository resources,
        CardId card,
        Function<FhirReference, Optional<StoredResource>> stored,
        Function<String, Optional<Target>> bundled) {
    private static final String PATIENT = "Patient";
    private static final String IDENTIFIER = "identifier";

    /**
     * The entry that a reference points to.
     *
     * @param id the entry's id on its card
     */
    public record Target(CardId card, String type, String id, JsonNode resource) {}

    public void edit(JsonEditor edits, JsonNode entry) {
        FoundReference.in(entry).forEach(found -> {
            JsonNode holder = entry.at(JsonPointer.compile(found.pointer()));
            String text = holder.path("reference").asText();
            target(text).ifPresent(target -> {
                Optional<String> local = localReference(found, target);
                String canonical = local.orElseGet(
                        () -> target.type() + "/" + ResourceIndex.globalId(target.card(), target.type(), target.id()));
                if (!canonical.equals(text)) {
                    edits.replace(found.pointer() + "/reference", canonical);
                }
                if (local.isEmpty() && !holder.has(IDENTIFIER)) {
                    firstIdentifier(target.resource())
                            .ifPresent(identifier -> edits.addJson(found.pointer(), IDENTIFIER, identifier.toString()));
                }
            });
        });
    }

    private Optional<Target> target(String text) {
        return bundled.apply(text)
                .or(() -> stored.apply(FhirReference.of(text))
                        .map(found -> new Target(found.card(), found.type(), found.id(), tree(found))));
    }

    private JsonNode tree(StoredResource resource) {
        return resource.card().equals(card) ? JsonNodeFactory.instance.missingNode() : resources.tree(resource);
    }

    /**
     * Returns a reference that stays within this card, or empty if the target is on another card. As an exception, a
     * subject reference to the same person's Patient on a linked card is redirected to this card's own Patient.
     */
    private Optional<String> localReference(FoundReference found, Target target) {
        if (target.card().equals(card)) {
            return Optional.of(target.type() + "/" + target.id());
        }
        return SubjectCardResolver.isSubjectPointer(found.pointer())
                        && target.type().equals(PATIENT)
                        && new LinkedCardFinder(resources).of(card).contains(target.card())
                ? new LinkedCardFinder(resources).patient(card).map(patient -> PATIENT + "/" + patient.id())
                : Optional.empty();
    }

    /** Returns the first identifier of a resource that has both a system and a value. */
    public static Optional<JsonNode> firstIdentifier(JsonNode resource) {
        return resource.path(IDENTIFIER)
                .valueStream()
                .filter(identifier -> identifier.path("system").isTextual()
                        && identifier.path("value").isTextual())
                .findFirst()
                .map(identifier -> {
                    ObjectNode plain = JsonNodeFactory.instance.objectNode();
                    plain.set("system", identifier.get("system"));
                    return plain.set("value", identifier.get("value"));
                });
    }
}
