package health.countersign.gateway.hl7v2.map;

import static health.countersign.fhir.value.ConfidentialityCodes.RESTRICTED;
import static health.countersign.fhir.value.ConfidentialityCodes.VERY_RESTRICTED;

import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Segment;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Translates the confidentiality fields of an HL7 v2 message into security labels. A message can add or raise a label,
 * but never lowers or removes one, because many senders fill these fields with a default value.
 */
public final class ConfidentialityMapper {
    /** The mapped resource types outside the medical section. Entries of other sections cannot be restricted. */
    private static final Set<String> NON_MEDICAL_TYPES = Set.of("RelatedPerson", "ChargeItem");

    private ConfidentialityMapper() {}

    /** Labels a document according to its confidentiality status (TXA-18, HL7 table 0272). */
    static void labelDocument(MappingContext context, Segment txa, ResourceUpdate document) {
        labelByCode(context, txa, 18, document);
    }

    /** Labels a problem and its observations according to the problem's sensitivity (PRB-25). */
    static void labelProblem(MappingContext context, Segment prb, List<ResourceUpdate> entries) {
        entries.forEach(entry -> labelByCode(context, prb, 25, entry));
    }

    /** Labels the entries of an order according to its confidentiality code (ORC-28, HL7 table 0177). */
    static void labelOrder(MappingContext context, SegmentGroup order, List<ResourceUpdate> entries) {
        order.first("ORC").ifPresent(orc -> entries.forEach(entry -> labelByCode(context, orc, 28, entry)));
    }

    private static void labelByCode(MappingContext context, Segment segment, int field, ResourceUpdate entry) {
        switch (code(segment, field)) {
            case "", "U", "UC", "N" -> {}
            case "R", "RE" -> label(entry, RESTRICTED);
            case "V", "VR" -> label(entry, VERY_RESTRICTED);
            default -> {
                warnAboutUnknownCode(context, segment, field);
                label(entry, RESTRICTED);
            }
        }
    }

    /** Labels a resource that contains the group's diagnoses if any of them is confidential (DG1-18). */
    static void labelDiagnoses(MappingContext context, SegmentGroup group, ResourceUpdate entry) {
        if (!withIndicator(context, group.all("DG1"), 18).isEmpty()) {
            label(entry, RESTRICTED);
        }
    }

    /** Labels the medical entries of a message if the patient (PD1-12) or the visit (PV2-22) is protected. */
    static void protectPatient(MappingContext context, SegmentGroup group, List<ResourceUpdate> entries) {
        for (List<String> locations :
                List.of(withIndicator(context, group.all("PD1"), 12), withIndicator(context, group.all("PV2"), 22))) {
            if (!locations.isEmpty()) {
                entries.stream()
                        .filter(entry -> !entry.isReferenceOnly() && !NON_MEDICAL_TYPES.contains(entry.type()))
                        .forEach(entry -> label(entry, RESTRICTED));
                warn(
                        context,
                        locations.get(0),
                        "Only the clinical data in this message is labeled restricted. Demographics, relatives and"
                                + " charges stay shared.");
            }
        }
    }

    /** Warns about ARV segments, whose policies and scopes have no equivalent label. */
    static void warnAboutAccessRestrictions(MappingContext context, SegmentGroup message) {
        message.first("ARV")
                .ifPresent(arv -> warn(
                        context,
                        arv.location(3),
                        "Access restrictions (ARV) are not applied. Use PD1-12, PV2-22, DG1-18 or TXA-18."));
    }

    /** Returns the locations of the yes/no indicators (HL7 table 0136) that ask for protection. */
    private static List<String> withIndicator(MappingContext context, List<Segment> segments, int field) {
        List<Segment> asking = segments.stream()
                .filter(segment -> !List.of("", "N").contains(code(segment, field)))
                .toList();
        asking.stream()
                .filter(segment -> !code(segment, field).equals("Y"))
                .forEach(segment -> warnAboutUnknownCode(context, segment, field));
        return asking.stream().map(segment -> segment.location(field)).toList();
    }

    private static String code(Segment segment, int field) {
        return segment.values(field).stream()
                .findFirst()
                .map(value -> value.text(1).toUpperCase(Locale.ROOT))
                .orElse("");
    }

    /** Adds the label {@code R} or {@code V} to a resource, unless the resource is already very restricted. */
    public static void label(ResourceUpdate entry, String code) {
        entry.edit(resource -> {
            if (ConfidentialityCodes.ofResource(resource)
                    .filter(VERY_RESTRICTED::equals)
                    .isEmpty()) {
                FhirJsonBuilder.replace(
                        resource,
                        "meta.security",
                        label -> label.path("system").asText().equals(ConfidentialityCodes.SYSTEM),
                        List.of(FhirJsonBuilder.object("system", ConfidentialityCodes.SYSTEM, "code", code)));
            }
        });
    }

    private static void warnAboutUnknownCode(MappingContext context, Segment segment, int field) {
        context.types()
                .warn(
                        Hl7Error.Code.TABLE_VALUE,
                        segment.location(field),
                        "The confidentiality code is unknown, so it was treated as restricted.");
    }

    private static void warn(MappingContext context, String location, String text) {
        context.types().warn(Hl7Error.Code.INTERNAL, location, text);
    }
}
