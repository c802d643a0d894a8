package health.countersign.rules.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.rules.CardEntry;
import health.countersign.rules.LookupKeys;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Searches the card, its linked cards and the proposed change for earlier claims that a proposed claim repeats. */
record DuplicateClaimFinder(CardEntry claim, ProposedChange change, ReviewerCardView card) {

    /** Returns whether an open claim bills the same care, has the same content, or bills the same service. */
    boolean hasDuplicate() {
        Set<String> billed = UniquenessKeyBuilder.of(claim, change);
        return (billed.isEmpty() ? hasCopy() : repeatsCare(billed)) || repeatsService(billed.isEmpty());
    }

    private boolean hasCopy() {
        return anyUnreversed(
                change.activeSiblings(claim, Set.of(LookupKeys.ofContent(claim.resource())), card),
                other -> DuplicateClaimDetector.isCopy(claim.resource(), other));
    }

    private boolean repeatsCare(Set<String> billed) {
        return anyUnreversed(
                change.activeSiblings(claim, UniquenessKeyBuilder.careIds(billed), card)
                        .filter(other -> !Collections.disjoint(UniquenessKeyBuilder.of(other, change), billed)),
                other -> DuplicateClaimDetector.isDuplicate(claim.resource(), other));
    }

    /**
     * Two visits of one card can have the same service on one day. Without a visit, or on linked cards that each have a
     * copy of the visit, only the service identifies the care. An update is not blamed for a repetition that existed
     * before, for example when the cards were linked.
     */
    private boolean repeatsService(boolean billsNoCare) {
        return anyUnreversed(
                change.activeSiblings(claim, LookupKeys.ofServices(claim.resource()), card)
                        .filter(other -> billsNoCare || card.isOnLinkedCard(other) || !refersToCare(other)),
                other -> DuplicateClaimDetector.repeatsService(claim.resource(), other) && !repeatedBefore(other));
    }

    /** The type of an untyped reference in another claim is unknown, so any such reference may be billed care. */
    private static boolean refersToCare(CardEntry other) {
        return !UniquenessKeyBuilder.of(other.resource(), reference -> Optional.of("Procedure"))
                .isEmpty();
    }

    private boolean repeatedBefore(JsonNode other) {
        return change.replacedVersion(claim, card)
                .filter(stored -> !stored.isWithdrawn())
                .filter(stored -> DuplicateClaimDetector.repeatsService(stored.resource(), other))
                .isPresent();
    }

    /** A claim with a negative amount is a reversal. It cancels one duplicate, which can then be submitted again. */
    private boolean anyUnreversed(Stream<CardEntry> related, Predicate<JsonNode> isDuplicate) {
        int open = 0;
        for (CardEntry other : related.toList()) {
            boolean isReversal = DuplicateClaimDetector.isRefund(other.resource());
            if ((isReversal || (change.precedes(other, claim) && isDuplicate.test(other.resource())))
                    && !ClaimReplacementFinder.state(other, change, card).isClosed()) {
                open += isReversal ? -1 : 1;
            }
        }
        return open > 0;
    }
}
