package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.List;
import java.util.Optional;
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
                        .map(specimen -> fromSegment(specimen, orderKey))
                        .toList();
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
