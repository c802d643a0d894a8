package health.countersign.chart.reading;

import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out which {@link StatedFact}s a resource mentions, in its codes, its names or its free text. */
public final class FactMentionFinder {
    private static final Set<String> NAME_ELEMENTS = Set.of("text", "display", "title", "description", "div");
    private static final Set<String> PROSE_ELEMENTS =
            Set.of("valueString", "conclusion", "comment", "summary", "contentString", "patientInstruction");
    private static final Set<String> DOCUMENT_TYPES = Set.of("Composition", "DiagnosticReport", "DocumentReference");

    private final PhraseIndex inProse = new PhraseIndex();

    /** Lacks allergens and tests, because the name of a prescription can contain the name of either. */
    private final PhraseIndex inNames = new PhraseIndex();

    /** Adds a fact to search for in texts. */
    public void add(StatedFact fact) {
        fact.phrases().forEach(inProse::add);
        if (fact.kind() == StatedFact.Kind.LASTING || fact.kind() == StatedFact.Kind.REASON) {
            fact.phrases().forEach(inNames::add);
        }
    }

    /**
     * Returns the keys of all concepts in a resource, and the keys of the added facts that its texts contain.
     *
     * @param attachments the texts of the resource's attachments
     */
    public Set<String> keysIn(JsonNode resource, Stream<String> attachments) {
        Set<String> keys = new HashSet<>();
        attachments.forEach(text -> inProse.find(text, keys));
        many(resource, "note").forEach(note -> inProse.find(text(note, "text"), keys));
        OverrideReader.reasons(resource).forEach(reason -> inProse.find(reason, keys));
        String type = text(resource, "resourceType");
        // An allergy to a confidential drug, or with a confidential symptom, is another fact and must stay visible.
        if (!type.equals("AllergyIntolerance")) {
            collect(resource, DOCUMENT_TYPES.contains(type) ? inProse : inNames, keys);
        }
        return keys;
    }

    private void collect(JsonNode node, PhraseIndex names, Set<String> keys) {
        if (node.has("coding")) {
            keys.addAll(StatedFact.keysOf(FactIdentity.widely(node, false)));
        }
        node.forEachEntry((name, value) -> {
            if (value.isTextual() && NAME_ELEMENTS.contains(name)) {
                keys.add(StatedFact.nameKey(FactIdentity.normalize(value.textValue())));
                names.find(value.textValue(), keys);
            } else if (value.isTextual() && PROSE_ELEMENTS.contains(name)) {
                inProse.find(value.textValue(), keys);
            } else if (name.equals("valueCoding")) {
                collect(JsonNodeFactory.instance.objectNode().set("coding", value), names, keys);
            }
        });
        node.valueStream().filter(JsonNode::isContainerNode).forEach(child -> collect(child, names, keys));
    }
}
