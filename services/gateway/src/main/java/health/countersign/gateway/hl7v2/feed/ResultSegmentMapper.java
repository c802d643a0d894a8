package health.countersign.gateway.hl7v2.feed;

import static health.countersign.gateway.hl7v2.feed.SegmentMapper.concept;
import static health.countersign.gateway.hl7v2.feed.SegmentMapper.repetitions;
import static health.countersign.gateway.hl7v2.feed.SegmentMapper.system;
import static health.countersign.gateway.hl7v2.feed.SegmentMapper.text;
import static health.countersign.gateway.hl7v2.feed.SegmentMapper.time;
import static health.countersign.gateway.hl7v2.wire.SegmentBuilder.components;
import static health.countersign.gateway.hl7v2.wire.SegmentBuilder.escape;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.gateway.hl7v2.map.CodeMappingTables;
import health.countersign.gateway.hl7v2.map.ExtensionUrls;
import health.countersign.gateway.hl7v2.wire.SegmentBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Maps one report, or one standalone Observation, to the segments of an ORU message that follow PID. */
final class ResultSegmentMapper {
    private static final String STATUS = "/status";

    private final ReportDetails details;
    private final StringBuilder segments = new StringBuilder();
    /** The versions whose content the segments disclose. The strictest of their labels applies to the message. */
    private final List<JsonNode> disclosed = new ArrayList<>();

    private int setId;

    private ResultSegmentMapper(ReportDetails details) {
        this.details = details;
    }

    static String of(ReportCollector.Report report, ReportDetails details) {
        ResultSegmentMapper mapper = new ResultSegmentMapper(details);
        mapper.addOrder(report.order());
        report.results().forEach(mapper::addResult);
        mapper.addDocuments(report.order());
        mapper.addSpecimens();
        return mapper.labels(report.order()) + mapper.segments;
    }

    /** Returns PD1 and ORC for a labeled report. Only ORC-28 can distinguish R from V. */
    private String labels(JsonNode order) {
        return SegmentMapper.protection(disclosed.stream())
                + disclosed.stream()
                        .flatMap(resource -> ConfidentialityCodes.ofResource(resource).stream())
                        .max(Comparator.comparing(ConfidentialityCodes.VERY_RESTRICTED::equals))
                        .map(label -> new SegmentBuilder("ORC")
                                .set(1, "RE")
                                .set(3, text(order, "/id"), "COUNTERSIGN")
                                .set(28, label)
                                .toString())
                        .orElse("");
    }

    private void addOrder(JsonNode order) {
        String status = text(order, STATUS)
                .replaceAll("amended|appended", "corrected")
                .replace("entered-in-error", "cancelled");
        String section = order.path("category")
                .valueStream()
                .flatMap(category -> category.path("coding").valueStream())
                .filter(coding -> system(coding).equals("HL70074"))
                .map(coding -> text(coding, "/code"))
                .findFirst()
                .orElse("");
        disclosed.add(order);
        segments.append(new SegmentBuilder("OBR")
                .set(1, "1")
                .set(3, text(order, "/id"), "COUNTERSIGN")
                .setRaw(4, concept(order.path("code")))
                .set(7, effective(order))
                .set(13, String.join("; ", SegmentMapper.extensions(order, ExtensionUrls.CLINICAL_INFORMATION)))
                .set(22, time(text(order, "/issued")))
                .set(24, section)
                .set(25, CodeMappingTables.v2("report-status", status)));
        List<String> notes = notes(order);
        notes.forEach(this::addNote);
        if (notes.isEmpty() && !notes(details.previous(order)).isEmpty()) {
            addNote("\"\"");
        }
    }

