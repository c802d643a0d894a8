package health.countersign.gateway.hl7v2.feed;

import static health.countersign.gateway.hl7v2.wire.SegmentBuilder.components;
import static health.countersign.gateway.hl7v2.wire.SegmentBuilder.escape;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.hl7v2.map.CodeMappingTables;
import health.countersign.gateway.hl7v2.map.ExtensionUrls;
import health.countersign.gateway.hl7v2.wire.SegmentBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Maps patients, visits, documents and FHIR data types to HL7 v2. */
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
                .setRaw(11, repetitions(patient.path("address"), SegmentMapper::address))
                .set(29, time(text(patient, "/deceasedDateTime")))
                .set(30, deceased ? "Y" : "");
    }

    private static String address(JsonNode address) {
        return components(
                address.at("/line/0").asText(address.has("city") ? "" : text(address, "/text")),
                address.path("line").valueStream().skip(1).map(JsonNode::asText).collect(Collectors.joining(", ")),
                text(address, "/city"),
                text(address, "/state"),
                text(address, "/postalCode"),
                text(address, "/country"),
                CodeMappingTables.v2("address-use", text(address, "/use")));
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
                .set(45, TriggerEventSelector.isOpen(encounter) ? "" : time(text(encounter, "/period/end")));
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
        List<JsonNode> content = document.path("content").findValues("attachment");
        String external = String.join("\n", externalAttachments(content));
        String notice = external.isEmpty()
                ? ""
                : new SegmentBuilder("OBX")
                        .set(1, "1")
                        .set(2, "FT")
                        .setRaw(3, concept(document.path("type")))
                        .set(5, external)
                        .set(11, "F")
                        .toString();
        return txa.set(19, text(document, STATUS).equals("superseded") ? "OB" : "AV")
                + notice
                + attachments(content, document.path("type"), notice.isEmpty() ? 0 : 1, "F");
    }

    static String attachments(List<JsonNode> attachments, JsonNode code, int before, String status) {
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

    static String concept(JsonNode concept) {
        JsonNode coding = concept.at("/coding/0");
        JsonNode alternate = concept.at("/coding/1");
        String text = text(concept, "/text");
        String display = coding.path("display").asText(text);
        return components(
                text(coding, "/code"),
                display,
                system(coding),
                text(alternate, "/code"),
                text(alternate, "/display"),
                system(alternate),
                "",
                "",
                text.equals(display) ? "" : text);
    }

    /** Returns the string values of an element's extensions that have the given URL. */
    static List<String> extensions(JsonNode element, String url) {
        return element.path("extension")
                .valueStream()
                .filter(extension -> text(extension, "/url").equals(url))
                .map(extension -> text(extension, "/valueString"))
                .toList();
    }

    /** Returns one line for each attachment that a message cannot carry, because it has a URL and no data. */
    static List<String> externalAttachments(List<JsonNode> attachments) {
        return attachments.stream()
                .filter(attachment -> attachment.has("url") && !attachment.has("data"))
                .map(attachment -> "Attachment not included. Open it in the shared record: " + text(attachment, "/url"))
                .toList();
    }

    /** Returns the HL7 v2 name of the system of a Coding or Quantity. */
    static String system(JsonNode coded) {
        String address = coded.path("system").asText(String.join("", extensions(coded, ExtensionUrls.LOCAL_SYSTEM)));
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

    static String time(String fhir) {
        String[] parts = (fhir + "T").split("T", -1);
        return parts[0].replace("-", "")
                + parts[1].replace(":", "").replace("Z", "+0000").replaceFirst("(\\.\\d{4})\\d+", "$1");
    }

    static String repetitions(JsonNode list, Function<JsonNode, String> writer) {
        return list.valueStream().map(writer).collect(Collectors.joining("~"));
    }

    static String text(JsonNode node, String pointer) {
        JsonNode value = node.at(pointer);
        return value.isBigDecimal() ? value.decimalValue().toPlainString() : value.asText();
    }
}
