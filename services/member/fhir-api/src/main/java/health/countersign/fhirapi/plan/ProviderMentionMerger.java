package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import health.countersign.domain.Bytes;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.store.content.Content;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Completes a provider from a patient's Bundle with the elements and identifiers that only the directory has. Without
 * this, a letter that adds a doctor's address would remove that doctor's phone number for all patients.
 */
final class ProviderMentionMerger {
    private static final String IDENTIFIER = "identifier";
    private static final Set<String> NOT_INHERITED = Set.of("meta", "text", "contained");

    private ProviderMentionMerger() {}

    static RequestedResourceWrite merge(RequestedResourceWrite mention, JsonNode listed) {
        JsonNode sent = mention.resource();
        JsonEditor edits = new JsonEditor();
        List<Map.Entry<String, JsonNode>> inherited = listed.properties().stream()
                .filter(element -> !sent.has(element.getKey()) && !NOT_INHERITED.contains(element.getKey()))
                // The ids of two sets of contained resources could collide.
                .filter(element -> !(sent.has("contained") && refersToContained(element.getValue())))
                .toList();
        inherited.forEach(element ->
                edits.addJson("", element.getKey(), element.getValue().toString()));
        if (listed.has("contained")
                && inherited.stream().map(Map.Entry::getValue).anyMatch(ProviderMentionMerger::refersToContained)) {
            edits.addJson("", "contained", listed.get("contained").toString());
        }
        List<JsonNode> missing = listed.path(IDENTIFIER)
                .valueStream()
                .filter(known -> sent.path(IDENTIFIER)
                        .valueStream()
                        .noneMatch(other -> other.path("system").equals(known.path("system"))
                                && other.path("value").equals(known.path("value"))))
                .toList();
        if (!missing.isEmpty() && sent.path(IDENTIFIER) instanceof ArrayNode identifiers) {
            edits.remove("/" + IDENTIFIER)
                    .addJson(
                            "",
                            IDENTIFIER,
                            identifiers.deepCopy().addAll(missing).toString());
        }
        Content.Entry entry = mention.entry();
        Content.Entry merged = new Content.Entry(
                entry.type(), entry.id(), Bytes.of(edits.apply(entry.body().array())));
        return new RequestedResourceWrite(mention.card(), mention.opens(), merged, merged.resource(), mention.base());
    }

    private static boolean refersToContained(JsonNode element) {
        return FoundReference.in(element).anyMatch(found -> found.reference().kind() == FhirReference.Kind.FRAGMENT);
    }
}
