package health.countersign.app.proof;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the changes of provider directories that a pack needs, so that the references in its contents resolve. */
final class DirectoryChangeSelector {
    private DirectoryChangeSelector() {}

    /**
     * Returns the selected changes, each with its directory.
     *
     * @param listed the field {@code directory} of a card's history
     * @param exported the card's contents in the pack. A provider that only an omitted entry names is not selected.
     */
    static Map<ChangeId, CardId> select(JsonArray listed, List<DisclosedContent> exported) {
        if (listed.isEmpty()) {
            return Map.of();
        }
        Map<String, JsonObject> unselected = new HashMap<>();
        listed.stream()
                .map(JsonObject.class::cast)
                .forEach(entry -> unselected.put(entry.getString("reference"), entry));
        Deque<String> pending = exported.stream()
                .flatMap(DisclosedContent::resources)
                .flatMap(DirectoryChangeSelector::references)
                .map(FhirReference::text)
                .collect(Collectors.toCollection(ArrayDeque::new));
        Map<ChangeId, CardId> selected = new HashMap<>();
        while (!pending.isEmpty()) {
            JsonObject entry = unselected.remove(pending.remove());
            if (entry != null) {
                CardId directory = new CardId(entry.getString("card"));
                selected.put(new ChangeId(entry.getString("version")), directory);
                references(entry.getJsonObject("resource").toBuffer().getBytes())
                        .forEach(reference -> {
                            String type = reference.type().orElseThrow();
                            pending.add(reference.text());
                            pending.add(type + "/" + FhirIdAndSearchIndex.globalId(directory, type, reference.id()));
                        });
            }
        }
        return Collections.unmodifiableMap(selected);
    }

    private static Stream<FhirReference> references(byte[] resource) {
        return FoundReference.in(FhirJsonCodec.read(resource))
                .map(FoundReference::reference)
                .filter(reference -> reference.isLocal() && reference.type().isPresent());
    }
}
