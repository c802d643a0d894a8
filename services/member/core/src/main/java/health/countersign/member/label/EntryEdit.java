package health.countersign.member.label;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The modifications that labels require of one entry. All other bytes of the entry are preserved. */
final class EntryEdit {

    private static final String META = "meta";
    private static final String CONTAINED = "contained";
    private static final String REDACTION_SYSTEM = "http://terminology.hl7.org/CodeSystem/v3-ObservationValue";

    private final Set<String> referencesWithoutDisplay = new HashSet<>();
    private final Map<String, ContainedCopy> copies = new LinkedHashMap<>();
    private Confidentiality label = Confidentiality.NORMAL;
    private boolean empties;

    void label(Confidentiality level) {
        label = level;
    }

    void removeDisplay(String reference) {
        referencesWithoutDisplay.add(reference);
    }

    /** Replaces a reference with one to a contained copy of its target. */
    void contain(String reference, ContainedCopy copy) {
        copies.put(reference, copy);
    }

    /** Removes everything except the type and the id. */
    void empty() {
        empties = true;
    }

    boolean addsLabel() {
        return label != Confidentiality.NORMAL;
    }

    boolean removesDisplay() {
        return !referencesWithoutDisplay.isEmpty();
    }

    boolean isNeeded() {
        return addsLabel() || removesDisplay() || empties || !copies.isEmpty();
    }

    /** Returns the modified entry. Applying an edit a second time changes nothing. */
    Content.Entry apply(Content.Entry entry) {
        if (empties) {
            ObjectNode empty = JsonNodeFactory.instance.objectNode();
            empty.put("resourceType", entry.type()).put("id", entry.id());
            empty.putObject(META)
                    .putArray("security")
                    .addObject()
                    .put("system", REDACTION_SYSTEM)
                    .put("code", ConfidentialityCodes.REDACTED);
            return new Content.Entry(entry.type(), entry.id(), Bytes.of(FhirJsonCodec.bytes(empty)));
        }
        byte[] body = entry.body().array();
        JsonNode resource = FhirJsonCodec.readExact(body);
        JsonEditor edits = new JsonEditor();
        if (!EntryGraph.levelOf(resource).includes(label)) {
            String meta =
                    ConfidentialityCodes.labeledMeta(resource, label.code()).toString();
            edits.remove("/" + META).addJson("", META, meta);
        }
        Map<String, JsonNode> added = editReferences(resource, edits);
        return new Content.Entry(entry.type(), entry.id(), Bytes.of(withContained(edits.apply(body), added)));
    }

    /** Edits the references, and returns the resources that the entry must then contain, by id. */
    private Map<String, JsonNode> editReferences(JsonNode resource, JsonEditor edits) {
        Map<String, JsonNode> added = new LinkedHashMap<>();
        FoundReference.in(resource).forEach(found -> {
            String text = resource.at(found.pointer() + "/reference").asText();
            if (referencesWithoutDisplay.contains(text)) {
                edits.remove(found.pointer() + "/display").remove(found.pointer() + "/_display");
            }
            if (copies.containsKey(text)) {
                edits.replace(
                        found.pointer() + "/reference", "#" + copies.get(text).id());
                added.putAll(copies.get(text).resources());
            }
        });
        return added;
    }

    private static byte[] withContained(byte[] body, Map<String, JsonNode> added) {
        if (added.isEmpty()) {
            return body;
        }
        ArrayNode contained = JsonNodeFactory.instance.arrayNode();
        FhirJsonCodec.readExact(body)
                .path(CONTAINED)
                .valueStream()
                .filter(existing -> !added.containsKey(existing.path("id").asText()))
                .forEach(contained::add);
        String json = new String(FhirJsonCodec.bytes(contained.addAll(added.values())), StandardCharsets.UTF_8);
        return new JsonEditor()
                .remove("/" + CONTAINED)
                .addJson("", CONTAINED, json)
                .apply(body);
    }
}
