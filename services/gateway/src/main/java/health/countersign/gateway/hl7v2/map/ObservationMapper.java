package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.gateway.write.Uncertainty;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Translates OBX segments into Observations. */
record ObservationMapper(MappingContext context, Optional<ObjectNode> visit) {
    private static final String OBX = "OBX";
    private static final String STATUS = "status";

    /**
     * The result status codes (OBX-11) with which a sender changes only the status of an earlier result. An OBX segment
     * with one of these codes does not have to repeat the result's value.
     */
    private static final Set<String> ONLY_STATUS = Set.of("U", "D", "W");

    /** The LOINC codes of the FHIR vital signs profiles, and their common variants. */
    private static final Set<String> VITAL_SIGNS = Set.of(
            "85353-1", "9279-1", "8867-4", "2708-6", "59408-5", "8310-5", "8302-2", "8306-3", "9843-4", "8287-5",
            "29463-7", "3141-9", "39156-5", "85354-9", "8480-6", "8462-4", "8478-0");

    /** A result's first OBX segment, and the update of its Observation. */
    record Result(Segment obx, ResourceUpdate update) {}

    /**
     * Returns one segment group per result or document: an OBX with its notes (NTE). Consecutive OBX segments that hold
     * lines of the same text form one result.
     */
    static List<SegmentGroup> split(SegmentGroup order, Set<Segment> documents) {
        List<List<Segment>> results = new ArrayList<>();
        Segment first = null;
        for (SegmentGroup each : order.split(OBX)) {
            List<Segment> segments =
                    each.before("SPM", "ORC", "OBR", "DG1", "PR1", "IN1").segments();
            if (first != null
                    && documents.contains(first) == documents.contains(each.head())
                    && continues(each.head(), first)) {
                results.get(results.size() - 1).addAll(segments);
                markRepeatedFields(each.head(), first);
            } else {
                results.add(new ArrayList<>(segments));
                first = each.head();
            }
        }
        return results.stream().map(SegmentGroup::new).toList();
    }

    private static boolean continues(Segment next, Segment first) {
        return ObxValueMapper.isText(first)
                && ObxValueMapper.isText(next)
                && next.first(4).text().equals(first.first(4).text())
                && Stream.of(3, 11, 14)
                        .allMatch(field -> next.first(field).isEmpty()
                                || next.peek(field)
                                        .text()
                                        .equals(first.peek(field).text()));
    }

    /** Marks the fields in which a further line of a text repeats the first line. */
    private static void markRepeatedFields(Segment line, Segment first) {
        Stream.of(3, 6, 7, 8, 11, 14, 16, 17, 20, 23)
                .forEach(field -> line.first(field).markRepeated(first.first(field)));
    }

    /**
     * Returns whether a result has a code, and warns if it has none. Text takes the code of its report. Other values do
     * not, because a number under the name of a whole panel would be misleading.
     *
     * @param order the segments of the result's report; empty for a result without a report
     */
    boolean hasCode(SegmentGroup result, SegmentGroup order) {
        boolean found = !code(result.head(), order).isEmpty();
        if (!found) {
            context.types()
                    .warn(
                            Hl7Error.Code.MISSING,
                            result.head().location(3),
                            "The result was omitted because it has no code.");
        }
        return found;
    }

    private ObjectNode code(Segment obx, SegmentGroup order) {
        ObjectNode own = concept(obx.values(3).stream().findFirst());
        return own.isEmpty() && obx.text(2).matches("TX|FT|ST|") ? concept(order.value("OBR", 4)) : own;
    }

    private ObjectNode concept(Optional<Value> value) {
        return value.map(coded -> context.types().concept(coded, "")).orElseGet(FhirJsonBuilder::object);
    }

    /**
     * Maps one result to an Observation, which is identified by its order, its code, its sub-id (OBX-4) and its parent
     * result. It replaces any stored version completely, unless the OBX segment changes only the status.
     *
     * @param order the OBR segment and first SPM segment of the result's report; empty for a result without a report
     */
    ResourceUpdate map(SegmentGroup result, String orderKey, SegmentGroup order, Optional<ResultLinker.Parent> parent) {
        Segment obx = result.head();
        ResourceUpdate entry = identify(result, orderKey, order, parent);
        ObjectNode code = code(obx, order);
        ObjectNode values = ObxValueMapper.of(context.types(), result, code);
        if (!ONLY_STATUS.contains(obx.peekCode(11)) || !obx.values(5).isEmpty()) {
            entry.edit(observation -> observation.retain("resourceType", "id", "meta", "derivedFrom", "specimen"));
        } else {
            entry.edit(Uncertainty::clear);
        }
        String reportStatus = order.text("OBR", 25).toUpperCase(Locale.ROOT);

        context.fill(entry, result.with(order.segments()))
                .setIfAbsent("code", code)
                .setIfAbsent(
                        STATUS,
                        CodeMappingTables.fhir("result-status", reportStatus)
                                .filter(status -> reportStatus.matches("[FPCX]"))
                                .orElse("unknown"))
                .set(STATUS, reportStatus.equals("X") && !obx.peekCode(11).matches("[DW]") ? "cancelled" : "")
                .set("category", category(obx, code, order).stream().toList())
                .set("subject", ResourceUpdate.patient())
                .set("encounter", visit)
                .edit(observation -> observation.setAll(values.deepCopy()));
        Optional.of(context.types().organization(obx.first(23)))
                .filter(laboratory -> !laboratory.isEmpty())
                .ifPresent(laboratory -> entry.edit(observation ->
                        FhirJsonBuilder.replace(observation, "performer", other -> false, List.of(laboratory))));
        parent.ifPresent(
                found -> entry.set("derivedFrom", List.of(found.result().reference())));
        entry.parent().ifPresent(identity -> entry.edit(identity::write));
        return entry;
    }

    private ResourceUpdate identify(
            SegmentGroup result, String orderKey, SegmentGroup order, Optional<ResultLinker.Parent> parent) {
        String code = MappingContext.code(result.value(OBX, 3).or(() -> order.value("OBR", 4)));
        String key = orderKey + "|" + code + "|" + result.head().first(4).text();
        String unique = context.uniqueKey(key);
        return parent.map(found -> new ResourceUpdate("Observation", context.uniqueKey(key + found.keySuffix()))
                        .childOf(found.ofResult(key, unique)))
                .orElseGet(() -> new ResourceUpdate("Observation", unique));
    }

    /** Derives the category from the code, the diagnostic service section (OBR-24) or the presence of a specimen. */
    private Optional<ObjectNode> category(Segment obx, JsonNode code, SegmentGroup order) {
        List<String> loinc = code.path("coding")
                .valueStream()
                .filter(coding -> coding.path("system").asText().equals("http://loinc.org"))
                .map(coding -> coding.path("code").asText())
                .toList();
        String section = order.text("OBR", 24);
        boolean laboratory = order.first("SPM").isPresent()
                || order.value("OBR", 15).isPresent()
                || context.message().code().equals("OUL")
                || (order.first("OBR").isPresent()
                        && section.isEmpty()
                        && !loinc.isEmpty()
                        && !ObxValueMapper.isText(obx));
        Optional<String> category = loinc.stream().anyMatch(VITAL_SIGNS::contains)
                ? Optional.of("vital-signs")
                : CodeMappingTables.fhir("result-category", section)
                        .or(() -> laboratory ? Optional.of("laboratory") : Optional.empty());
        return category.map(name -> FhirJsonBuilder.concept(CodeMappingTables.HL7 + "observation-category", name));
    }
}