    private static List<String> notes(JsonNode report) {
        return Stream.of(
                        Stream.of(text(report, "/conclusion")),
                        report.path("conclusionCode").valueStream().map(ResultSegmentMapper::label),
                        SegmentMapper.externalAttachments(forms(report)).stream())
                .flatMap(lines -> lines)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private void addResult(JsonNode result) {
        Map<List<String>, SegmentBuilder> current = observations(result);
        JsonNode previous = details.previous(result);
        if (!previous.isMissingNode()) {
            // The receiver would keep a value whose code has changed, or whose component is gone.
            observations(previous).forEach((identity, obx) -> {
                if (!current.containsKey(identity)) {
                    addObx(previous, obx.set(11, "D"));
                }
            });
        }
        // The receiver takes a result with another time for a new measurement, unless it is marked as a correction.
        boolean retimed = text(result, STATUS).equals("final")
                && details.earlierVersions(result).stream()
                        .map(ResultSegmentMapper::effective)
                        .anyMatch(time -> !time.isEmpty() && !time.equals(effective(result)));
        current.values().forEach(obx -> addObx(result, retimed ? obx.set(11, "C") : obx));
        result.path("note").forEach(note -> addNote(text(note, "/text")));
        addNote("No value", label(result.path("dataAbsentReason")));
        result.path("derivedFrom").forEach(this::addSource);
    }

    /** Names the result that a result describes, such as the organism of a susceptibility. */
    private void addSource(JsonNode reference) {
        JsonNode source = details.source(reference);
        String name = source.path("valueString").asText(label(source.path("valueCodeableConcept")));
        if (!name.isEmpty()) {
            disclosed.add(source);
        }
        addNote("Derived from", name.isEmpty() ? text(reference, "/display") : name);
    }

    /**
     * Returns the OBX segments of a result and its components, by code and sub-id. The sub-id (OBX-4) holds the
     * result's id, so that the receiver can match a later correction to the original result.
     */
    private static Map<List<String>, SegmentBuilder> observations(JsonNode result) {
        List<JsonNode> parts =
                new ArrayList<>(result.path("component").valueStream().toList());
        if (parts.isEmpty()
                || result.properties().stream().anyMatch(field -> field.getKey().startsWith("value"))) {
            parts.add(0, result);
        }
        Map<List<String>, SegmentBuilder> observations = new LinkedHashMap<>();
        for (JsonNode part : parts) {
            String subId = text(result, "/id") + (observations.isEmpty() ? "" : "." + observations.size());
            String code = part.at("/code/coding/0/code").asText(label(part.path("code")));
            observations.put(List.of(code, subId), result(result, part).set(4, subId));
        }
        return observations;
    }

    private void addObx(JsonNode result, SegmentBuilder obx) {
        disclosed.add(result);
        segments.append(obx.set(1, String.valueOf(++setId)));
    }

    /** Adds the report's documents. If the change has removed all of them, they are sent as deleted. */
    private void addDocuments(JsonNode report) {
        JsonNode previous = details.previous(report);
        boolean removed = !hasInlineForm(report) && hasInlineForm(previous);
        JsonNode version = removed ? previous : report;
        disclosed.add(version);
        segments.append(SegmentMapper.attachments(
                forms(version), version.path("code"), setId, removed ? "D" : formStatus(report)));
    }

    private static boolean hasInlineForm(JsonNode report) {
        return forms(report).stream().anyMatch(form -> form.has("data"));
    }

    private static List<JsonNode> forms(JsonNode report) {
        return report.path("presentedForm").valueStream().toList();
    }

    private void addSpecimens() {
        int number = 0;
        for (JsonNode specimen : details.specimens()) {
            disclosed.add(specimen);
            segments.append(new SegmentBuilder("SPM")
                    .set(1, String.valueOf(++number))
                    .setRaw(4, concept(specimen.path("type")))
                    .setRaw(8, concept(specimen.at("/collection/bodySite")))
                    .setRaw(14, repetitions(specimen.path("note"), note -> escape(text(note, "/text"))))
                    .set(17, time(text(specimen, "/collection/collectedDateTime")))
                    .setRaw(
                            text(specimen, STATUS).equals("unsatisfactory") ? 21 : 24,
                            repetitions(specimen.path("condition"), SegmentMapper::concept)));
        }
    }

    private void addNote(String label, String text) {
        addNote(text.isEmpty() ? "" : label + ": " + text);
    }

    private void addNote(String text) {
        if (!text.isEmpty()) {
            segments.append(new SegmentBuilder("NTE").set(3, text));
        }
    }

    private static String label(JsonNode concept) {
        return concept.path("text").asText(concept.at("/coding/0/display").asText(text(concept, "/coding/0/code")));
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
                                flag -> escape(flag.at("/coding/0/code").asText(label(flag)))))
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
            case "valueRatio" -> ratio(obx, value);
            case "valueCodeableConcept" -> obx.set(2, "CWE").setRaw(5, concept(value));
            case "valueDateTime" -> obx.set(2, "DTM").set(5, time(value.asText()));
            case "valueTime" -> obx.set(2, "TM").set(5, time("T" + value.asText()));
            case "valuePeriod" -> obx.set(2, "DR").set(5, time(text(value, "/start")), time(text(value, "/end")));
            case "valueInteger" -> obx.set(2, "NM").set(5, value.asText());
            default -> obx.set(2, "FT").set(5, value.isContainerNode() ? value.toString() : value.asText());
        };
    }

    private static SegmentBuilder ratio(SegmentBuilder obx, JsonNode value) {
        return obx.set(2, "SN")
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
    }

    private static SegmentBuilder unit(SegmentBuilder obx, JsonNode quantity) {
        return quantity.has("code")
                ? obx.set(6, text(quantity, "/code"), text(quantity, "/unit"), system(quantity))
                : obx.set(6, text(quantity, "/unit"));
    }

    private static String effective(JsonNode resource) {
        return time(text(resource, "/effectiveDateTime")
                + text(resource, "/effectiveInstant")
                + text(resource, "/effectivePeriod/start"));
    }
}
