package health.countersign.gateway.hl7v2.map;

import static health.countersign.fhir.value.ConfidentialityCodes.RESTRICTED;
import static health.countersign.fhir.value.ConfidentialityCodes.VERY_RESTRICTED;

import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Translates the confidentiality fields of an HL7 v2 message into security labels. A message can add or raise a label,
 * but never lowers or removes one, because many senders fill these fields with a default value.
 */
public final class ConfidentialityMapper {
    private ConfidentialityMapper() {}

    /** Labels documents according to their confidentiality status (TXA-18, HL7 table 0272) and their orders. */
    static void labelDocuments(MappingContext context, SegmentGroup group, List<ResourceUpdate> documents) {
        labelAll(documents, stricter(read(context, group.all("TXA"), 18), read(context, group.all("ORC"), 28)));
    }

    /** Labels a problem and its observations according to the problem's sensitivity (PRB-25). */
    static void labelProblem(MappingContext context, Segment prb, List<ResourceUpdate> entries) {
        labelAll(entries, read(context, List.of(prb), 25));
    }

    /**
     * Returns the label of each order according to its confidentiality code (ORC-28, HL7 table 0177), or an empty
     * string. An order without an ORC takes the label of the preceding order, because senders often write one ORC for
     * several orders.
     */
    static Map<SegmentGroup, String> ofOrders(MappingContext context, List<SegmentGroup> orders) {
        Map<SegmentGroup, String> labels = new HashMap<>();
        String label = "";
        for (SegmentGroup order : orders) {
            label = order.first("ORC").isPresent() ? read(context, order.all("ORC"), 28) : label;
            labels.put(order, label);
        }
        return labels;
    }

    /** Returns the strictest label that any repetition of a field asks for, or an empty string. */
    private static String read(MappingContext context, List<Segment> segments, int field) {
        return segments.stream()
                .flatMap(segment -> segment.values(field).stream().map(value -> switch (code(value)) {
                    case "U", "UC", "N" -> "";
                    case "R", "RE" -> RESTRICTED;
                    case "V", "VR" -> VERY_RESTRICTED;
                    default -> {
                        warnAboutUnknownCode(context, segment, field);
                        yield RESTRICTED;
                    }
                }))
                .reduce("", ConfidentialityMapper::stricter);
    }

    static String stricter(String label, String other) {
        return label.isEmpty() || other.equals(VERY_RESTRICTED) ? other : label;
    }

    /** Labels a charge according to the confidentiality codes (ORC-28) of the orders in its segments. */
    static void labelCharge(MappingContext context, SegmentGroup transaction, ResourceUpdate charge) {
        labelAll(List.of(charge), read(context, transaction.all("ORC"), 28));
    }

    /**
     * Labels the entries that the message writes, except relatives, because the identity section has no labels. An
     * empty label has no effect.
     */
    static void labelAll(List<ResourceUpdate> entries, String label) {
        entries.stream()
                .filter(entry -> !label.isEmpty()
                        && !entry.isReferenceOnly()
                        && !entry.type().equals("RelatedPerson"))
                .forEach(entry -> entry.label(label));
    }

    /** Labels a resource that contains the group's diagnoses if any of them is confidential (DG1-18). */
    static void labelDiagnoses(MappingContext context, SegmentGroup group, ResourceUpdate entry) {
        if (!withIndicator(context, group.all("DG1"), 18).isEmpty()) {
            entry.label(RESTRICTED);
        }
    }

    /**
     * Labels the entries of a message if the patient (PD1-12, ARV), the visit (PV2-22, ARV) or the message
     * itself (MSH-26) is protected.
     */
    static void protectPatient(MappingContext context, SegmentGroup group, List<ResourceUpdate> entries) {
        for (List<String> locations :
                List.of(withIndicator(context, group.all("PD1"), 12), withIndicator(context, group.all("PV2"), 22))) {
            locations.stream().findFirst().ifPresent(location -> protect(context, location, entries, RESTRICTED));
        }
        group.all("ARV").stream()
                .filter(ConfidentialityMapper::restrictsClinicalData)
                .findFirst()
                .ifPresent(arv -> protect(context, arv.location(3), entries, RESTRICTED));
        Segment header = context.message().header();
        protect(context, header.location(26), entries, read(context, List.of(header), 26));
    }

    private static void protect(MappingContext context, String location, List<ResourceUpdate> entries, String label) {
        if (!label.isEmpty()) {
            labelAll(entries, label);
            context.types()
                    .warn(
                            Hl7Error.Code.INTERNAL,
                            location,
                            "All clinical data and charges in this message are labeled restricted. Demographics and"
                                    + " relatives stay shared.");
        }
    }

    /** Returns false for a deleted restriction, and for the values of HL7 table 0717 that spare clinical data. */
    private static boolean restrictsClinicalData(Segment arv) {
        return !code(arv, 2).equals("D") && !code(arv, 3).matches("|NO|OI|DEM|PID-\\d+");
    }

    /** Warns about ARV segments, whose scopes and periods a label cannot express. */
    static void warnAboutAccessRestrictions(MappingContext context, SegmentGroup message) {
        message.first("ARV")
                .ifPresent(arv -> context.types()
                        .warnForAttention(
                                Hl7Error.Code.INTERNAL,
                                arv.location(3),
                                "The scope and period of an access restriction (ARV) are not applied."));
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
                .map(ConfidentialityMapper::code)
                .orElse("");
    }

    /** Falls back to the alternate code and the text, so that a value such as {@code ^Psychiatry} is not overlooked. */
    private static String code(Value value) {
        return IgnoreList.apply("CODE", value).firstPart(1, 4, 2, 5).text().toUpperCase(Locale.ROOT);
    }

    private static void warnAboutUnknownCode(MappingContext context, Segment segment, int field) {
        context.types()
                .warn(
                        Hl7Error.Code.TABLE_VALUE,
                        segment.location(field),
                        "The confidentiality code is unknown, so it was treated as restricted.");
    }

    /** Returns the highest label that any of the segments asks for, whether or not that segment is mapped. */
    public static Optional<String> requestedLabel(List<Segment> segments) {
        Map<String, Integer> fields =
                Map.of("PD1", 12, "PV2", 22, "DG1", 18, "TXA", 18, "PRB", 25, "ORC", 28, "ARV", 3);
        return ConfidentialityCodes.highest(fields.entrySet().stream()
                .flatMap(field -> segments.stream()
                        .filter(segment -> segment.is(field.getKey()))
                        .flatMap(segment -> segment.values(field.getValue()).stream()))
                .map(value -> code(value.peek()))
                .filter(code -> !List.of("U", "UC", "N").contains(code))
                .map(code -> List.of("V", "VR").contains(code) ? VERY_RESTRICTED : RESTRICTED));
    }
}
