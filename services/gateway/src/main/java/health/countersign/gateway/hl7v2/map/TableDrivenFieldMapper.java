package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies HL7 v2 fields into FHIR resources, according to the mapping table in {@code fields.txt}. */
final class TableDrivenFieldMapper {
    private static final Pattern FIELD = Pattern.compile("(\\w{3})-(\\d+)(?:\\.(\\d+))?");
    private static final Map<String, List<List<String>>> ROWS =
            MappingTableReader.read("fields.txt").stream().collect(Collectors.groupingBy(row -> row.get(0)));

    private TableDrivenFieldMapper() {}

    /**
     * Copies fields from the HL7 v2 segments into the FHIR resource update. It uses the rows of the mapping table
     * {@code fields.txt} for the resource's type.
     *
     * @param except the elements to leave as they are; their fields stay unread
     */
    static ResourceUpdate fill(ResourceUpdate entry, SegmentGroup group, DataTypeMapper types, Set<String> except) {
        for (List<String> row : ROWS.get(entry.type())) {
            if (except.contains(row.get(3))) {
                continue;
            }
            String[] type = (row.get(2) + ":").split(":", -1);
            List<List<Value>> alternatives = Stream.of(row.get(1).split("\\|", -1))
                    .map(field -> values(field, group))
                    .toList();
            List<JsonNode> read =
                    readFirst(alternatives, row.get(3).endsWith("[]"), value -> types.read(type[0], type[1], value));
            if (!read.isEmpty() || alternatives.get(0).stream().anyMatch(Value::isNull)) {
                entry.edit(edit(
                        row.get(3),
                        item -> DataTypeMapper.fills(type[0], type[1], item),
                        row.get(3).equals("code.text") ? withOriginalText(entry, read) : read));
            }
        }
        return entry;
    }

    /**
     * Converts the first alternative that has a usable value. Values that are not needed stay unread, so that they are
     * reported as unmapped, unless they only repeat a value that was used.
     *
     * @param all whether every repetition is converted, or only the first usable one
     */
    private static List<JsonNode> readFirst(
            List<List<Value>> alternatives, boolean all, Function<Value, JsonNode> converter) {
        List<JsonNode> converted = new ArrayList<>();
        Set<String> used = new HashSet<>();
        for (List<Value> repetitions : alternatives) {
            boolean isFallback = !converted.isEmpty();
            for (Value value : repetitions) {
                if (!value.isEmpty() && !isFallback && (all || converted.isEmpty())) {
                    used.add(value.raw().strip());
                    JsonNode node = converter.apply(value);
                    (node.isArray() ? node.valueStream() : Stream.of(node))
                            .filter(item -> !FhirJsonBuilder.isEmpty(item))
                            .forEach(converted::add);
                } else if (used.contains(value.raw().strip())) {
                    value.markRead();
                }
            }
        }
        return converted;
    }

    /** Joins a description with the original text of the code that it describes, because both share one element. */
    private static List<JsonNode> withOriginalText(ResourceUpdate entry, List<JsonNode> descriptions) {
        String original = entry.create().at("/code/text").asText();
        return descriptions.stream()
                .map(JsonNode::asText)
                .map(text -> FhirJsonBuilder.node(text.contains(original) ? text : text + "; " + original))
                .toList();
    }

    private static Consumer<ObjectNode> edit(String element, Predicate<JsonNode> part, List<JsonNode> read) {
        return element.endsWith("[]")
                ? resource -> FhirJsonBuilder.replace(resource, element.replace("[]", ""), part, read)
                : resource -> FhirJsonBuilder.set(
                        resource, element, FhirJsonBuilder.node(read.stream().findFirst()));
    }

    private static List<Value> values(String field, SegmentGroup group) {
        Matcher name = FIELD.matcher(field);
        if (!name.matches()) {
            throw new IllegalArgumentException("fields.txt contains an invalid field reference: " + field);
        }
        return group.first(name.group(1)).stream()
                .flatMap(segment -> segment.all(Integer.parseInt(name.group(2))).stream())
                .map(value -> name.group(3) == null ? value : value.part(Integer.parseInt(name.group(3))))
                .toList();
    }
}
