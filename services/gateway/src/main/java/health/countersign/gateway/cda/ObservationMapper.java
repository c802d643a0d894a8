package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.concept;
import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Maps results and vital signs to Observation, and their organizers to DiagnosticReport, following C-CDA on FHIR. */
record ObservationMapper(CdaTypeMapper types) {
    private static final Map<String, String> STATUSES = Map.of(
            "completed",
            "final",
            "active",
            "preliminary",
            "new",
            "registered",
            "held",
            "registered",
            "suspended",
            "registered",
            "aborted",
            "cancelled",
            "cancelled",
            "cancelled");

    MappingOutcome observation(ClinicalStatement statement) {
        if (statement.isNegated()) {
            return MappingOutcome.notAFact("The observation is negated, which a FHIR Observation cannot express.");
        }
        CdaElement element = statement.element();
        ObjectNode code = types.codeable(element.first("code"), element.first("text"));
        ObjectNode value = element.all("value")
                .map(this::value)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElseGet(() -> object());
        if (code.isEmpty() && value.isEmpty()) {
            return MappingOutcome.unreadable("The observation has neither a code nor a value.");
        }
        if (element.all("value").count() > 1) {
            types.warn(element, "Only the first value of the observation was mapped.");
        }
        CdaElement time = types.period(element.first("effectiveTime")).isEmpty()
                ? statement.wrapper().first("effectiveTime")
                : element.first("effectiveTime");
        ObjectNode resource = object(
                "resourceType", "Observation",
                "status", element.first("statusCode").lookUp(STATUSES, "unknown"),
                "category", List.of(category(statement)),
                "code", code.isEmpty() ? concept(CodeSystems.NULL_FLAVOR, "UNK") : code,
                "dataAbsentReason",
                        value.isEmpty() ? concept(CodeSystems.HL7 + "data-absent-reason", "unknown") : object(),
                "interpretation", types.codeables(element.all("interpretationCode")),
                "method", types.codeable(element.first("methodCode")),
                "bodySite", types.codeable(element.first("targetSiteCode")),
                "referenceRange",
                        element.all("referenceRange/observationRange")
                                .map(this::referenceRange)
                                .toList(),
                "note", statement.notes(types));
        resource.setAll(types.timeChoice("effective", time));
        return new MappingOutcome.Mapped(resource.setAll(value));
    }

    /** Returns the category. A result outside a battery and without a specimen has none, since it could be imaging. */
    private static ObjectNode category(ClinicalStatement statement) {
        String system = CodeSystems.HL7 + "observation-category";
        if (statement.kind() == EntryKind.VITAL) {
            return concept(system, "vital-signs");
        }
        boolean laboratory = statement.wrapper().attribute("classCode").equals("BATTERY")
                || statement.wrapper().first("specimen").exists();
        return laboratory ? concept(system, "laboratory") : object();
    }

    /** Converts a value of any data type to {@code value[x]}. A value that does not fit its type becomes a string. */
    ObjectNode value(CdaElement value) {
        String type = value.attribute("type").replaceFirst(".*:", "");
        String literal = CdaTypeMapper.firstText(
                value.attribute("value"), value.first("translation").attribute("value"));
        if (type.equals("BL") && literal.matches("true|false")) {
            return object("valueBoolean", BooleanNode.valueOf(literal.equals("true")));
        }
        if (type.equals("TS")) {
            return object("valueDateTime", types.time(value));
        }
        if (!literal.isEmpty() && (type.equals("ST") || !CdaTypeMapper.isNumber(literal))) {
            return object(
                    "valueString",
                    (literal + " "
                                    + CdaTypeMapper.firstText(
                                            value.attribute("unit"),
                                            types.text(value.first("translation/originalText"))))
                            .strip());
        }
        if (value.attribute("representation").equals("B64")) {
            types.warn(value, "The value is an embedded file, which only the original document contains.");
            return object();
        }
        return Stream.of(
                        object("valueQuantity", types.quantity(value)),
                        interval(value),
                        object("valueRatio", ratio(value)),
                        object("valueCodeableConcept", types.codeable(value)),
                        object("valueString", types.text(value)))
                .filter(candidate -> !candidate.isEmpty())
                .findFirst()
                .orElseGet(() -> object());
    }

