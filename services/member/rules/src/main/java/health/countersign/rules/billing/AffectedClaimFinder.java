package health.countersign.rules.billing;

import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import java.util.stream.Stream;

/** Finds the stored claims that a proposed entry updates, replaces or records money on. */
public record AffectedClaimFinder(ProposedChange change, ReviewerCardView card) {

    /**
     * Returns the stored version of a Claim, and the claims that it newly replaces. Returns nothing for a request for
     * prior authorization, which has rules of its own.
     */
    public Stream<CardEntry> ofClaim(CardEntry claim) {
        Stream<CardEntry> replaced = ClaimReplacementFinder.newPriors(claim, change, card)
                .flatMap(prior -> ReferencedClaimResolver.named(prior.node(), change, card).stream())
                .filter(earlier ->
                        ClaimReplacementFinder.all(earlier, change, card).anyMatch(claim::equals));
        return Stream.concat(change.replacedVersion(claim, card).stream(), replaced)
                .filter(AffectedClaimFinder::isStoredClaim)
                .filter(stored -> !AuthorizationReview.isRequest(stored));
    }

    /** Returns the claims to which one version of a payment refers. */
    public Stream<CardEntry> ofPayment(CardEntry payment) {
        return ClaimIndex.parts(payment.resource())
                .flatMap(part -> ReferencedClaimResolver.of(part, change, card).stream())
                .filter(AffectedClaimFinder::isStoredClaim)
                .distinct();
    }

    /** Returns the claims that a new Claim replaces. Voided claims are excluded, so their care can be billed again. */
    public Stream<CardEntry> replacedBy(CardEntry claim) {
        return ClaimReplacementFinder.priors(claim.resource())
                .flatMap(prior -> ReferencedClaimResolver.named(prior.node(), change, card).stream())
                .filter(earlier -> !earlier.name().equals(claim.name())
                        && !earlier.isWithdrawn()
                        && ClaimReplacementFinder.all(earlier, change, card).anyMatch(claim::equals));
    }

    /** Returns the claims, invoices, charges or eligibility requests to which a response or a payment refers. */
    public Stream<CardEntry> billsOf(CardEntry result) {
        if (result.type().equals("CoverageEligibilityResponse")) {
            return change
                    .resolve(
                            FhirReference.of(
                                    result.resource().at("/request/reference").asText()),
                            card)
                    .filter(request -> request.type().equals("CoverageEligibilityRequest"))
                    .stream();
        }
        return ClaimIndex.parts(result.resource())
                .flatMap(part -> ReferencedClaimResolver.of(part, change, card).stream())
                .distinct();
    }

    /** Returns whether a part of a response or a payment refers to a bill that is unknown or ambiguous. */
    public boolean hasUnidentifiedBill(CardEntry result) {
        return ClaimIndex.parts(result.resource())
                .filter(part -> Stream.of("request", "claim", "response").anyMatch(part::has))
                .anyMatch(part -> ReferencedClaimResolver.of(part, change, card).isEmpty());
    }

    private static boolean isStoredClaim(CardEntry entry) {
        return entry.type().equals("Claim") && entry.version().isPresent();
    }
}
