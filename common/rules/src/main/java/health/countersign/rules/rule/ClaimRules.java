package health.countersign.rules.rule;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.TimeRange;
import health.countersign.rules.CardEntry;
import health.countersign.rules.CardState;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.resource.CareCitations;
import health.countersign.rules.resource.CitedEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules that check that a claim bills confirmed care, cites that care and describes it accurately. */
public final class ClaimRules {
    private static final String CLAIM = "Claim";
    private static final List<String> VISITS = List.of("item.encounter");
    private static final List<String> BILLED =
            List.of("procedure.procedureReference", "prescription", "supportingInfo.valueReference");
    private static final Duration PERIOD_TOLERANCE = Duration.ofDays(2);

    private ClaimRules() {}

    /**
     * Reports a claim that bills no care on this card. Laboratories, dentists and pharmacies do bill care that is on no
     * card. Preauthorizations and predeterminations are exempt, because they bill nothing yet.
     */
    public static ReviewRule billsCare() {
        return claimRule(
                "claim-without-care",
                "The claim does not bill for any care that is recorded on this card.",
                (claim, change, card) -> DuplicateClaimDetector.isBill(claim.resource())
                                && UniquenessKeys.of(claim, change).isEmpty()
                        ? Stream.of("")
                        : Stream.empty());
    }

    /**
     * Requires a citation for all billed care, so that members who cannot read the care can verify that it happened.
     */
    public static ReviewRule citesCare() {
        return claimRule(
                "care-uncited",
                "The claim bills for care without a citation proving that the care was confirmed.",
                (claim, change, card) -> uncited(claim, change, card)
                        .filter(found -> isBilled(found, claim))
                        .map(FoundReference::pointer));
    }

    /**
     * Reports uncited diagnoses and documents. They only support a claim, and not every billing office receives
     * citations for them.
     */
    public static ReviewRule citesSupport() {
        return claimRule(
                "support-uncited",
                "The claim refers to a diagnosis, a document or planned care without a citation as proof.",
                (claim, change, card) -> uncited(claim, change, card)
                        .filter(found -> !isBilled(found, claim))
                        .map(FoundReference::pointer));
    }

    /**
     * Reports cited care that was entered in error, which only readers of the cited section can see. A canceled
     * encounter is accepted, because it may incur a fee.
     */
    public static ReviewRule careNotWithdrawn() {
        return claimRule(
                "care-withdrawn",
                "The claim cites care that is marked as entered in error.",
                (claim, change, card) -> CareCitations.requiredBy(claim.resource())
                        .filter(found -> card.find(found.reference())
                                .filter(care -> care.resource()
                                        .path("status")
                                        .asText("")
                                        .equals("entered-in-error"))
                                .isPresent())
                        .map(FoundReference::pointer));
    }

    /** Reports cited care that has changed since it was cited, which only readers of the cited section can see. */
    public static ReviewRule careCurrent() {
        return claimRule(
                "citation-outdated",
                "The care that the claim cites has been corrected since it was cited.",
                (claim, change, card) -> CareCitations.requiredBy(claim.resource())
                        .filter(found -> isOutdated(found.reference(), change, card))
                        .map(FoundReference::pointer));
    }

    /**
     * Requires that a billed procedure, vaccination or drug has the documented code, if both use the same code system.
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
     * Requires that the care billed with an encounter took place during that encounter, so that it cannot be billed
     * again with another one.
     */
    public static ReviewRule sameVisit() {
        return claimRule(
                "care-of-another-visit",
                "The cited care belongs to a different encounter than the claim.",
                (claim, change, card) -> {
                    Set<String> visits = CareCitations.at(claim.resource(), VISITS)
                            .map(found -> found.reference().id())
                            .collect(Collectors.toSet());
                    return CareCitations.at(claim.resource(), BILLED)
                            .filter(found -> change.findCitation(found.reference())
                                    .flatMap(CitedEntry::encounter)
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
                (claim, change, card) -> CareCitations.at(claim.resource(), VISITS)
                        .filter(found -> change.findCitation(found.reference())
                                .filter(visit -> isOutsideBillablePeriod(claim, visit))
                                .isPresent())
                        .map(FoundReference::pointer));
    }

    /** Requires that a claim replaces only claims of the same provider. */
    public static ReviewRule replacesOwn() {
        return claimRule(
                "replaces-foreign-claim",
                "The claim replaces a claim from a different provider.",
                (claim, change, card) -> ClaimReplacement.priors(claim.resource())
                        .filter(prior -> ClaimReference.find(prior.node(), change, card)
                                .filter(earlier -> !ClaimReplacement.sameProvider(claim.resource(), earlier.resource()))
                                .isPresent())
                        .map(FieldPath.LocatedNode::pointer));
    }

    private static ReviewRule claimRule(String code, String message, ReviewRule.EntryCheck check) {
        return perEntry(
                code,
                message,
                (entry, change, card) -> entry.type().equals(CLAIM) && !entry.isWithdrawn()
                        ? check.pointers(entry, change, card)
                        : Stream.empty());
    }

    private static Stream<FoundReference> uncited(CardEntry claim, ProposedChange change, CardState card) {
        return CareCitations.requiredBy(claim.resource())
                .filter(found -> change.findCitation(found.reference()).isEmpty())
                .filter(found -> !needsNoCitation(found.reference(), change, card));
    }

    /**
     * Returns whether the claim bills the target of the reference. A reference without a type may point to billable
     * care.
     */
    private static boolean isBilled(FoundReference found, CardEntry claim) {
        return DuplicateClaimDetector.isBill(claim.resource())
                && !found.pointer().startsWith("/diagnosis")
                && found.reference().type().map(UniquenessKeys::isBillable).orElse(true);
    }

    /**
     * Returns whether the target is an entry that all readers of the claim can read, and therefore needs no citation.
     */
    private static boolean needsNoCitation(FhirReference reference, ProposedChange change, CardState card) {
        return change.resolve(reference, card)
                .filter(entry -> entry.section() != Section.MEDICAL)
                .isPresent();
    }

    private static boolean isOutdated(FhirReference reference, ProposedChange change, CardState card) {
        return card.find(reference)
                .flatMap(CardEntry::version)
                .flatMap(current -> change.findCitation(reference)
                        .filter(cited -> !cited.change().equals(current)))
                .isPresent();
    }

    /** Returns the clinical entries that an item bills, through its sequence numbers or as the claim's prescription. */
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
        Optional<String> documented = change.findCitation(care).flatMap(CitedEntry::code);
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

    private static boolean isOutsideBillablePeriod(CardEntry claim, CitedEntry visit) {
        Optional<TimeRange> billable = TimeRange.of(claim.resource().path("billablePeriod"));
        Optional<TimeRange> documented = visit.period().flatMap(TimeRange::ofSummary);
        return billable.isPresent()
                && documented.isPresent()
                && billable.get().distance(documented.get()).compareTo(PERIOD_TOLERANCE) > 0;
    }
}
