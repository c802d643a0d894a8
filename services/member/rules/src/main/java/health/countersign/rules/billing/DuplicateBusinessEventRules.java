package health.countersign.rules.billing;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.Relationship;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.TouchKey;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Review rules that prevent a business event, such as billing a treatment, from being recorded twice. The rules also
 * check that a change declares exactly the right touches. With correct touches, two changes that record the same event
 * are detected as conflicting.
 */
public final class DuplicateBusinessEventRules {
    private DuplicateBusinessEventRules() {}

    /**
     * Creates the rule that a change must declare all required touches (markers for the items that it modifies). The
     * change needs one touch for each resource that it writes. It also needs one for each business event that these
     * resources record, such as the payment of a claim.
     */
    public static ReviewRule allFactsTouched() {
        return perEntry(
                "fact-untouched",
                "The change modifies an item that its header does not list, so a conflicting change would go"
                        + " undetected.",
                (entry, change, card) -> change.touches().keySet().containsAll(requiredTouches(entry, change))
                        ? Stream.empty()
                        : Stream.of(""));
    }

    /**
     * Requires that a change declares touches (conflict markers) only for the items that it actually modifies. An extra
     * touch would have no effect except to block other changes.
     */
    public static ReviewRule noExtraTouches() {
        String code = "touch-unfounded";
        return new ReviewRule.FunctionRule(
                code, "The change's header lists an item that the change does not modify.", (change, card) -> {
                    Set<String> justified = new HashSet<>();
                    change.entries().forEach(entry -> justified.addAll(requiredTouches(entry, change)));
                    return change.touches().keySet().stream()
                                    .allMatch(name -> justified.contains(name) || isStructural(name))
                            ? Stream.empty()
                            : Stream.of(ReviewFinding.of(code));
                });
    }

    /** Requires that a provider does not bill the same care twice. */
    public static ReviewRule billedOnce() {
        return once(
                "Claim",
                "billed-twice",
                "Another active claim already bills for the same care.",
                DuplicateBusinessEventRules::isDuplicateClaim);
    }

    /** Requires that each payer issues only one explanation of benefit for each part of a claim. */
    public static ReviewRule answeredOnce() {
        return once(
                "ExplanationOfBenefit",
                "answered-twice",
                "The same payer already has an active explanation of benefit for this claim.",
                DuplicateBusinessEventRules::isDuplicateResponse);
    }

    /** Requires that each payer issues only one claim response for each part of a claim. */
    public static ReviewRule respondedOnce() {
        return once(
                "ClaimResponse",
                "responded-twice",
                "The same payer already has an active claim response for this claim.",
                DuplicateBusinessEventRules::isDuplicateResponse);
    }

    @FunctionalInterface
    private interface DuplicateCheck {
        boolean isDuplicate(CardEntry entry, ProposedChange change, ReviewerCardView card);
    }

    private static ReviewRule once(String type, String code, String message, DuplicateCheck check) {
        return perEntry(
                code,
                message,
                (entry, change, card) -> entry.type().equals(type)
                                && !DuplicateClaimDetector.isRefund(entry.resource())
                                && !ClaimReplacementFinder.state(entry, change, card)
                                        .isClosed()
                                && check.isDuplicate(entry, change, card)
                        ? Stream.of("")
                        : Stream.empty());
    }

    private static boolean isDuplicateResponse(CardEntry response, ProposedChange change, ReviewerCardView card) {
        // A payer can decide a request for prior authorization several times, for example after pending it.
        if (AuthorizationReview.of(change, card)
                .filter(review -> review.mayBeDecision(response))
                .isPresent()) {
            return false;
        }
        return DuplicateResponseDetector.isDuplicate(
                response.resource(),
                ReferencedClaimResolver.earlierForSameClaim(response, response.resource(), change, card)
                        .map(CardEntry::resource)
                        .toList(),
                ReferencedClaimResolver.of(response.resource(), change, card)
                        .filter(claim -> claim.type().equals("Claim"))
                        .map(CardEntry::resource)
                        .orElse(MissingNode.getInstance()));
    }

    private static boolean isDuplicateClaim(CardEntry claim, ProposedChange change, ReviewerCardView card) {
        return new DuplicateClaimFinder(claim, change, card).hasDuplicate();
    }

    private static Set<String> requiredTouches(CardEntry entry, ProposedChange change) {
        Set<String> needed = new HashSet<>(Set.of(entry.name()));
        // The touch of a relationship makes all of its concurrent changes conflict.
        if (change.touches().keySet().stream().noneMatch(name -> name.startsWith(Relationship.TOUCH_PREFIX))) {
            needed.addAll(UniquenessKeyBuilder.of(entry, change));
        }
        return needed;
    }

    private static boolean isStructural(String name) {
        return name.equals(TouchKey.CARD) || name.startsWith("keys|") || name.startsWith(Relationship.TOUCH_PREFIX);
    }
}
