package health.countersign.gateway.hl7v2.feed;

import static health.countersign.gateway.hl7v2.wire.SegmentBuilder.components;
import static health.countersign.gateway.hl7v2.wire.SegmentBuilder.escape;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.hl7v2.map.CodeMappingTables;
import health.countersign.gateway.hl7v2.wire.SegmentBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Maps FHIR resources to HL7 v2 segments. */
final class SegmentMapper {
    private static final String OID = "urn:oid:";
    private static final String IDENTIFIER = "identifier";
    private static final String STATUS = "/status";

    private SegmentMapper() {}

    static String patient(JsonNode patient) {
        return patient(patient, 1);
    }

    /** Returns a PID segment with the given position among the message's PID segments, from 1. */
    static String patient(JsonNode patient, int position) {
        return demographics(patient, position)
                .setRaw(3, String.join("~", identifiers(patient)))
                .toString();
    }

    private static SegmentBuilder demographics(JsonNode patient, int position) {
        boolean deceased = patient.has("deceasedDateTime")
                || patient.path("deceasedBoolean").asBoolean();
        return new SegmentBuilder("PID")
                .set(1, String.valueOf(position))
                .setRaw(
                        5,
                        repetitions(
                                patient.path("name"),
                                name -> components(
                                        name.has("family") ? text(name, "/family") : text(name, "/text"),
                                        text(name, "/given/0"),
                                        name.path("given")
                                                .valueStream()
                                                .skip(1)
                                                .map(JsonNode::asText)
                                                .collect(Collectors.joining(" ")),
                                        text(name, "/suffix/0"),
                                        text(name, "/prefix/0"),
                                        "",
                                        CodeMappingTables.v2("name-use", text(name, "/use")))))
                .set(7, time(text(patient, "/birthDate")))
                .set(8, CodeMappingTables.v2("gender", text(patient, "/gender")))
                .setRaw(
                        11,
                        repetitions(
                                patient.path("address"),
                                address -> components(
                                        Stream.of("/line/0", "/line/1", "/city", "/state", "/postalCode", "/country")
                                                .map(part -> text(address, part))
                                                .toArray(String[]::new))))
                .set(29, time(text(patient, "/deceasedDateTime")))
                .set(30, deceased ? "Y" : "");
    }

    /** Returns a PD1 segment with the protection indicator if any of the resources is labeled, or an empty string. */
    static String protection(Stream<? extends JsonNode> resources) {
        return resources.anyMatch(
                        resource -> ConfidentialityCodes.ofResource(resource).isPresent())
                ? new SegmentBuilder("PD1").set(12, "Y").toString()
                : "";
    }

    /**
     * Returns the PID and MRG segments of a merge, or empty if no identifier distinguishes the two Patients. An
     * identifier that both Patients have is retired only if the replaced Patient has no other.
     */
    static Optional<String> merge(JsonNode survivor, JsonNode replaced) {
        List<String> kept = identifiers(survivor);
        List<String> former = identifiers(replaced);
        List<String> retired = kept.containsAll(former) ? former : without(former, kept);
        List<String> remaining = without(kept, retired);
        return remaining.isEmpty()
                ? Optional.empty()
                : Optional.of(demographics(survivor, 1).setRaw(3, String.join("~", remaining))
                        + protection(Stream.of(survivor, replaced))
                        + new SegmentBuilder("MRG").setRaw(1, String.join("~", retired)));
    }

    private static List<String> without(List<String> identifiers, List<String> excluded) {
        Set<String> lookup = Set.copyOf(excluded);
        return identifiers.stream().filter(each -> !lookup.contains(each)).toList();
    }

    private static List<String> identifiers(JsonNode patient) {
        return patient.has(IDENTIFIER)
                ? patient.path(IDENTIFIER)
                        .valueStream()
                        .map(SegmentMapper::identifier)
                        .toList()
                : List.of(idAsIdentifier(patient));
    }

