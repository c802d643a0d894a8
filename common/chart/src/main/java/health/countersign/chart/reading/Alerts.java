package health.countersign.chart.reading;

import static health.countersign.chart.reading.Codings.HL7;
import static health.countersign.chart.reading.Codings.LOINC;
import static health.countersign.chart.reading.Codings.SNOMED;
import static health.countersign.chart.reading.Codings.codesIn;
import static health.countersign.chart.reading.Codings.systemOf;
import static health.countersign.chart.reading.DataTypeFormatter.formatConcept;
import static health.countersign.chart.reading.Texts.enclosed;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.fhir.value.FhirJson.firstPresent;
import static health.countersign.fhir.value.FhirJson.flatten;
import static health.countersign.fhir.value.FhirJson.isTrue;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.ResourceStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** The SNOMED CT codes of cardiopulmonary resuscitation as a treatment. */
    private static final Set<String> CPR = Set.of("89666000", "439569004");

    /** The exact texts of orders and results that state a resuscitation status under a local code. */
    private static final Pattern RESUSCITATION_TEXT = Pattern.compile(
            "dnr(/dni)?|dna(cp)?r|do not (resuscitate|attempt resuscitation)|(code|resuscitation) status|full code",
            Pattern.CASE_INSENSITIVE);

    private static final Set<ResourceStatus> ENDED_STATUSES = Set.of(
            ResourceStatus.INACTIVE,
            ResourceStatus.REJECTED,
            ResourceStatus.REVOKED,
            ResourceStatus.CANCELLED,
            ResourceStatus.ENTERED_IN_ERROR);

    private Alerts() {}

    /** Returns whether a resource is an alert that has not ended. */
    public static boolean isAlert(JsonNode resource, ReadingContext context) {
        return qualifies(resource)
                && !ENDED_STATUSES.contains(ResourceStatus.of(resource))
                && !Resolution.of(resource, context).isPast()
                && (Uncertainty.isDoubted(resource)
                        || !context.hasEnded(firstPresent(
                                resource, "period", "provision/period", "occurrencePeriod", "effectivePeriod")));
    }

    /** Returns whether an Observation can start or end an alert: a resuscitation status or a pregnancy status. */
    public static boolean isStatus(JsonNode observation) {
        return qualifies(observation) || PregnancyStatus.isStated(observation);
    }

    private static boolean qualifies(JsonNode resource) {
        return text(resource, "resourceType").equals("Flag")
                || isAdvanceDirective(resource)
                || concernsResuscitation(resource.path("code"))
                || decidesOnCpr(resource)
                || RESUSCITATION_TEXT
                        .matcher(text(firstPresent(resource, "code/text", "code/coding/0/display")))
                        .matches()
                || concernsResuscitation(resource.path("valueCodeableConcept"));
    }

    /** Returns whether a resource is a Consent that records an advance directive, and so does not control access. */
    public static boolean isAdvanceDirective(JsonNode resource) {
        JsonNode category = resource.path("category");
        return text(resource, "resourceType").equals("Consent")
                && (codesIn(resource.path("scope"), HL7 + "consentscope", "").contains("adr")
                        || codesIn(category, HL7 + "consentcategorycodes").stream()
                                .anyMatch(DIRECTIVE_CATEGORIES::contains)
                        || concernsResuscitation(category)
                        || decidesOnCpr(resource));
    }

    /** Returns the treatments that an advance directive permits or refuses. */
    static List<String> directiveDecisions(JsonNode resource) {
        if (!isAdvanceDirective(resource)) {
            return List.of();
        }
        return provisions(resource)
                .flatMap(provision -> many(provision, "code").stream()
                        .map(concept -> formatDecision(text(provision, "type"), concept)))
                .toList();
    }

    /** A code such as "Not for resuscitation" is already a decision, and gets no prefix that could negate it. */
    private static String formatDecision(String type, JsonNode concept) {
        String name = formatConcept(concept);
        boolean isDecision = concernsResuscitation(concept)
                || RESUSCITATION_TEXT.matcher(name).matches();
        return isDecision ? name : prefixed(enclosed("", Terms.DECISIONS.find(type), ": "), name);
    }

    private static Stream<JsonNode> provisions(JsonNode holder) {
        return many(holder, "provision").stream().flatMap(each -> Stream.concat(Stream.of(each), provisions(each)));
    }

    /** In a privacy consent, a code selects data to share and does not decide on a treatment. */
    private static boolean decidesOnCpr(JsonNode resource) {
        List<String> scopes = codesIn(resource.path("scope"), HL7 + "consentscope", "");
        if (scopes.contains("patient-privacy") || scopes.contains("research")) {
            return false;
        }
        return (isTrue(resource, "doNotPerform") && isCpr(resource.path("code")))
                || provisions(resource)
                        .map(each -> each.path("code"))
                        .anyMatch(code -> isCpr(code) || concernsResuscitation(code));
    }

    private static boolean isCpr(JsonNode concepts) {
        return codesIn(concepts, SNOMED).stream().anyMatch(CPR::contains);
    }

    private static boolean concernsResuscitation(JsonNode concepts) {
        return flatten(many(concepts), "coding").stream()
                .anyMatch(coding -> RESUSCITATION_CODES
                        .getOrDefault(systemOf(coding), Set.of())
                        .contains(text(coding, "code")));
    }
}
