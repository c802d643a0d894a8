package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Translates IN1 segments into the coverages that the patient presented. Only an insurer is allowed to write a Coverage
 * entry, so these coverages are contained in the Patient (ADR 59).
 */
final class CoverageMapper {
    private static final String EXTENSION = "https://countersign.health/fhir/StructureDefinition/presented-coverage";

    private CoverageMapper() {}

    /** Replaces the coverages that this sender reported earlier. A message without IN1 changes nothing. */
    static void fill(MappingContext context, SegmentGroup group, ResourceUpdate patient) {
        if (group.first("IN1").isEmpty()) {
            return;
        }
        String sender = context.identifiers().defaults().organization() + "|" + context.sender();
        String prefix = "coverage-" + UUID.nameUUIDFromBytes(sender.getBytes(UTF_8)) + "-";
        List<ObjectNode> coverages = new ArrayList<>();
        for (Segment in1 : group.all("IN1")) {
            ObjectNode coverage = coverage(context, in1);
            if (!coverage.isEmpty()) {
                int order = coverages.size() + 1;
                coverages.add(completed(coverage, prefix + order, order));
            }
        }
        if (coverages.isEmpty() && group.all("IN1").stream().noneMatch(CoverageMapper::deletesList)) {
            return;
        }
        List<ObjectNode> extensions = coverages.stream()
                .map(coverage -> FhirJsonBuilder.object(
                        "reference", "#" + coverage.path("id").asText()))
                .map(reference -> FhirJsonBuilder.object("url", EXTENSION, "valueReference", reference))
                .toList();
        patient.edit(resource -> {
            FhirJsonBuilder.replace(
                    resource, "contained", stored -> stored.path("id").asText().startsWith(prefix), coverages);
            FhirJsonBuilder.replace(
                    resource,
                    "extension",
                    stored -> stored.at("/valueReference/reference").asText().startsWith("#" + prefix),
                    extensions);
        });
    }

    private static boolean deletesList(Segment in1) {
        return in1.first(1).isNull() || in1.first(2).isNull() || in1.first(3).isNull();
    }

    private static ObjectNode coverage(MappingContext context, Segment in1) {
        ObjectNode payor = FhirJsonBuilder.object(
                "identifier", context.identifiers().fromCx(in1.first(3), ""), "display", in1.text(4));
        ObjectNode subscriber = FhirJsonBuilder.object(
                "display",
                FhirJsonBuilder.joined(
                        " ", in1.first(16).text(2), in1.first(16).part(1).text(1)));
        Value plan = in1.first(2);
        return context.fill(new ResourceUpdate("Coverage", ""), SegmentGroup.of(in1))
                .addIdentifiers(in1.values(49).stream()
                        .map(member -> context.identifiers().fromCx(member, "MB"))
                        .toList())
                .set("payor", List.of(payor))
                .set("subscriber", subscriber)
                .set(
                        "class",
                        List.of(
                                coverageClass("plan", plan.text(1), plan.text(2)),
                                coverageClass("group", in1.text(8), in1.text(9))))
                .applyTo(FhirJsonBuilder.object());
    }

    /** Adds the elements that FHIR requires. The reference {@code #} points to the containing Patient. */
    private static ObjectNode completed(ObjectNode coverage, String id, int order) {
        ObjectNode required = FhirJsonBuilder.object(
                "resourceType",
                "Coverage",
                "id",
                id,
                "status",
                "active",
                "beneficiary",
                FhirJsonBuilder.object("reference", "#"),
                "order",
                IntNode.valueOf(order),
                "payor",
                List.of(FhirJsonBuilder.unknown()));
        return required.setAll(coverage);
    }

    private static ObjectNode coverageClass(String type, String code, String name) {
        String value = code.isEmpty() ? name : code;
        return value.isEmpty()
                ? FhirJsonBuilder.object()
                : FhirJsonBuilder.object(
                        "type", FhirJsonBuilder.concept(CodeMappingTables.HL7 + "coverage-class", type),
                        "value", value,
                        "name", name);
    }
}
