package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.write.EntryNames;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prevents a silent loss if one message describes an entry several times, such as an allergy with one AL1 for each
 * reaction. Reactions, documents and conclusions add up. For other elements, the last value applies, with a warning.
 */
final class RepeatedEntryMerger {
    private static final Set<String> LISTS = Set.of("reaction", "presentedForm", "specimen");
    /** The elements that the updates themselves merge or rank. */
    private static final Set<String> MERGED_BY_UPDATES = Set.of("meta", "identifier", "result", "verificationStatus");

    private static final String CLINICAL_ELEMENTS =
            "clinicalStatus|reaction|severity|dos(e|age).*|medication.*|value.*|conclusion|presentedForm";

    private RepeatedEntryMerger() {}

    static void merge(MappingContext context, List<ResourceUpdate> entries) {
        entries.stream()
                .filter(entry -> !entry.isReferenceOnly())
                .collect(Collectors.groupingBy(ResourceUpdate::placeholder, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(updates -> updates.size() > 1)
                .forEach(updates -> mergeIntoLast(context, updates));
    }

    private static void mergeIntoLast(MappingContext context, List<ResourceUpdate> updates) {
        ResourceUpdate last = updates.get(updates.size() - 1);
        Map<String, Set<JsonNode>> elements = new LinkedHashMap<>();
        updates.forEach(update -> update.create()
                .forEachEntry((name, value) -> elements.computeIfAbsent(name, first -> new LinkedHashSet<>())
                        .add(value)));
        elements.entrySet().removeIf(element -> MERGED_BY_UPDATES.contains(element.getKey()));
        // A description with another status, such as a correction, supersedes the earlier one.
        boolean additive = elements.getOrDefault("status", Set.of()).size() <= 1;
        elements.forEach((name, values) -> {
            List<String> texts = values.stream().map(JsonNode::asText).toList();
            if (additive && LISTS.contains(name) && values.stream().allMatch(JsonNode::isArray)) {
                last.set(
                        name,
                        values.stream()
                                .flatMap(JsonNode::valueStream)
                                .distinct()
                                .toList());
            } else if (additive && name.equals("conclusion")) {
                last.set(name, String.join("\n", texts));
            } else if (name.equals("criticality") && texts.contains("high")) {
                last.set(name, "high");
            } else if (values.size() > 1) {
                context.types().warn(conflict(last, name));
            }
        });
    }

    private static MappingWarning conflict(ResourceUpdate entry, String element) {
        String text = "Several segments describe the same %s. Only the last '%s' was written."
                .formatted(entry.type(), element);
        boolean clinical = EntryNames.isClinical(entry.type()) && element.matches(CLINICAL_ELEMENTS);
        return new MappingWarning(
                new Hl7Error(Hl7Error.Code.SEGMENT, "", text),
                clinical ? MappingWarning.Kind.ATTENTION : MappingWarning.Kind.ROUTINE,
                "",
                EntryNames.describe(entry.create()));
    }
}
