package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The clinical facts that a claim or a charge states.
 *
 * @param references the clinical entries to which it refers, as {@code Type/id}
 * @param diagnoses one list of {@code system|code} for each diagnosis; the list is empty if there is only a text
 * @param services the procedures, drugs and other billed items, in the form of {@code diagnoses}
 * @param lastDay the last day of the billed care as {@code YYYY-MM-DD}, or an empty string if it is unknown
 */
public record ClaimedFacts(
        List<String> references, List<List<String>> diagnoses, List<List<String>> services, String lastDay) {
    private static final Set<String> TYPES =
            Set.of("Claim", "ChargeItem", "Invoice", "CoverageEligibilityRequest", "ExplanationOfBenefit");
    private static final FieldPath DIAGNOSES =
            FieldPath.of("diagnosis.diagnosisCodeableConcept|item.diagnosis.diagnosisCodeableConcept|reason");
    private static final FieldPath SERVICES = FieldPath.of("procedure.procedureCodeableConcept|item.productOrService"
            + "|item.detail.productOrService|item.detail.subDetail.productOrService|code|productCodeableConcept"
            + "|lineItem.chargeItemCodeableConcept|contained.code|contained.medicationCodeableConcept");
    private static final FieldPath SUPPORTING = FieldPath.of("supportingInfo.code");
    private static final FieldPath DAYS = FieldPath.of("billablePeriod.end|item.servicedDate|item.servicedPeriod.end");
    private static final int DAY_LENGTH = "YYYY-MM-DD".length();

    /** Returns the facts of a resource, or empty if it states none. A response follows its claim instead. */
    static Optional<ClaimedFacts> in(JsonNode resource) {
        if (!TYPES.contains(resource.path("resourceType").asText())
                || resource.path("claim").has("reference")) {
            return Optional.empty();
        }
        Stream<JsonNode> reasonsForVisit = SUPPORTING
                .all(resource)
                .filter(concept -> ClinicalCode.tokens(concept).stream()
                        .map(ClinicalCode::of)
                        .anyMatch(ClinicalCode::isIcd10));
        ClaimedFacts facts = new ClaimedFacts(
                FoundReference.in(resource)
                        .map(FoundReference::reference)
                        .filter(ClaimedFacts::mayBeClinical)
                        .map(FhirReference::text)
                        .distinct()
                        .toList(),
                concepts(Stream.concat(DIAGNOSES.union(resource), reasonsForVisit)),
                concepts(SERVICES.union(resource)),
                lastDay(resource));
        return Optional.of(facts)
                .filter(any -> !Stream.of(facts.references, facts.diagnoses, facts.services)
                        .allMatch(List::isEmpty));
    }

    private static String lastDay(JsonNode resource) {
        List<String> dates = DAYS.union(resource).map(JsonNode::asText).toList();
        return dates.stream().anyMatch(date -> date.length() < DAY_LENGTH)
                ? ""
                : dates.stream()
                        .map(date -> date.substring(0, DAY_LENGTH))
                        .max(Comparator.naturalOrder())
                        .orElse("");
    }

    /** Returns whether the billed care ended before a FHIR date or dateTime. False if either date is unknown. */
    boolean endsBefore(String date) {
        return !lastDay.isEmpty() && lastDay.compareTo(date.substring(0, Math.min(DAY_LENGTH, date.length()))) < 0;
    }

    private static boolean mayBeClinical(FhirReference reference) {
        ResourceSectionTable sections = ResourceSectionTable.r4();
        return reference.isLocal()
                && reference.type().stream()
                        .allMatch(type -> sections.supports(type) && sections.sectionOf(type) == Section.MEDICAL);
    }

    private static List<List<String>> concepts(Stream<JsonNode> concepts) {
        return concepts.map(ClinicalCode::tokens).distinct().toList();
    }

    Object tree() {
        return Map.of("references", references, "diagnoses", diagnoses, "services", services, "lastDay", lastDay);
    }

    static ClaimedFacts of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new ClaimedFacts(
                        fields.values("references", text -> text),
                        fields.list("diagnoses", ClaimedFacts::strings),
                        fields.list("services", ClaimedFacts::strings),
                        fields.optional("lastDay", day -> day).orElse("")));
    }

    private static List<String> strings(Object tree) {
        return ((List<?>) tree)
                .stream().map(item -> Objects.requireNonNull((String) item)).toList();
    }
}
