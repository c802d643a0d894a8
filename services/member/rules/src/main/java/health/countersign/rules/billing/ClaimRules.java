package health.countersign.rules.billing;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.TimeRange;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.resource.RequiredCitationFinder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Review rules for insurance claims. The rules check three things:
 *
 * <ul>
 *   <li>The billed care is recorded on the patient's card.
 *   <li>The claim includes proof that the care was recorded.
 *   <li>The claim describes the care accurately.
 * </ul>
 */
public final class ClaimRules {
    private static final String CLAIM = "Claim";
    private static final List<String> VISITS = List.of("item.encounter");
    private static final List<String> BILLED =
            List.of("procedure.procedureReference", "prescription", "supportingInfo.valueReference");
    private static final Duration PERIOD_TOLERANCE = Duration.ofDays(2);

    private ClaimRules() {}

    /**
     * Creates the rule that reports a claim that references no billable care on this card. Such a claim can still be
     * legitimate, because laboratories, dentists and pharmacies bill care that is not recorded on any card.
     * Preauthorizations and predeterminations are not reported, because they bill nothing yet.
     */
    public static ReviewRule billsCare() {
        return claimRule(
                "claim-without-care",
                "The claim does not bill for any care that is recorded on this card.",
                (claim, change, card) -> DuplicateClaimDetector.isBill(claim.resource())
                                && UniquenessKeyBuilder.of(claim, change).isEmpty()
                        ? Stream.of("")
                        : Stream.empty());
    }

    /**
     * Requires a citation (proof that a resource was committed) for all billed care. Members who cannot read the
     * medical section can then verify that the care is recorded.
     */
    public static ReviewRule citesCare() {
        return claimRule(
                "care-uncited",
                "The claim bills for care without attaching proof that the care was recorded and countersigned.",
                (claim, change, card) -> uncited(claim, change, card)
                        .filter(found -> isBilled(found, claim))
                        .map(FoundReference::pointer));
    }

    /**
     * Creates the rule that a claim must prove that its referenced diagnoses and documents are on the ledger. Unlike
     * {@link #citesCare}, this rule by default only reports a missing proof and does not block the claim. Diagnoses and
     * documents are only supporting information, and some billing offices cannot obtain the proof.
     */
    public static ReviewRule citesSupport() {
        return claimRule(
                "support-uncited",
                "The claim refers to a diagnosis, a document or planned care without attaching proof that it was"
                        + " recorded.",
                (claim, change, card) -> uncited(claim, change, card)
                        .filter(found -> !isBilled(found, claim))
                        .map(FoundReference::pointer));
    }

    /**
     * Creates the rule that a claim must not bill a clinical resource with the status {@code entered-in-error}. Only
     * reviewers with read access to the resource can check this rule. Billing a canceled encounter is allowed, because
     * a cancellation may incur a fee.
     */
    public static ReviewRule careNotWithdrawn() {
        return claimRule(
                "care-withdrawn",
                "The claim cites care that is marked as entered in error.",
                (claim, change, card) -> RequiredCitationFinder.requiredBy(claim.resource())
                        .filter(found -> card.find(found.reference())
                                .filter(care -> care.resource()
                                        .path("status")
                                        .asText("")
                                        .equals("entered-in-error"))
                                .isPresent())
                        .map(FoundReference::pointer));
    }

    /**
     * Creates the rule that a claim must bill the current version of a clinical resource. A claim carries a proof of
     * one specific version of each billed resource. That proof becomes outdated if the resource is corrected. Only
     * reviewers with read access to the resource can check this rule.
     */
    public static ReviewRule careCurrent() {
        return claimRule(
                "citation-outdated",
                "The care that the claim cites has been corrected since it was cited.",
                (claim, change, card) -> RequiredCitationFinder.requiredBy(claim.resource())
                        .filter(found -> isOutdated(found.reference(), change, card))
                        .map(FoundReference::pointer));
    }

    /**
     * Requires that a claim item has the same code as the procedure, vaccination or drug that it bills. Codes from
     * different code systems are not compared.
     */
    public static ReviewRule sameCode() {
        return claimRule(
                "care-code-differs",
                "The code of a claim item differs from the code of the care that it cites.",
                (claim, change, card) -> FieldPath.of("item")
                        .locate(claim.resource())
                        .filter(item -> billedByItem(claim.resource(), item.node())
                                .anyMatch(reference -> codeDiffers(item.node(), reference, change)))
                        .map(item -> item.pointer() + "/productOrService"));
    }

    /**
     * Requires that a claim lists the encounter in which the billed care took place. Otherwise a provider could bill
     * the same care twice by listing a different encounter in a second claim.
     */
    public static ReviewRule sameVisit() {
        return claimRule(
                "care-of-another-visit",
                "The cited care belongs to a different encounter than the claim.",
                (claim, change, card) -> {
                    Set<String> visits = RequiredCitationFinder.at(claim.resource(), VISITS)
                            .map(found -> found.reference().id())
                            .collect(Collectors.toSet());
                    return RequiredCitationFinder.at(claim.resource(), BILLED)
                            .filter(found -> change.findCitation(found.reference())
                                    .flatMap(DisclosedEntryFields::encounter)
                                    .filter(visit -> !visits.isEmpty()
                                            && !visits.contains(visit.substring(visit.indexOf('/') + 1)))
                                    .isPresent())
                            .map(FoundReference::pointer);
                });
    }

