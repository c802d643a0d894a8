package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.concept;
import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Maps advance directives and pregnancies to the Observations that a chart shows as alerts. */
record PatientStatusMapper(CdaTypeMapper types) {
    private static final String ADVANCE_DIRECTIVE = "75320-2";
    private static final String PREGNANCY_STATUS = "82810-3";
    private static final String PREGNANT = "77386006";
    private static final String PREGNANCY_TEMPLATE = "2.16.840.1.113883.10.20.15.3.8";
    private static final String DELIVERY_DATE_TEMPLATE = "2.16.840.1.113883.10.20.15.3.1";
    private static final int DELIVERY_DATE = 297;
    private static final Map<String, String> STATUSES =
            Map.of("active", "final", "aborted", "cancelled", "cancelled", "cancelled");

    static boolean isPregnancy(CdaElement observation) {
        return observation.hasTemplate(PREGNANCY_TEMPLATE)
                || observation.code("code").equals(PREGNANCY_STATUS);
    }

    /** Returns an Observation whose code marks it as an advance directive of the given type. */
    static ObjectNode directive(ObjectNode type) {
        ObjectNode code = type.deepCopy();
        if (!code.path("coding").findValuesAsText("code").contains(ADVANCE_DIRECTIVE)) {
            code.withArrayProperty("coding").add(object("system", CodeSystems.LOINC, "code", ADVANCE_DIRECTIVE));
        }
        if (CdaTypeMapper.name(code).isEmpty()) {
            code.put("text", "Advance directive");
        }
        return object("resourceType", "Observation", "status", "final", "code", code);
    }

    MappingOutcome directive(ClinicalStatement statement) {
        CdaElement element = statement.element();
        ObjectNode type = types.codeable(element.first("code"));
        ObjectNode value = new ObservationMapper(types).value(element.first("value"));
        if (value.isEmpty()) {
            value = object("valueString", types.text(element.first("text")));
        }
        boolean unspecific =
                type.isEmpty() || type.at("/coding/0/code").asText().equals(ADVANCE_DIRECTIVE);
        if (statement.isNegated()) {
            return MappingOutcome.unreadable("The directive is negated, which could mean a refusal or no directive.");
        }
        if (unspecific
                && (value.isEmpty()
                        || AbsenceWording.matches(value.path("valueString").asText()))) {
            return MappingOutcome.unreadable("The entry does not state a directive.");
        }
        ObjectNode resource = directive(type).setAll(value);
        return new MappingOutcome.Mapped(withContext(resource, statement));
    }

    /** Maps a pregnancy observation, and its estimated date of delivery. */
    MappingOutcome pregnancy(ClinicalStatement statement) {
        CdaElement element = statement.element();
        ObjectNode value = types.codeable(element.first("value"));
        if (value.isEmpty()) {
            return MappingOutcome.notAFact("The entry does not state whether the patient is pregnant.");
        }
        if (statement.isNegated()) {
            if (!element.code("value").equals(PREGNANT)) {
                return MappingOutcome.unreadable("The entry negates a status other than pregnant.");
            }
            element.first("value").markMapped();
            value = CodeSystems.snomed("60001007", "Not pregnant");
        }
        ObjectNode status = socialHistory(PREGNANCY_STATUS, "Pregnancy status").set("valueCodeableConcept", value);
        Stream<ObjectNode> dates = element.all("entryRelationship/observation")
                .filter(date -> date.hasTemplate(DELIVERY_DATE_TEMPLATE) || date.hasTemplate(DELIVERY_DATE))
                .filter(date -> !date.isNegated() && !statement.isNegated())
                .map(date -> types.time(date.first("value")))
                .filter(date -> !date.isEmpty())
                .limit(1)
                .map(date ->
                        socialHistory("11778-8", "Estimated date of delivery").put("valueDateTime", date));
        return new MappingOutcome.Mapped(Stream.concat(Stream.of(status), dates)
                .map(resource -> withContext(resource, statement))
                .toList());
    }

    private static ObjectNode socialHistory(String loinc, String name) {
        return object(
                "resourceType", "Observation",
                "category", List.of(concept(CodeSystems.HL7 + "observation-category", "social-history")),
                "code", concept(CodeSystems.LOINC, loinc).put("text", name));
    }

    private ObjectNode withContext(ObjectNode resource, ClinicalStatement statement) {
        CdaElement element = statement.element();
        resource.setAll(object(
                "status", element.first("statusCode").lookUp(STATUSES, "final"), "note", statement.notes(types)));
        return resource.setAll(types.timeChoice("effective", element.first("effectiveTime")));
    }
}
