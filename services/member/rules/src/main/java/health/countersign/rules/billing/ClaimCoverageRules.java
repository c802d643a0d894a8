package health.countersign.rules.billing;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FhirReference.Kind;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.TimeRange;
import health.countersign.rules.CardEntry;
import health.countersign.rules.PatientReferenceChecker;
import health.countersign.rules.PatientReferenceChecker.Referent;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Review rules that check the insurance coverage on which a claim or claim response relies. The rules apply only if
 * that Coverage resource is available to the reviewer.
 */
public final class ClaimCoverageRules {
    private static final Set<String> INSURED = Set.of("Claim", "ExplanationOfBenefit", "ClaimResponse");
    private static final String COVERAGE = "Coverage";
    /**
     * The path of a claim's date of service. If the claim has none, the path selects the claim's creation date as the
     * best available estimate.
     */
    private static final FieldPath SERVICE_DATE =
            FieldPath.of("item.servicedDate|item.servicedPeriod|billablePeriod|created");

    private ClaimCoverageRules() {}

    /**
     * Creates the rule that a claim's coverage must have been in force on the date of service. Coverage that ended
     * after that date is accepted.
     */
    public static ReviewRule inForce() {
        return perEntry(
                "coverage-not-in-force",
                "The coverage was not in force on the date of service.",
                (entry, change, card) -> coverages(entry, change, card)
                        .filter(known -> !inForce(known.coverage(), entry.resource()))
                        .map(ReferencedCoverage::pointer));
    }

    /**
     * Checks that the coverage's beneficiary is the patient. A mismatch can be legitimate, because a newborn may be
     * treated under the mother's coverage.
     */
    public static ReviewRule coversPatient() {
        return perEntry(
                "coverage-of-another",
                "The coverage's beneficiary is not this patient.",
                (entry, change, card) -> coverages(entry, change, card)
                        .filter(known -> isOtherPerson(known.coverage().path("beneficiary"), entry, change, card))
                        .map(ReferencedCoverage::pointer));
    }

    private record ReferencedCoverage(String pointer, JsonNode coverage) {}

    /**
     * Returns the Coverage resources that a claim or claim response references. A Coverage is found if it is a
     * contained resource or is on the card. Coverages that are described only in text are skipped.
     */
    private static Stream<ReferencedCoverage> coverages(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        if (!INSURED.contains(entry.type()) || entry.isWithdrawn()) {
            return Stream.empty();
        }
        return FoundReference.at(entry.resource(), "insurance.coverage")
                .flatMap(found -> coverage(found.reference(), entry, change, card)
                        .map(coverage -> new ReferencedCoverage(found.pointer(), coverage))
                        .stream());
    }

    private static Optional<JsonNode> coverage(
            FhirReference reference, CardEntry entry, ProposedChange change, ReviewerCardView card) {
        Optional<JsonNode> known = reference.kind() == Kind.FRAGMENT
                ? FieldPath.contained(entry.resource(), reference.id())
                : change.resolve(reference, card).map(CardEntry::resource);
        return known.filter(coverage -> coverage.path("resourceType").asText("").equals(COVERAGE));
    }

    private static boolean inForce(JsonNode coverage, JsonNode bill) {
        Optional<TimeRange> covered = TimeRange.of(coverage.path("period"));
        String status = coverage.path("status").asText("");
        boolean wasActive = status.equals("active") || (status.equals("cancelled") && covered.isPresent());
        return wasActive
                && (covered.isEmpty()
                        || SERVICE_DATE
                                .all(bill)
                                .flatMap(when -> TimeRange.startOf(when).stream())
                                .allMatch(serviceDate ->
                                        covered.get().distance(serviceDate).isZero()));
    }

    private static boolean isOtherPerson(
            JsonNode beneficiary, CardEntry entry, ProposedChange change, ReviewerCardView card) {
        boolean asInEntry = beneficiary
                .path("reference")
                .equals(entry.resource().path("patient").path("reference"));
        return !asInEntry
                && PatientReferenceChecker.of(change, card)
                        .filter(person -> person.classify(beneficiary) == Referent.ANOTHER)
                        .isPresent();
    }
}
