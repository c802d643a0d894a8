package health.countersign.rules.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.account.PostingType;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import health.countersign.fhir.value.Money;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects that a PaymentNotice or a PaymentReconciliation records a payment of a claim for the second time. */
final class DuplicatePaymentDetector {

    /** The paths of a notice's identifiers, most reliable first. */
    private static final List<String> IDENTIFIER_PATHS =
            List.of("payment.identifier", "payment.reference", "identifier");

    private static final String PAYMENT_DATE = "paymentDate";

    private DuplicatePaymentDetector() {}

    /**
     * Returns whether an earlier entry of the same type records the same payment.
     *
     * @param part the notice, or one detail of the reconciliation
     */
    static boolean isDuplicate(CardEntry entry, JsonNode part, ProposedChange change, ReviewerCardView card) {
        Stream<JsonNode> earlier = ReferencedClaimResolver.earlierForSameClaim(entry, part, change, card)
                .filter(other -> change.precedes(other, entry))
                .map(CardEntry::resource);
        if (entry.type().equals("PaymentNotice")) {
            return earlier.anyMatch(other -> isSameNotice(part, other));
        }
        return earlier.filter(other -> isSameTransfer(entry.resource(), other))
                .flatMap(ClaimIndex::parts)
                .filter(other -> isSameDetail(part, other))
                .anyMatch(other -> ReferencedClaimResolver.billKey(other, change, card)
                        .equals(ReferencedClaimResolver.billKey(part, change, card)));
    }

    /** If both notices have identifiers, at least one must match. Otherwise the amount and the date must match. */
    private static boolean isSameNotice(JsonNode one, JsonNode other) {
        if (compareAmounts(one, other, Money::hasOppositeSign)) {
            return false;
        }
        for (String path : IDENTIFIER_PATHS) {
            Set<JsonNode> identifiers = FieldPath.of(path).all(one).collect(Collectors.toSet());
            Set<JsonNode> others = FieldPath.of(path).all(other).collect(Collectors.toSet());
            if (!identifiers.isEmpty() && !others.isEmpty()) {
                return !Collections.disjoint(identifiers, others);
            }
        }
        return hasSameAmount(one, other)
                && one.hasNonNull(PAYMENT_DATE)
                && one.path(PAYMENT_DATE).equals(other.path(PAYMENT_DATE));
    }

    /** Returns whether two reconciliations have the same check or receipt number and day. A draft moves no money. */
    private static boolean isSameTransfer(JsonNode one, JsonNode other) {
        List<Identifier> theirs = Identifier.at(other, "paymentIdentifier");
        return Identifier.at(one, "paymentIdentifier").stream()
                        .anyMatch(number -> theirs.stream().anyMatch(number::matches))
                && one.path(PAYMENT_DATE).equals(other.path(PAYMENT_DATE))
                && Stream.of(one, other)
                        .noneMatch(each -> each.path("status").asText().equals("draft"));
    }

    /** A receipt has one amount for a claim. A payer's check can have several, and a person can assign equal ones. */
    private static boolean isSameDetail(JsonNode one, JsonNode other) {
        Optional<PostingType> type = PostingType.of(one);
        if (!type.equals(PostingType.of(other))) {
            return false;
        }
        return type.isEmpty()
                ? hasSameAmount(one, other)
                        && Stream.of("identifier", "response")
                                .allMatch(field -> one.path(field).equals(other.path(field)))
                : type.get() == PostingType.PATIENT_PAYMENT && !compareAmounts(one, other, Money::hasOppositeSign);
    }

    private static boolean hasSameAmount(JsonNode one, JsonNode other) {
        return compareAmounts(one, other, (ours, theirs) -> !ours.differs(theirs, BigDecimal.ZERO));
    }

    private static boolean compareAmounts(JsonNode one, JsonNode other, BiPredicate<Money, Money> relation) {
        return Money.of(one.path("amount"))
                .flatMap(ours -> Money.of(other.path("amount")).filter(theirs -> relation.test(ours, theirs)))
                .isPresent();
    }
}
