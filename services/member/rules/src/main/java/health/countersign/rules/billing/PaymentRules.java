package health.countersign.rules.billing;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.account.PostingType;
import health.countersign.accounts.claim.Adjustment;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Money;
import health.countersign.fhir.value.TimeRange;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.RuleSettings;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Review rules for payments. A payment must be for a known claim and must be recorded only once. The payments for a
 * claim must not exceed the claim's total. A negative amount is a refund or the reversal of a payment.
 */
public final class PaymentRules {
    private static final String NOTICE = "PaymentNotice";
    private static final String RECONCILIATION = "PaymentReconciliation";
    private static final FieldPath PAID_AMOUNT = FieldPath.of("amount|payment.amount");
    private static final FieldPath PAYMENT_DATE = FieldPath.of("payment.date|paymentDate|created");

    private PaymentRules() {}

    /** Requires that a payment refers to a claim on the card. */
    public static ReviewRule claimExists() {
        return perEntry(
                "payment-names-no-claim",
                "The payment does not refer to a claim on the card.",
                (entry, change, card) -> ClaimIndex.PAYMENT_TYPES.contains(entry.type())
                        ? parts(entry)
                                .filter(part -> entry.type().equals(NOTICE)
                                        || part.node().has("request"))
                                .filter(part -> ReferencedClaimResolver.of(part.node(), change, card)
                                        .isEmpty())
                                .map(part -> requestPointer(entry, part))
                        : Stream.empty());
    }

    /** Requires that a payment is recorded only once. */
    public static ReviewRule paidOnce() {
        return perEntry(
                "paid-twice",
                "This payment has already been recorded for the claim.",
                (entry, change, card) -> ClaimIndex.PAYMENT_TYPES.contains(entry.type()) && !entry.isWithdrawn()
                        ? parts(entry)
                                .filter(part -> DuplicatePaymentDetector.isDuplicate(entry, part.node(), change, card))
                                .map(part -> entry.type().equals(NOTICE) ? "/payment" : part.pointer())
                        : Stream.empty());
    }

    /**
     * Creates the rule that a claim must not be paid after it has been replaced by a corrected claim. Refunds are
     * allowed, and so are payments that predate the corrected claim. A payment from a payer's check is allowed too,
     * because the check has been sent, and the provider needs all of its claims to post it.
     */
    public static ReviewRule claimNotReplaced() {
        return perEntry(
                "claim-replaced",
                "The payment is for a claim that has been replaced by another claim.",
                (entry, change, card) -> claimPayments(entry)
                        .filter(part -> !isFromCheck(entry, part.node()))
                        .filter(part -> ReferencedClaimResolver.of(part.node(), change, card)
                                .flatMap(claim -> ClaimReplacementFinder.of(claim, change, card))
                                .filter(later -> !isBefore(entry.resource(), later.resource()))
                                .isPresent())
                        .map(part -> requestPointer(entry, part)));
    }

    /**
     * Reports a payment for a canceled claim, and a payment from a payer's check for a replaced claim. Both can be
     * legitimate, because the money may have been sent earlier.
     */
    public static ReviewRule claimNotVoided() {
        return perEntry(
                "claim-voided",
                "The payment is for a claim that has been canceled, replaced or marked as entered in error.",
                (entry, change, card) -> claimPayments(entry)
                        .filter(part -> ReferencedClaimResolver.of(part.node(), change, card)
                                .map(claim -> ClaimReplacementFinder.state(claim, change, card))
                                .filter(state -> state == ClaimState.VOIDED
                                        || (state.isClosed() && isFromCheck(entry, part.node())))
                                .isPresent())
                        .map(part -> requestPointer(entry, part)));
    }

    private static boolean isFromCheck(CardEntry entry, JsonNode part) {
        return entry.type().equals("ClaimResponse")
                ? new ClaimResponseReader(part).isFromRemittance()
                : hasPostingType(entry, part, PostingType.CHECK_LINE);
    }