    /** Requires that the billed encounters fall within the claim's billable period. */
    public static ReviewRule sameTime() {
        return claimRule(
                "claim-period-differs",
                "The encounter that the claim cites is outside the claim's billable period.",
                (claim, change, card) -> RequiredCitationFinder.at(claim.resource(), VISITS)
                        .filter(found -> change.findCitation(found.reference())
                                .filter(visit -> isOutsideBillablePeriod(claim, visit))
                                .isPresent())
                        .map(FoundReference::pointer));
    }

    /** Requires that a claim that replaces an earlier claim comes from the same provider as the earlier one. */
    public static ReviewRule replacesOwn() {
        return claimRule(
                "replaces-foreign-claim",
                "The claim replaces a claim from a different provider.",
                (claim, change, card) -> ClaimReplacementFinder.priors(claim.resource())
                        .filter(prior -> isForeign(ReferencedClaimResolver.named(prior.node(), change, card), claim))
                        .map(FieldPath.LocatedNode::pointer));
    }

    private static boolean isForeign(List<CardEntry> named, CardEntry claim) {
        return !named.isEmpty()
                && named.stream()
                        .noneMatch(
                                earlier -> ClaimReplacementFinder.sameProvider(claim.resource(), earlier.resource()));
    }

    private static ReviewRule claimRule(String code, String message, ReviewRule.EntryCheck check) {
        return perEntry(
                code,
                message,
                (entry, change, card) -> entry.type().equals(CLAIM) && !entry.isWithdrawn()
                        ? check.pointers(entry, change, card)
                        : Stream.empty());
    }

    private static Stream<FoundReference> uncited(CardEntry claim, ProposedChange change, ReviewerCardView card) {
        return RequiredCitationFinder.requiredBy(claim.resource())
                .filter(found -> change.findCitation(found.reference()).isEmpty())
                .filter(found -> !needsNoCitation(found.reference(), change, card));
    }

    /**
     * Returns whether the claim charges for the referenced resource, as opposed to mentioning it as supporting
     * information. A resource of unknown type is assumed to be billable.
     */
    private static boolean isBilled(FoundReference found, CardEntry claim) {
        return DuplicateClaimDetector.isBill(claim.resource())
                && !found.pointer().startsWith("/diagnosis")
                && found.reference()
                        .type()
                        .map(UniquenessKeyBuilder::isBillable)
                        .orElse(true);
    }

    /**
     * Returns whether a claim may reference this resource without attaching proof that it exists. This is true for
     * resources outside the card's medical section, because the claim's reviewers can read them directly.
     */
    private static boolean needsNoCitation(FhirReference reference, ProposedChange change, ReviewerCardView card) {
        return change.resolve(reference, card)
                .filter(entry -> entry.section() != Section.MEDICAL)
                .isPresent();
    }

    private static boolean isOutdated(FhirReference reference, ProposedChange change, ReviewerCardView card) {
        return card.find(reference)
                .flatMap(CardEntry::version)
                .flatMap(current -> change.findCitation(reference)
                        .filter(cited -> !cited.change().equals(current)))
                .isPresent();
    }

    /**
     * Returns references to the clinical resources that a claim item bills. These are the resources that the item's
     * {@code procedureSequence} and {@code informationSequence} point to, plus the claim's prescription.
     */
    private static Stream<FhirReference> billedByItem(JsonNode claim, JsonNode item) {
        BiPredicate<JsonNode, String> named = (entry, sequences) -> FieldPath.of(sequences)
                .all(item)
                .anyMatch(sequence ->
                        sequence.asText().equals(entry.path("sequence").asText("")));
        Stream<JsonNode> procedures = FieldPath.of("procedure")
                .all(claim)
                .filter(entry -> named.test(entry, "procedureSequence"))
                .map(entry -> entry.path("procedureReference"));
        Stream<JsonNode> information = FieldPath.of("supportingInfo")
                .all(claim)
                .filter(entry -> named.test(entry, "informationSequence"))
                .map(entry -> entry.path("valueReference"));
        return Stream.of(procedures, information, Stream.of(claim.path("prescription")))
                .flatMap(nodes -> nodes)
                .map(node -> FhirReference.of(node.path("reference").asText("")))
                .filter(FhirReference::isLocal);
    }

    private static boolean codeDiffers(JsonNode item, FhirReference care, ProposedChange change) {
        Optional<String> documented = change.findCitation(care).flatMap(DisclosedEntryFields::code);
        List<String> billed = FieldPath.of("productOrService.coding")
                .all(item)
                .map(coding -> coding.path("system").asText("") + "|"
                        + coding.path("code").asText(""))
                .toList();
        return documented
                .filter(code -> !billed.contains(code))
                .filter(code -> billed.stream().anyMatch(other -> system(other).equals(system(code))))
                .isPresent();
    }

    private static String system(String code) {
        return code.substring(0, code.lastIndexOf('|'));
    }

    private static boolean isOutsideBillablePeriod(CardEntry claim, DisclosedEntryFields visit) {
        Optional<TimeRange> billable = TimeRange.of(claim.resource().path("billablePeriod"));
        Optional<TimeRange> documented = visit.period().flatMap(TimeRange::ofSummary);
        return billable.isPresent()
                && documented.isPresent()
                && billable.get().distance(documented.get()).compareTo(PERIOD_TOLERANCE) > 0;
    }
}
