package health.countersign.rules.rule;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.claim.ClaimResponseReader;
import health.countersign.fhir.claim.ClaimState;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Money;
import health.countersign.fhir.value.TimeRange;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.RuleSettings;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Review rules for payments. A payment must be for a known claim and must be recorded only once. The payments for a
 * claim must not exceed the claim's total. A negative amount is a refund or the reversal of a payment.
 */
public final class PaymentRules {
    private static final String NOTICE = "PaymentNotice";
    private static final String RECONCILIATION = "PaymentReconciliation";
    /** The paths of a payment's identifiers, most reliable first. */
    private static final List<String> IDENTIFIER_PATHS =
            List.of("payment.identifier", "payment.reference", "identifier");

    private static final Map<String, PaymentFields> PAYMENT_FIELDS = Map.of(
            NOTICE,
            new PaymentFields("", "request", "amount"),
            RECONCILIATION,
            new PaymentFields("detail", "request", "amount"),
            "ExplanationOfBenefit",
            new PaymentFields("", "claim", "payment.amount"),
            "ClaimResponse",
            new PaymentFields("", "request", "payment.amount"));
    private static final FieldPath PAYMENT_DATE = FieldPath.of("payment.date|paymentDate|created");

    private PaymentRules() {}

    /** Requires that a payment refers to a claim on the card. */
    public static ReviewRule claimExists() {
        return perEntry(
                "payment-names-no-claim",
                "The payment does not refer to a claim on the card.",
                (entry, change, card) -> unresolvedClaims(entry, change, card));
    }

    /** Requires that a payment is recorded only once. */
    public static ReviewRule paidOnce() {
        return noticeRule(
                "paid-twice",
                "This payment has already been recorded for the claim.",
                (notice, change, card) -> ReferencedClaimResolver.othersForSameClaim(notice, change, card)
                                .anyMatch(other -> samePayment(other, notice))
                        ? Stream.of("/payment")
                        : Stream.empty());
    }

    /**
     * Creates the rule that a claim must not be paid after it has been replaced by a corrected claim. Refunds are
     * allowed, and so are payments that predate the corrected claim. A payment from an 835 is allowed too, because its
     * check has been sent, and the provider needs all of its claims to post it.
     */
    public static ReviewRule claimNotReplaced() {
        return perEntry(
                "claim-replaced",
                "The payment is for a claim that has been replaced by another claim.",
                (entry, change, card) -> paidClaims(entry)
                        .filter(request -> ReferencedClaimResolver.find(request.node(), change, card)
                                .flatMap(claim -> ClaimReplacementFinder.of(claim, change, card))
                                .filter(later -> !isBefore(entry.resource(), later.resource()) && !isRemitted(entry))
                                .isPresent())
                        .map(FieldPath.LocatedNode::pointer));
    }

    /**
     * Reports a payment for a canceled claim, and a payment from an 835 for a replaced claim. Both can be legitimate,
     * because the money may have been sent earlier.
     */
    public static ReviewRule claimNotVoided() {
        return perEntry(
                "claim-voided",
                "The payment is for a claim that has been canceled, replaced or marked as entered in error.",
                (entry, change, card) -> paidClaims(entry)
                        .filter(request -> ReferencedClaimResolver.find(request.node(), change, card)
                                .map(claim -> ClaimReplacementFinder.state(claim, change, card))
                                .filter(state -> state == ClaimState.VOIDED || (state.isClosed() && isRemitted(entry)))
                                .isPresent())
                        .map(FieldPath.LocatedNode::pointer));
    }

    private static boolean isRemitted(CardEntry entry) {
        return entry.type().equals("ClaimResponse") && new ClaimResponseReader(entry.resource()).isFromRemittance();
    }

    /** Returns the references to the claims for which an entry records a positive payment. */
    private static Stream<FieldPath.LocatedNode> paidClaims(CardEntry entry) {
        return entry.isWithdrawn() || !PAYMENT_FIELDS.containsKey(entry.type())
                ? Stream.empty()
                : PAYMENT_FIELDS.get(entry.type()).in(entry.resource());
    }

    /** Returns whether a payment was certainly made before a claim was created. */
    private static boolean isBefore(JsonNode payment, JsonNode claim) {
        Optional<TimeRange> paid = PAYMENT_DATE.first(payment).flatMap(TimeRange::of);
        Optional<TimeRange> created = TimeRange.of(claim.path("created"));
        return paid.isPresent()
                && created.isPresent()
                && paid.get().latest().isBefore(created.get().latest())
                && paid.get().earliest().isBefore(created.get().earliest());
    }

