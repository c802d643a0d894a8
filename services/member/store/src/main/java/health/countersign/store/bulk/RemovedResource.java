package health.countersign.store.bulk;

import health.countersign.fhir.search.IndexedSearchValues;
import health.countersign.store.entry.CurrentResourceVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data that is retained about a resource after its removal, so that a bulk export can report it as deleted.
 *
 * @param name the FHIR id that clients knew
 * @param categories the search values of the resource's standard categories, which a client's scopes may require
 * @param groups the ids of the Groups that listed the patient. An erasure removes the patient from them.
 */
public record RemovedResource(String type, String name, IndexedSearchValues categories, Set<String> groups) {
    /** The category codes that are retained. They name a kind of entry, and nothing about the patient's health. */
    public static final Set<String> CATEGORIES = Set.of(
            "laboratory",
            "vital-signs",
            "social-history",
            "imaging",
            "exam",
            "survey",
            "procedure",
            "therapy",
            "activity",
            "problem-list-item",
            "encounter-diagnosis",
            "health-concern",
            "clinical-note",
            "LAB");

    /** Separates the fields in the stored form. Neither ids nor search values can contain a control character. */
    private static final String SEPARATOR = "\0";

    static RemovedResource of(CurrentResourceVersion resource, Set<String> groups) {
        String categories = resource.search().of("category").stream()
                .filter(token -> CATEGORIES.contains(token.split("\t", -1)[0]))
                .map(token -> "\ncategory=" + token)
                .collect(Collectors.joining());
        return new RemovedResource(resource.type(), resource.name(), new IndexedSearchValues(categories), groups);
    }

    static RemovedResource parse(byte[] stored) {
        List<String> fields = List.of(new String(stored, StandardCharsets.UTF_8).split(SEPARATOR, -1));
        return new RemovedResource(
                fields.get(0),
                fields.get(1),
                new IndexedSearchValues(fields.get(2)),
                Set.copyOf(fields.subList(3, fields.size())));
    }

    byte[] bytes() {
        return Stream.concat(Stream.of(type, name, categories.text()), groups.stream())
                .collect(Collectors.joining(SEPARATOR))
                .getBytes(StandardCharsets.UTF_8);
    }
}