    private static boolean hasPostingType(CardEntry entry, JsonNode part, PostingType type) {
        return entry.type().equals(RECONCILIATION) && PostingType.of(part).equals(Optional.of(type));
    }

    /** Returns the parts of an entry that pay a claim. A patient pays the account, through any of its claims. */
    private static Stream<FieldPath.LocatedNode> claimPayments(CardEntry entry) {
        boolean canPay =
                ClaimIndex.PAYMENT_TYPES.contains(entry.type()) || ClaimIndex.RESPONSE_TYPES.contains(entry.type());
        return !canPay || entry.isWithdrawn()
                ? Stream.empty()
                : parts(entry)
                        .filter(part -> !hasPostingType(entry, part.node(), PostingType.PATIENT_PAYMENT))
                        .filter(part -> PAID_AMOUNT
                                .first(part.node())
                                .flatMap(Money::of)
                                .filter(paid -> paid.value().signum() > 0)
                                .isPresent());
    }

    /** Returns the details of a PaymentReconciliation, or else the resource. */
    private static Stream<FieldPath.LocatedNode> parts(CardEntry entry) {
        return entry.type().equals(RECONCILIATION)
                ? FieldPath.of("detail").locate(entry.resource())
                : Stream.of(new FieldPath.LocatedNode("", entry.resource()));
    }

    private static String requestPointer(CardEntry entry, FieldPath.LocatedNode part) {
        return part.pointer() + "/" + ReferencedClaimResolver.field(entry).orElse("request");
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

    private static boolean exceeds(
            CardEntry notice, ProposedChange change, ReviewerCardView card, RuleSettings settings) {
        Optional<Money> total = total(notice, change, card);
        Optional<Money> own = amount(notice).filter(paid -> paid.value().signum() > 0);
        if (total.isEmpty() || own.filter(total.get()::isComparable).isEmpty()) {
            return false;
        }
        Money paid = Stream.concat(
                        Stream.of(notice),
                        ReferencedClaimResolver.earlierForSameClaim(notice, notice.resource(), change, card))
                .flatMap(payment -> amount(payment).stream())
                .filter(total.get()::isComparable)
                .reduce(Money::plus)
                .orElseThrow();
        return paid.exceeds(total.get(), settings.cents())
                && paid.exceeds(total.get(), settings.cents().add(sharedWithPatient(notice, change, card)));
    }

    /**
     * Returns the patient's share of a claim with several payers. The patient can pay that share at the desk before a
     * later payer pays it too. Both payments are real, and the account shows the refund that is due.
     */
    private static BigDecimal sharedWithPatient(CardEntry notice, ProposedChange change, ReviewerCardView card) {
        CardEntry claim =
                ReferencedClaimResolver.of(notice.resource(), change, card).orElseThrow();
        List<JsonNode> responses = ReferencedClaimResolver.responsesTo(claim, change, card)
                .map(CardEntry::resource)
                .toList();
        Map<String, BigDecimal> byPayer = new HashMap<>();
        for (ClaimDecision decision :
                ClaimDecision.unreversed(ReferencedClaimResolver.decisions(claim.resource(), responses))) {
            BigDecimal share = decision.settlement()
                    .allAdjustments()
                    .filter(adjustment -> adjustment.group().equals(Adjustment.PATIENT))
                    .map(Adjustment::amount)
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
            byPayer.merge(decision.payer().key(), share, BigDecimal::add);
        }
        return byPayer.size() > 1 || claim.resource().path("insurance").size() > 1
                ? byPayer.values().stream().reduce(BigDecimal.ZERO, BigDecimal::max)
                : BigDecimal.ZERO;
    }

    private static Optional<Money> amount(CardEntry notice) {
        return Money.of(notice.resource().path("amount"));
    }

    private static Optional<Money> total(CardEntry notice, ProposedChange change, ReviewerCardView card) {
        return ReferencedClaimResolver.of(notice.resource(), change, card)
                .flatMap(bill -> Money.of(bill.resource().path("total")));
    }
}
