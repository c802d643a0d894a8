package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.distinct;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ReadingContext;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the keys by which versions, copies and references are recognized as the same entry. */
final class EntryKeys {
    private EntryKeys() {}

    /** Returns {@code Type/id}, or an empty string if the resource has no id. */
    static String nameOf(JsonNode resource) {
        return prefixed(text(resource, "resourceType") + "/", text(resource, "id"));
    }

    /** Returns the name and the identifiers. A copy from another system has only the identifiers in common. */
    static Set<String> own(JsonNode resource) {
        return Set.copyOf(distinct(
                concat(List.of(nameOf(resource)), texts(many(resource, "identifier"), EntryKeys::identifierKey))));
    }

    /** Returns the keys of the entries to which some elements refer. */
    static Set<String> targets(JsonNode resource, ReadingContext context, String... elements) {
        return Stream.of(elements)
                .flatMap(element -> many(resource, element).stream())
                .flatMap(reference -> Stream.of(
                        text(reference, "reference"),
                        identifierKey(reference.path("identifier")),
                        reference.has("reference")
                                ? context.resolver()
                                        .apply(reference)
                                        .map(EntryKeys::nameOf)
                                        .orElse("")
                                : ""))
                .filter(key -> !key.isEmpty())
                .collect(Collectors.toSet());
    }

    /** An identifier without a system could belong to any organization, so it has no key. */
    static String identifierKey(JsonNode identifier) {
        return when(identifier.has("system"), prefixed(text(identifier, "system") + "|", text(identifier, "value")));
    }

    /** Takes time in proportion to the smaller set, over which {@code disjoint} iterates as its second argument. */
    static boolean overlap(Set<String> one, Set<String> other) {
        return one.size() < other.size() ? !Collections.disjoint(other, one) : !Collections.disjoint(one, other);
    }
}
