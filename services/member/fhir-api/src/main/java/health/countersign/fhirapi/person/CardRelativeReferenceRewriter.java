package health.countersign.fhirapi.person;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Rewrites the FHIR references in a resource to their canonical form before the resource is signed. The form depends on
 * where the referenced resource is stored:
 *
 * <ul>
 *   <li>On the same card: the reference holds the id that the referenced resource has within the card.
 *   <li>On another card: the reference holds the referenced resource's consortium-wide id and its business identifier.
 * </ul>
 *
 * @param stored resolves a reference to a resource stored on this server
 * @param bundled resolves a reference to an entry of the same Bundle
 */
public record CardRelativeReferenceRewriter(
        ResourceRepository resources,
        CardId card,
        Function<FhirReference, Optional<CurrentResourceVersion>> stored,
        Function<String, Optional<Target>> bundled) {
    private static final String PATIENT = "Patient";
    private static final String IDENTIFIER = "identifier";
    private static final String DISPLAY = "display";
    private static final FieldPath DRUG_NAME =
            FieldPath.of("code.text|code.coding.display|code.coding.code|ingredient.itemCodeableConcept.text"
                    + "|ingredient.itemCodeableConcept.coding.display");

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
                String canonical = local.orElseGet(() ->
                        target.type() + "/" + FhirIdAndSearchIndex.globalId(target.card(), target.type(), target.id()));
                if (!canonical.equals(text)) {
                    edits.replace(found.pointer() + "/reference", canonical);
                }
                if (local.isEmpty() && target.card().isDirectory() && !holder.has(DISPLAY)) {
                    drugName(target).ifPresent(name -> edits.add(found.pointer(), DISPLAY, name));
                }
                if (local.isEmpty() && !holder.has(IDENTIFIER)) {
                    firstIdentifier(target.resource())
                            .ifPresent(identifier -> edits.addJson(found.pointer(), IDENTIFIER, identifier.toString()));
                }
            });
        });
    }

    /** Returns the name of a Medication, so that a signed prescription names its drug even without the directory. */
    private static Optional<String> drugName(Target target) {
        String name = target.type().equals(DirectoryContentPolicy.MEDICATION)
                ? DRUG_NAME
                        .all(target.resource())
                        .map(JsonNode::asText)
                        .distinct()
                        .collect(Collectors.joining(", "))
                : "";
        return Optional.of(name).filter(text -> !text.isBlank());
    }

    private Optional<Target> target(String text) {
        return bundled.apply(text)
                .or(() -> stored.apply(FhirReference.of(text))
                        .map(found -> new Target(found.card(), found.type(), found.id(), tree(found))));
    }

    private JsonNode tree(CurrentResourceVersion resource) {
        return resource.card().equals(card) ? JsonNodeFactory.instance.missingNode() : resources.tree(resource);
    }

    /**
     * Returns a reference to the target that uses the target's id within this card. Returns empty if the target is on
     * another card.
     *
     * <p>Subject references are an exception. If the resource's subject is the Patient on another card of the same
     * person (a linked card), the result is a reference to this card's own Patient.
     */
    private Optional<String> localReference(FoundReference found, Target target) {
        if (target.card().equals(card)) {
            return Optional.of(target.type() + "/" + target.id());
        }
        return NewResourceCardResolver.isSubjectPointer(found.pointer())
                        && target.type().equals(PATIENT)
                        && new LinkedCardFinder(resources).of(card).contains(target.card())
                ? new LinkedCardFinder(resources).patient(card).map(patient -> PATIENT + "/" + patient.id())
                : Optional.empty();
    }

    /** Returns a resource's first identifier that has both a system and a value. */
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
