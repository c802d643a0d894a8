package health.countersign.fhir.claim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state and the amounts of a claim, as its provider accounts for them.
 *
 * @param charge the claim's total, or else the sum of its items; empty if the claim states no amount
 * @param paid the payments to the provider, less reversals and refunds
 * @param adjustments the adjustments of the decision that is in effect, one for each group and reason
 * @param isUnderpaid whether that decision leaves an amount that is neither written off nor the patient's cost sharing
 */
public record ClaimAccount(
        ClaimState state,
        String currency,
        Optional<BigDecimal> charge,
        BigDecimal paid,
        List<Adjustment> adjustments,
        boolean isUnderpaid) {
    public ClaimAccount {
        adjustments = List.copyOf(adjustments);
    }

    /** Computes an account. Each payment is a PaymentNotice or a {@code detail} of a PaymentReconciliation. */
    static ClaimAccount of(JsonNode stored, ClaimState initial, List<JsonNode> responses, List<JsonNode> payments) {
        Optional<BigDecimal> charge = charge(stored);
        JsonNode claim = withTotal(stored, charge, responses);
        String currency = claim.at("/total/currency").asText();
        List<ClaimDecision> decisions = ClaimDecision.of(claim, responses);
        // A second payer repeats the first payer's adjustments, so only its payment is added.
        Optional<ClaimDecision> current = ClaimDecision.unreversed(decisions).stream()
                .min(Comparator.comparing(decision -> !decision.payer().isAddressee()));
        ClaimAccount amounts = new ClaimAccount(
                initial,
                currency,
                charge,
                sumPayments(decisions, payments, currency),
                byReason(current),
                current.map(ClaimDecision::forProvider)
                        .filter(ClaimAccount::fallsShort)
                        .isPresent());
        ClaimState state = initial;
        for (JsonNode response : responses) {
            state = eventWithoutAmounts(claim, new ClaimResponseReader(response))
                    .map(state::after)
                    .orElse(state);
        }
        state = amounts.outcome(current).map(state::after).orElse(state);
        return new ClaimAccount(state, currency, charge, amounts.paid, amounts.adjustments, amounts.isUnderpaid);
    }

    private static Optional<ClaimState.Event> eventWithoutAmounts(JsonNode claim, ClaimResponseReader response) {
        if (!response.isFinal()) {
            return Optional.of(ClaimState.Event.REJECT).filter(event -> response.isRejection());
        }
        return response.isReversal()
                ? Optional.of(ClaimState.Event.REVERSE)
                : Optional.of(ClaimState.Event.ANSWER)
                        .filter(event -> response.settle(claim).isEmpty());
    }

    /** Without a decision, only a full payment counts, because a patient's copayment does not answer a claim. */
    private Optional<ClaimState.Event> outcome(Optional<ClaimDecision> current) {
        if (charge.isEmpty()) {
            // Without a charge, a response can neither pay the claim in full nor imply a denial by its adjustments.
            return current.map(decision ->
                    isDenial(decision) && statesPayment(decision) ? ClaimState.Event.DENY : ClaimState.Event.ANSWER);
        }
        if (balance().signum() <= 0 && (current.isPresent() || paid.signum() > 0)) {
            return Optional.of(ClaimState.Event.PAY);
        }
        return current.map(decision -> isDenial(decision) ? ClaimState.Event.DENY : ClaimState.Event.PAY_IN_PART);
    }

    private boolean isDenial(ClaimDecision decision) {
        return decision.settlement().paid().signum() == 0
                && adjustments.stream().noneMatch(Adjustment::isCostSharing);
    }

    private static boolean statesPayment(ClaimDecision decision) {
        JsonNode response = decision.response();
        return AdjudicationList.amount(response.path("payment"))
                .or(() -> new AdjudicationList(response.findParents("category")).sum(AdjudicationList.BENEFIT))
                .isPresent();
    }

    /** Returns the amount that nobody owes. A denial is never written off, because it can be appealed. */
    public BigDecimal writtenOff() {
        return Adjustment.sum(adjustments.stream().filter(Adjustment::isWriteOff));
    }

    /** Returns the amount that the payer has assigned to the patient. */
    public BigDecimal patientShare() {
        return Adjustment.sum(
                adjustments.stream().filter(adjustment -> adjustment.group().equals(Adjustment.PATIENT)));
    }

    /** Returns the open amount. It is negative if the provider owes a refund, and zero if the charge is unknown. */
    public BigDecimal balance() {
        return state.isClosed()
                ? paid.negate()
                : charge.map(known -> known.subtract(writtenOff()).subtract(paid))
                        .orElse(BigDecimal.ZERO);
    }

    private static boolean fallsShort(Settlement settlement) {
        BigDecimal expected = Adjustment.sum(settlement
                .allAdjustments()
                .filter(adjustment -> adjustment.isWriteOff() || adjustment.isCostSharing()));
        return settlement.paid().add(expected).compareTo(settlement.charge()) < 0;
    }

    /** Returns the claim with a total, which FHIR allows a claim to omit. The default is the sum of its items. */
    public static JsonNode withTotal(JsonNode claim) {
        return withTotal(claim, charge(claim), List.of());
    }

    private static Optional<BigDecimal> charge(JsonNode claim) {
        return AdjudicationList.cents(claim.path("total"))
                .or(() -> claim.path("item")
                        .valueStream()
                        .flatMap(item -> AdjudicationList.cents(item.path("net")).stream())
                        .reduce(BigDecimal::add));
    }

    /** Returns the claim with a total. A claim that has neither a charge nor a currency takes its payer's currency. */
    private static JsonNode withTotal(JsonNode claim, Optional<BigDecimal> charge, List<JsonNode> responses) {
        if (AdjudicationList.cents(claim.path("total")).isPresent()) {
            return claim;
        }
        String currency = Stream.concat(
                        Stream.of(claim.path("total"), claim.path("item")),
                        responses.stream().filter(response -> charge.isEmpty()))
                .flatMap(element -> element.findValuesAsText("currency").stream())
                .findFirst()
                .orElse("");
        ObjectNode copy = claim.deepCopy();
        copy.putObject("total").put("currency", currency).put("value", charge.orElse(BigDecimal.ZERO));
        return copy;
    }

    private static List<Adjustment> byReason(Optional<ClaimDecision> decision) {
        Map<String, Adjustment> sums = new TreeMap<>();
        decision.stream()
                .flatMap(current -> current.forProvider().allAdjustments())
                .forEach(adjustment -> sums.merge(
                        adjustment.group() + adjustment.reason(),
                        adjustment,
                        (one, other) -> new Adjustment(
                                one.group(), one.reason(), one.amount().add(other.amount()))));
        return List.copyOf(sums.values());
    }

    /**
     * Adds up the payments. A response, a notice and a reconciliation with equal amounts describe one payment. A
     * payment that refers to a response is also a part of that response's amount.
     */
    private static BigDecimal sumPayments(List<ClaimDecision> decisions, List<JsonNode> payments, String currency) {
        List<BigDecimal> all = new ArrayList<>();
        decisions.forEach(decision -> all.add(decision.forProvider().paid()));
        Map<Boolean, List<JsonNode>> byKind = payments.stream()
                .filter(payment -> decisions.isEmpty() || !payment.has("response"))
                .filter(payment -> currency.isEmpty()
                        || payment.at("/amount/currency").asText(currency).equals(currency))
                .collect(Collectors.partitioningBy(payment -> payment.has("resourceType")));
        for (List<JsonNode> kind : byKind.values()) {
            List<BigDecimal> amounts = kind.stream()
                    .flatMap(payment -> AdjudicationList.amount(payment).stream())
                    .collect(Collectors.toCollection(ArrayList::new));
            all.forEach(amounts::remove);
            all.addAll(amounts);
        }
        return all.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
