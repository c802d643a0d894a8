package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a patient's stored entries of the types that documents write. */
record StoredEntryFinder(FhirServer fhir, String patient) {
    /** Returns the entries of the given types that one of the documents stated last. */
    Future<List<ObjectNode>> statedBy(Set<String> documents, Stream<String> types) {
        List<ObjectNode> found = new ArrayList<>();
        return SequentialFutures.map(
                        types.distinct().toList(),
                        type -> fhir.searchPages(type, Map.of("patient", patient), page -> {
                                    page.stream()
                                            .filter(entry -> documents.contains(EntryUpdates.sourceDocument(entry)))
                                            .forEach(found::add);
                                    return Future.succeededFuture(true);
                                })
                                .map(type))
                .map(found);
    }

    /** Returns all entries and the Provenance of their current versions, keyed by {@code Type/id}. */
    Future<Map<String, ObjectNode>> withProvenance() {
        List<String> types = Stream.of(EntryKind.values())
                .flatMap(kind -> kind.resourceTypes().stream())
                .distinct()
                .toList();
        Map<String, String> parameters = Map.of("patient", patient, "_revinclude", "Provenance:target");
        return SequentialFutures.map(types, type -> fhir.search(type, parameters))
                .map(results -> {
                    Map<String, ObjectNode> stored = new LinkedHashMap<>();
                    results.forEach(
                            found -> found.forEach(resource -> stored.put(EntryUpdates.path(resource), resource)));
                    return stored;
                });
    }
}