    private ObjectNode ratio(CdaElement value) {
        ObjectNode ratio = object(
                "numerator",
                types.quantity(value.first("numerator")),
                "denominator",
                types.quantity(value.first("denominator")));
        return ratio.size() == 2 ? ratio : object();
    }

    /** Converts an interval with two bounds to a Range, and one with a single bound to a Quantity with a comparator. */
    private ObjectNode interval(CdaElement value) {
        ObjectNode range = types.range(value);
        if (Stream.of("low", "high")
                .anyMatch(side -> !range.has(side)
                        && !value.first(side).attribute("value").isEmpty())) {
            // One bound alone would state another result.
            return object();
        }
        if (range.size() != 1) {
            return object("valueRange", range);
        }
        String bound = range.has("low") ? "low" : "high";
        String comparator = (range.has("low") ? ">" : "<")
                + (value.first(bound).attribute("inclusive").equals("false") ? "" : "=");
        return object("valueQuantity", range.withObjectProperty(bound).put("comparator", comparator));
    }

    /** Converts a reference range. A range for abnormal values keeps its interpretation as its type. */
    private ObjectNode referenceRange(CdaElement range) {
        ObjectNode result = types.range(range.first("value"));
        result.setAll(object(
                "text",
                CdaTypeMapper.firstText(
                        types.text(range.first("text")),
                        result.isEmpty() ? types.text(range.first("value")) : "",
                        range.first("value").attribute("displayName"),
                        (range.first("value").attribute("value") + " "
                                        + range.first("value").attribute("unit"))
                                .strip())));
        return result.isEmpty()
                ? result
                : result.setAll(object("type", types.codeable(range.first("interpretationCode"))));
    }

    /** Maps a result organizer, without its results. Returns empty if the organizer does not name its panel. */
    Optional<ObjectNode> report(CdaElement organizer) {
        ObjectNode code = types.codeable(organizer.first("code"));
        ObjectNode report = object(
                "resourceType",
                "DiagnosticReport",
                "status",
                organizer.first("statusCode").lookUp(STATUSES, "unknown"),
                "code",
                code);
        report.setAll(types.timeChoice("effective", organizer.first("effectiveTime")));
        return code.isEmpty() ? Optional.empty() : Optional.of(report);
    }

    /**
     * Joins the systolic and the diastolic pressure of one organizer into one Observation, as FHIR's vital signs
     * profile requires. The list stays unchanged unless it has exactly one of each, with the same time and status.
     */
    static List<ObjectNode> joinBloodPressure(List<ObjectNode> observations) {
        List<ObjectNode> systolic = withCode(observations, "8480-6");
        List<ObjectNode> diastolic = withCode(observations, "8462-4");
        if (systolic.size() != 1 || diastolic.size() != 1) {
            return observations;
        }
        List<String> own = List.of("code", "valueQuantity", "dataAbsentReason", "interpretation", "referenceRange");
        ObjectNode panel = systolic.get(0).deepCopy().remove(own);
        if (!panel.deepCopy()
                .without("identifier")
                .equals(diastolic.get(0).deepCopy().remove(own).without("identifier"))) {
            return observations;
        }
        panel.set("code", concept(CodeSystems.LOINC, "85354-9").put("text", "Blood pressure"));
        panel.setAll(object(
                "identifier",
                Stream.of(systolic.get(0), diastolic.get(0))
                        .flatMap(part -> part.path("identifier").valueStream())
                        .distinct()
                        .toList()));
        panel.putArray("component")
                .add(systolic.get(0).deepCopy().retain(own))
                .add(diastolic.get(0).deepCopy().retain(own));
        return Stream.concat(
                        Stream.of(panel),
                        observations.stream().filter(other -> !systolic.contains(other) && !diastolic.contains(other)))
                .toList();
    }

    private static List<ObjectNode> withCode(List<ObjectNode> observations, String code) {
        return observations.stream()
                .filter(observation ->
                        observation.at("/code/coding/0/code").asText().equals(code))
                .toList();
    }
}