    /**
     * Puts the HL7 null value into each field that had a value only in the previous segment. An empty field would tell
     * the receiver to keep its stored value.
     */
    static String withDeletions(String segment, String previous) {
        List<String> fields = new ArrayList<>(List.of(segment.replace("\r", "").split("\\|", -1)));
        String[] before = previous.replace("\r", "").split("\\|", -1);
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).isEmpty() && !before[i].isEmpty()) {
                fields.set(i, "\"\"");
            }
        }
        return String.join("|", fields) + "\r";
    }

    /** Returns the PV1 segment for a version of an Encounter. After a move, PV1-6 holds the prior location. */
    static String visit(JsonNode previous, JsonNode encounter) {
        SegmentBuilder visit = visit(encounter);
        if (TriggerEventSelector.hasMoved(previous, encounter)) {
            visit.set(6, text(TriggerEventSelector.location(previous), "/display"));
        }
        return withDeletions(visit.toString(), visit(previous).toString());
    }

    private static SegmentBuilder visit(JsonNode encounter) {
        return new SegmentBuilder("PV1")
                .set(1, "1")
                .set(2, patientClass(encounter))
                .set(3, text(TriggerEventSelector.location(encounter), "/display"))
                .setRaw(
                        19,
                        encounter.at("/identifier/0").has("value")
                                ? identifier(encounter.at("/identifier/0"))
                                : idAsIdentifier(encounter))
                .set(44, time(text(encounter, "/period/start")))
                .set(45, time(text(encounter, "/period/end")));
    }

    private static String patientClass(JsonNode encounter) {
        String code = CodeMappingTables.v2("patient-class", text(encounter, "/class/code"));
        if (!code.isEmpty()) {
            return code;
        }
        if (TriggerEventSelector.isInpatient(encounter)) {
            return "I";
        }
        return TriggerEventSelector.isOutpatient(encounter) ? "O" : "U";
    }

    /**
     * Returns the OBR and OBX segments for a report or a standalone observation. Each result's id is written to the
     * sub-id field (OBX-4), so that the receiver can match a later correction to the original result.
     */
    static String report(JsonNode report, List<ObjectNode> results) {
        String status = report.path("status")
                .asText()
                .replace("amended", "corrected")
                .replace("appended", "corrected")
                .replace("entered-in-error", "cancelled");
        StringBuilder text = new StringBuilder(new SegmentBuilder("OBR")
                .set(1, "1")
                .set(3, text(report, "/id"), "COUNTERSIGN")
                .setRaw(4, concept(report.path("code")))
                .set(7, effective(report))
                .set(22, time(text(report, "/issued")))
                .set(25, CodeMappingTables.v2("report-status", status))
                .toString());
        text.append(note(text(report, "/conclusion")));
        int number = 0;
        for (JsonNode result : results) {
            List<JsonNode> parts =
                    new ArrayList<>(result.path("component").valueStream().toList());
            if (parts.isEmpty()
                    || result.properties().stream()
                            .anyMatch(field -> field.getKey().startsWith("value"))) {
                parts.add(0, result);
            }
            for (int part = 0; part < parts.size(); part++) {
                text.append(result(result, parts.get(part))
                        .set(1, String.valueOf(++number))
                        .set(4, text(result, "/id") + (part == 0 ? "" : "." + part)));
            }
            result.path("note").forEach(note -> text.append(note(text(note, "/text"))));
        }
        List<JsonNode> forms = report.path("presentedForm").valueStream().toList();
        return text + attachments(forms, report.path("code"), number, formStatus(report));
    }

    /** Returns the result status (OBX-11) of a report's documents, which follows the status of the report. */
    private static String formStatus(JsonNode report) {
        String status = text(report, STATUS).replace("partial", "preliminary").replace("appended", "amended");
        String code = CodeMappingTables.v2("result-status", status);
        return code.isEmpty() ? "F" : code;
    }

    private static SegmentBuilder result(JsonNode result, JsonNode part) {
        JsonNode range = part.at("/referenceRange/0");
        String low = text(range, "/low/value");
        String high = text(range, "/high/value");
        String limits =
                low.isEmpty() ? (high.isEmpty() ? "" : "<=" + high) : (high.isEmpty() ? ">=" + low : low + "-" + high);
        return value(new SegmentBuilder("OBX"), part)
                .setRaw(3, concept(part.path("code")))
                .set(7, range.has("text") ? text(range, "/text") : limits)
                .setRaw(
                        8,
                        repetitions(
                                part.path("interpretation"),
                                flag -> escape(CodeMappingTables.v2("interpretation", text(flag, "/coding/0/code")))))
                .set(11, CodeMappingTables.v2("result-status", text(result, STATUS)))
                .set(14, effective(result));
    }

    private static SegmentBuilder value(SegmentBuilder obx, JsonNode part) {
        Map.Entry<String, JsonNode> field = part.properties().stream()
                .filter(each -> each.getKey().startsWith("value"))
                .findFirst()
                .orElse(Map.entry("", MissingNode.getInstance()));
        JsonNode value = field.getValue();
        return switch (field.getKey()) {
            case "valueQuantity" ->
                unit(obx, value)
                        .set(2, value.has("comparator") ? "SN" : "NM")
                        .setRaw(
                                5,
                                value.has("comparator")
                                        ? components(text(value, "/comparator"), text(value, "/value"))
                                        : components(text(value, "/value")));
            case "valueRange" ->
                unit(obx, value.has("low") ? value.path("low") : value.path("high"))
                        .set(2, "NR")
                        .set(5, text(value, "/low/value"), text(value, "/high/value"));
            case "valueRatio" ->
                obx.set(2, "SN")
                        .set(
                                5,
                                text(value, "/numerator/comparator"),
                                text(value, "/numerator/value"),
                                ":",
                                text(value, "/denominator/value"))
                        .set(
                                6,
                                text(value, "/numerator/unit")
                                        + (value.path("denominator").has("unit")
                                                ? "/" + text(value, "/denominator/unit")
                                                : ""));
            case "valueCodeableConcept" -> obx.set(2, "CWE").setRaw(5, concept(value));
            case "valueDateTime" -> obx.set(2, "DTM").set(5, time(value.asText()));
            case "valueInteger" -> obx.set(2, "NM").set(5, value.asText());
            default -> obx.set(2, "FT").set(5, value.isContainerNode() ? value.toString() : value.asText());
        };
    }

    private static SegmentBuilder unit(SegmentBuilder obx, JsonNode quantity) {
        return quantity.has("code")
                ? obx.set(6, text(quantity, "/code"), text(quantity, "/unit"), system(text(quantity, "/system")))
                : obx.set(6, text(quantity, "/unit"));
    }

    /** Returns the TXA and OBX segments of a document. The cancellation of a document (T11) has no content. */
    static String document(JsonNode document, MessageType type) {
        String parent = TriggerEventSelector.replacedDocument(document);
        SegmentBuilder txa = new SegmentBuilder("TXA")
                .set(1, "1")
                .setRaw(2, concept(document.path("type")))
                .set(6, time(text(document, "/date")))
                .set(12, text(document, "/id"), "COUNTERSIGN")
                .set(13, parent, parent.isEmpty() ? "" : "COUNTERSIGN")
                .set(17, text(document, "/docStatus").equals("preliminary") ? "IP" : "AU")
                .set(18, ConfidentialityCodes.ofResource(document).orElse(""));
        if (type == MessageType.T11) {
            return txa.set(19, "CA").toString();
        }
        return txa.set(19, text(document, STATUS).equals("superseded") ? "OB" : "AV")
                + attachments(document.path("content").findValues("attachment"), document.path("type"), 0, "F");
    }

    private static String attachments(List<JsonNode> attachments, JsonNode code, int before, String status) {
        List<JsonNode> inline = attachments.stream()
                .filter(attachment -> attachment.has("data"))
                .toList();
        return IntStream.range(0, inline.size())
                .mapToObj(i -> {
                    String[] type = (inline.get(i).path("contentType").asText("application/octet-stream") + "/")
                            .split("[/;]", -1);
                    return new SegmentBuilder("OBX")
                            .set(1, String.valueOf(before + i + 1))
                            .set(2, "ED")
                            .setRaw(3, concept(code))
                            .set(
                                    5,
                                    "",
                                    type[0],
                                    type[1],
                                    "Base64",
                                    text(inline.get(i), "/data").replaceAll("\\s", ""))
                            .set(11, status)
                            .toString();
                })
                .collect(Collectors.joining());
    }

    private static String note(String text) {
        return text.isEmpty() ? "" : new SegmentBuilder("NTE").set(3, text).toString();
    }

    private static String concept(JsonNode concept) {
        JsonNode coding = concept.at("/coding/0");
        return components(
                text(coding, "/code"),
                coding.has("display") ? text(coding, "/display") : text(concept, "/text"),
                system(text(coding, "/system")));
    }

    private static String system(String address) {
        String name = CodeMappingTables.v2("system", address);
        return name.isEmpty() ? address : name;
    }

    private static String identifier(JsonNode identifier) {
        String system = text(identifier, "/system");
        String authority = system.startsWith(OID)
                ? "&" + escape(system.substring(OID.length())) + "&ISO"
                : "&" + escape(system) + "&URI";
        return escape(text(identifier, "/value")) + "^^^" + (system.isEmpty() ? "" : authority) + "^"
                + escape(text(identifier, "/type/coding/0/code"));
    }

    /**
     * Formats a FHIR resource's id as an HL7 v2 identifier. It is used for resources that have no business identifier.
     */
    private static String idAsIdentifier(JsonNode resource) {
        return components(text(resource, "/id"), "", "", "COUNTERSIGN");
    }

    private static String effective(JsonNode resource) {
        return time(text(resource, "/effectiveDateTime")
                + text(resource, "/effectiveInstant")
                + text(resource, "/effectivePeriod/start"));
    }

    static String time(String fhir) {
        String[] parts = (fhir + "T").split("T", -1);
        return parts[0].replace("-", "")
                + parts[1].replace(":", "").replace("Z", "+0000").replaceFirst("(\\.\\d{4})\\d+", "$1");
    }

    private static String repetitions(JsonNode list, Function<JsonNode, String> writer) {
        return list.valueStream().map(writer).collect(Collectors.joining("~"));
    }

    private static String text(JsonNode node, String pointer) {
        JsonNode value = node.at(pointer);
        return value.isBigDecimal() ? value.decimalValue().toPlainString() : value.asText();
    }
}