    /**
     * The paths at which a resource type stores its payments.
     *
     * @param each the path of the list of payments; empty if the resource itself is the payment
     * @param request the path of the reference to the paid claim
     * @param amount the path of the amount
     */
    private record PaymentFields(String each, String request, String amount) {
        Stream<FieldPath.LocatedNode> in(JsonNode resource) {
            Stream<FieldPath.LocatedNode> parts = each.isEmpty()
                    ? Stream.of(new FieldPath.LocatedNode("", resource))
                    : FieldPath.of(each).locate(resource);
            return parts.filter(part -> FieldPath.of(amount)
                            .first(part.node())
                            .flatMap(Money::of)
                            .filter(paid -> paid.value().signum() > 0)
                            .isPresent())
                    .flatMap(part -> FieldPath.of(request)
                            .locate(part.node())
                            .map(found -> new FieldPath.LocatedNode(part.pointer() + found.pointer(), found.node())));
        }
    }

    /** Requires that the sum of a claim's payments does not exceed its total. */
    public static ReviewRule withinClaim(RuleSettings settings) {
        return noticeRule(
                "payment-exceeds-claim",
                "This payment and earlier payments in the claim's currency together exceed the claim's total.",
                (notice, change, card) ->
                        exceeds(notice, change, card, settings) ? Stream.of("/amount") : Stream.empty());
    }

    /**
     * Reports a payment whose currency differs from the claim's currency, because the paid and claimed amounts then
     * cannot be compared.
     */
    public static ReviewRule sameCurrency() {
        return noticeRule(
                "payment-currency-differs",
                "The payment uses a different currency than the claim's total.",
                (notice, change, card) -> amount(notice)
                        .filter(paid -> total(notice, change, card)
                                .filter(total -> !paid.isComparable(total))
                                .isPresent())
                        .map(paid -> "/amount")
                        .stream());
    }

    private static ReviewRule noticeRule(String code, String message, ReviewRule.EntryCheck check) {
        return perEntry(
                code,
                message,
                (entry, change, card) -> entry.type().equals(NOTICE) && !entry.isWithdrawn()
                        ? check.pointers(entry, change, card)
                        : Stream.empty());
    }

    private static Stream<String> unresolvedClaims(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        if (entry.type().equals(NOTICE)) {
            return isKnown(entry.resource().path("request"), change, card) ? Stream.empty() : Stream.of("/request");
        }
        return entry.type().equals(RECONCILIATION)
                ? FieldPath.of("detail.request")
                        .locate(entry.resource())
                        .filter(request -> !isKnown(request.node(), change, card))
                        .map(FieldPath.LocatedNode::pointer)
                : Stream.empty();
    }

    private static boolean isKnown(JsonNode request, ProposedChange change, ReviewerCardView card) {
        return ReferencedClaimResolver.find(request, change, card).isPresent();
    }

    /**
     * Returns whether two resources record the same payment. If both have identifiers, at least one identifier must
     * match. If either has no identifier, the amount and the date must match.
     */
    private static boolean samePayment(CardEntry one, CardEntry other) {
        Optional<Money> amount = amount(one);
        Optional<Money> otherAmount = amount(other);
        if (amount.isPresent() && otherAmount.isPresent() && amount.get().hasOppositeSign(otherAmount.get())) {
            return false;
        }
        for (String path : IDENTIFIER_PATHS) {
            Set<JsonNode> identifiers = FieldPath.of(path).all(one.resource()).collect(Collectors.toSet());
            Set<JsonNode> others = FieldPath.of(path).all(other.resource()).collect(Collectors.toSet());
            if (!identifiers.isEmpty() && !others.isEmpty()) {
                return !Collections.disjoint(identifiers, others);
            }
        }
        return amount.isPresent()
                && otherAmount
                        .filter(sum -> !sum.differs(amount.get(), BigDecimal.ZERO))
                        .isPresent()
                && one.resource().hasNonNull("paymentDate")
                && one.resource().path("paymentDate").equals(other.resource().path("paymentDate"));
    }

    private static boolean exceeds(
            CardEntry notice, ProposedChange change, ReviewerCardView card, RuleSettings settings) {
        Optional<Money> total = total(notice, change, card);
        Optional<Money> own = amount(notice).filter(paid -> paid.value().signum() > 0);
        if (total.isEmpty() || own.filter(total.get()::isComparable).isEmpty()) {
            return false;
        }
        Money paid = Stream.concat(Stream.of(notice), ReferencedClaimResolver.othersForSameClaim(notice, change, card))
                .flatMap(payment -> amount(payment).stream())
                .filter(total.get()::isComparable)
                .reduce(Money::plus)
                .orElseThrow();
        return paid.exceeds(total.get(), settings.cents());
    }

    private static Optional<Money> amount(CardEntry notice) {
        return Money.of(notice.resource().path("amount"));
    }

    private static Optional<Money> total(CardEntry notice, ProposedChange change, ReviewerCardView card) {
        return ReferencedClaimResolver.of(notice, change, card)
                .flatMap(bill -> Money.of(bill.resource().path("total")));
    }
}
