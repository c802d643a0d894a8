package health.countersign.fhir.reading;

import static health.countersign.fhir.reading.Codings.HL7;
import static health.countersign.fhir.reading.Codings.LOINC;
import static health.countersign.fhir.reading.Codings.SNOMED;
import static health.countersign.fhir.reading.Codings.codesIn;
import static health.countersign.fhir.reading.Codings.systemOf;
import static health.countersign.fhir.reading.FhirJson.firstPresent;
import static health.countersign.fhir.reading.FhirJson.flatten;
import static health.countersign.fhir.reading.FhirJson.many;
import static health.countersign.fhir.reading.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Set;

/** Finds the resources that belong at the top of a chart: flags, advance directives and resuscitation status. */
public final class Alerts {
    private static final Set<String> DIRECTIVE_CATEGORIES = Set.of("dnr", "acd", "polst", "hcd");
    /** The codes of a resuscitation status or order, by code system. */
    private static final Map<String, Set<String>> RESUSCITATION_CODES = Map.of(
            SNOMED,
            Set.of("304251008", "304252001", "304253006", "450475007", "450476008"),
            LOINC,
            Set.of("84095-9", "81351-9", "75320-2"),
            "http://hl7.org/fhir/sid/icd-10-cm",
            Set.of("Z66"));

    private static final Set<String> ENDED_STATUSES =
            Set.of("inactive", "rejected", "revoked", "cancelled", "entered-in-error");

    private Alerts() {}

    /** Returns whether a resource is an alert that has not ended. */
    public static boolean isAlert(JsonNode resource, ReadingContext context) {
        boolean qualifies = text(resource, "resourceType").equals("Flag")
                || isAdvanceDirective(resource)
                || concernsResuscitation(resource.path("code"))
                || concernsResuscitation(resource.path("valueCodeableConcept"));
        return qualifies
                && !ENDED_STATUSES.contains(text(resource, "status"))
                && !StatusReader.isInactive(resource)
                && !context.hasEnded(
                        firstPresent(resource, "period", "provision/period", "occurrencePeriod", "effectivePeriod"));
    }

    /** Returns whether a resource is a Consent that records an advance directive, and so does not control access. */
    public static boolean isAdvanceDirective(JsonNode resource) {
        JsonNode category = resource.path("category");
        return text(resource, "resourceType").equals("Consent")
                && (codesIn(resource.path("scope"), HL7 + "consentscope", "").contains("adr")
                        || codesIn(category, HL7 + "consentcategorycodes").stream()
                                .anyMatch(DIRECTIVE_CATEGORIES::contains)
                        || concernsResuscitation(category));
    }

    private static boolean concernsResuscitation(JsonNode concepts) {
        return flatten(many(concepts), "coding").stream()
                .anyMatch(coding -> RESUSCITATION_CODES
                        .getOrDefault(systemOf(coding), Set.of())
                        .contains(text(coding, "code")));
    }
}
