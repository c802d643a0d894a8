package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.submit.Submission;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.RequiredCitationFinder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A claim's reference to a clinical entry that needs a citation.
 *
 * @param pointer the JSON pointer to the first occurrence of the reference in the submission
 * @param visits the Encounters for which the entry may be billed, the most likely one first
 */
record CareReference(FhirReference reference, String pointer, List<FhirReference> visits) {
    /** Returns the clinical entries that the submitted claims reference without including a citation. */
    static List<CareReference> uncitedIn(Submission submission) {
        Map<FhirReference, CareReference> uncited = new LinkedHashMap<>();
        for (int index = 0; index < submission.resources().size(); index++) {
            String entry = "/entries/" + index;
            JsonNode claim = submission.resources().get(index);
            RequiredCitationFinder.requiredBy(claim)
                    .filter(found -> !submission.cites(found.reference()))
                    .forEach(found -> uncited.computeIfAbsent(
                            found.reference(),
                            reference -> new CareReference(
                                    reference,
                                    entry + found.pointer(),
                                    ClaimedCareEncounterResolver.of(claim, found))));
        }
        return List.copyOf(uncited.values());
    }

    /** Returns whether the claim only mentions the entry in support, so that reviewers may accept it uncited. */
    boolean isSupporting() {
        return pointer.contains("/diagnosis/") || pointer.contains("/supportingInfo/");
    }

    /** Returns whether the claim certainly does not bill the entry, so that it can be submitted without a citation. */
    boolean isOptional() {
        return pointer.contains("/diagnosis/")
                || (isSupporting()
                        && reference
                                .type()
                                .filter(type -> !UniquenessKeyBuilder.isBillable(type))
                                .isPresent());
    }

    /** Returns the query that names the visit with the given index, or no visit if the claim has none. */
    CitationQuery query(int visit) {
        return new CitationQuery(reference, visits.stream().skip(visit).findFirst());
    }
}
