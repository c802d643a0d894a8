package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Translates the specimens of a report, from its SPM segments or else from the specimen source (OBR-15). */
record SpecimenMapper(MappingContext context) {
    private static final String TYPE = "Specimen";

    List<ResourceUpdate> of(SegmentGroup order, String orderKey) {
        List<SegmentGroup> specimens = order.split("SPM");
        return specimens.isEmpty()
                ? order.value("OBR", 15).map(source -> fromSource(source, orderKey)).stream()
                        .toList()
                : specimens.stream()
                        .map(specimen ->
                                fromSegment(specimen, orderKey).setIfAbsent("type", sourceType(order, specimen)))
                        .toList();
    }

    /** Returns the type in the specimen source (OBR-15) for an SPM that has no type of its own. */
    private Optional<ObjectNode> sourceType(SegmentGroup order, SegmentGroup specimen) {
        return order.value("OBR", 15)
                .filter(source -> specimen.value("SPM", 4).isEmpty())
                .map(source -> context.types().concept(source.part(1), ""));
    }

    /**
     * Ties each result to its specimen. If an order has several, a result belongs to the one that it names (OBX-33), or
     * to the one that it follows if every specimen precedes results of its own. Any other result only names the
     * possible types.
     *
     * @param specimens the result of {@link #of} for the order
     */
    static void link(SegmentGroup order, List<ResourceUpdate> specimens, List<ObservationMapper.Result> results) {
        List<SegmentGroup> groups = order.split("SPM");
        List<JsonNode> types = specimens.stream()
                .map(specimen -> specimen.create().path("type"))
                .toList();
        boolean interleaved = order.before("SPM").first("OBX").isEmpty()
                && groups.stream().allMatch(group -> group.first("OBX").isPresent());
        Map<String, Integer> byNumber = new HashMap<>();
        Map<Segment, Integer> byPosition = new HashMap<>();
        IntStream.range(0, groups.size()).forEach(index -> {
            numbers(groups.get(index).head().peek(2)).forEach(number -> byNumber.put(number, index));
            groups.get(index).all("OBX").forEach(obx -> byPosition.put(obx, index));
        });
        String possible = types.stream()
                .map(type -> firstOf(type, "/text", "/coding/0/display", "/coding/0/code"))
                .distinct()
                .collect(Collectors.joining(" or "));
        for (ObservationMapper.Result result : results) {
            Optional<Integer> index = specimens.size() == 1
                    ? Optional.of(0)
                    : numbers(result.obx().first(33))
                            .map(byNumber::get)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .or(() -> Optional.ofNullable(interleaved ? byPosition.get(result.obx()) : null));
            index.ifPresentOrElse(
                    found -> result.update()
                            .set("specimen", specimens.get(found).reference())
                            .ofSpecimenType(firstOf(types.get(found), "/coding/0/code", "/text")),
                    () -> result.update().set("specimen", FhirJsonBuilder.object("display", possible)));
        }
    }

    /** Returns the placer's and the filler's number of a specimen (data type EIP). */
    private static Stream<String> numbers(Value pair) {
        return Stream.of(1, 2).map(part -> pair.part(part).text(1)).filter(number -> !number.isEmpty());
    }

    private static String firstOf(JsonNode concept, String... pointers) {
        return Stream.of(pointers)
                .map(pointer -> concept.at(pointer).asText())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private ResourceUpdate fromSegment(SegmentGroup specimen, String orderKey) {
        Segment spm = specimen.head();
        List<ObjectNode> numbers = List.of(
                context.identifiers().fromEi(spm.first(2).part(1), "PLAC"),
                context.identifiers().fromEi(spm.first(2).part(2), "FILL"));
        List<ObjectNode> rejections = concepts(spm, 21, "HL70490");
        return context.fill(
                        new ResourceUpdate(TYPE, orderKey + "|" + spm.text(1) + "|" + spm.text(4)),
                        SegmentGroup.of(spm))
                .addIdentifiers(numbers)
                .set("subject", ResourceUpdate.patient())
                .set("status", rejections.isEmpty() ? "" : "unsatisfactory")
                .set(
                        "condition",
                        Stream.concat(rejections.stream(), concepts(spm, 24, "HL70493").stream())
                                .toList())
                .set(
                        "note",
                        FhirJsonBuilder.annotations(List.of(
                                spm.lines(14).strip(), specimen.before("OBX").notes())));
    }

    private List<ObjectNode> concepts(Segment spm, int field, String table) {
        return spm.values(field).stream()
                .map(value -> context.types().concept(value, table))
                .toList();
    }

    /** Maps a specimen source (data type SPS), which versions before 2.5 use instead of an SPM segment. */
    private ResourceUpdate fromSource(Value source, String orderKey) {
        String key = orderKey + "|source|" + MappingContext.code(Optional.of(source.part(1)));
        List<ObjectNode> notes = Stream.of(
                        note("Additive", source.part(2)),
                        note("Description", source.part(3)),
                        note("Site modifier", source.part(5)),
                        note("Collection method modifier", source.part(6)),
                        note("Role", source.part(7)))
                .toList();
        return new ResourceUpdate(TYPE, key)
                .set("subject", ResourceUpdate.patient())
                .set("type", context.types().concept(source.part(1), ""))
                .set("collection.bodySite", context.types().concept(source.part(4), ""))
                .set("note", notes);
    }

    private static ObjectNode note(String label, Value value) {
        String text = value.text(2).isEmpty() ? value.text(1) : value.text(2);
        return FhirJsonBuilder.object("text", text.isEmpty() ? "" : label + ": " + text);
    }
}
