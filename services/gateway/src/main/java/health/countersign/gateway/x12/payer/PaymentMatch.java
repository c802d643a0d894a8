package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.DecisionPrecedence;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A claim of an 835, compared with one stored claim and with the decisions of the same payer on it. */
final class PaymentMatch {

    private final RemittedClaim payment;
    private final StatedClaim stated;
    private final PayerClaim claim;
    private final RemittingPayer payer;
    private final PendingResponses pending;
    private final ServiceLineMatcher lines;
    private final List<ClaimDecision> history;
    private final List<ClaimDecision> unreversed;

    PaymentMatch(RemittedClaim payment, PayerClaim claim, RemittingPayer payer, PendingResponses pending) {
        this.payment = payment;
        this.stated = StatedClaim.of(payment);
        this.claim = claim;
        this.payer = payer;
        this.pending = pending;
        this.lines = new ServiceLineMatcher(stated.lines(), claim);
        this.history = claim.decisionHistory(payer.payer());
        this.unreversed = ClaimDecision.unreversed(history);
    }

    RemittedClaim payment() {
        return payment;
    }

    PayerClaim claim() {
        return claim;
    }

    RemittingPayer payer() {
        return payer;
    }

    /** Returns whether the charge is that of the claim, of a part of it, or of a decision that is reversed. */
    boolean hasFittingCharge() {
        return hasKnownCharge() || isPart();
    }

    /** Returns whether the charge is that of the claim, or of the decision that is reversed. */
    boolean hasKnownCharge() {
        return stated.hasCharge(claim) || reversedDecision().isPresent();
    }

    private boolean isPart() {
        List<BigDecimal> recorded = history.stream()
                .filter(decision -> decision.undoes().isEmpty())
                .map(decision -> decision.settlement().charge().abs())
                .toList();
        return new SplitDetector(stated, claim, recorded, pending.chargesBeside(payment)).isPart();
    }

    /**
     * Returns whether a reversal has a decision to reverse, or a decision has an open charge. If a correction arrives
     * first, the original and its reversal would wait for each other. The reversal is then recorded first.
     */
    boolean fitsDecisions() {
        if (payment.isReversal()) {
            return reversedDecision().isPresent() || (!hasOpenCharge() && pending.hasBlockedDecisionOf(payment));
        }
        return hasOpenCharge()
                || ClaimDecision.inEffect(history).stream()
                        .anyMatch(earlier -> earlier.isReversal() && negatesPayment(earlier) && hasCharge(earlier));
    }

    /** Returns whether this decision needs no reversal of the earlier ones on its charge, as after a denial. */
    boolean fitsByPrecedence() {
        return !payment.isReversal() && hasOpenCharge(conflicting());
    }

    private List<ClaimDecision> conflicting() {
        DecisionPrecedence precedence = payment.precedence();
        return unreversed.stream()
                .filter(earlier -> precedence.conflictsWith(earlier.precedence()))
                .toList();
    }

    private boolean hasOpenCharge() {
        return hasOpenCharge(unreversed);
    }

    private boolean hasOpenCharge(List<ClaimDecision> decisions) {
        BigDecimal open = decisions.stream()
                .map(decision -> decision.settlement().charge())
                .reduce(claim.charge(), BigDecimal::subtract);
        return decisions.isEmpty()
                || (!stated.hasCharge(claim)
                        && payment.charge().abs().compareTo(open) <= 0
                        && (openItems(decisions).isPresent() || billedItems().isEmpty()));
    }

    /** A reversal repeats the charge that the payer has adjudicated, which the provider may have edited since. */
    private Optional<ClaimDecision> reversedDecision() {
        return unreversed.stream()
                .filter(decision -> payment.isReversal() && negatesPayment(decision))
                .filter(decision -> isWhole(decision)
                        ? stated.hasCharge(claim) || isEditedSince()
                        : hasCharge(decision) && isSamePart(decision))
                .min(Comparator.comparing((ClaimDecision decision) -> !hasControlNumber(decision))
                        .thenComparing(decision -> itemsOf(decision).isEmpty()));
    }

    /** Parts can have equal amounts, so a reversal must name its part while it could mean one that is still to come. */
    private boolean isSamePart(ClaimDecision decision) {
        boolean hasOtherItems = !decision.claim().path("item").isEmpty()
                && billedItems().isPresent()
                && itemsOf(decision).isEmpty();
        return !hasOtherItems && (hasControlNumber(decision) || !hasOpenCharge());
    }

    private boolean isEditedSince() {
        return payment.charge().abs().compareTo(claim.charge()) > 0 && stated.hasControlNumber(claim);
    }

    private boolean isWhole(ClaimDecision decision) {
        return decision.settlement().charge().compareTo(claim.charge()) == 0;
    }

    private boolean negatesPayment(ClaimDecision decision) {
        return decision.settlement().paid().add(payment.paid()).signum() == 0;
    }

    private boolean hasCharge(ClaimDecision decision) {
        return decision.settlement().charge().abs().compareTo(payment.charge().abs()) == 0;
    }

    private boolean hasControlNumber(ClaimDecision decision) {
        return decision.response().at("/identifier/0/value").asText().equals(payment.controlNumber());
    }

    /** Returns the item of each line. Returns empty unless each has its own item, and they make up the charge. */
    Optional<List<JsonNode>> items() {
        BigDecimal sum =
                stated.lines().stream().map(ServiceLineMatcher::charge).reduce(BigDecimal.ZERO, BigDecimal::add);
        boolean isWhole = payment.charge().abs().compareTo(claim.charge()) >= 0;
        return (payment.isReversal() ? reversedDecision().flatMap(this::itemsOf) : openItems())
                .or(this::billedItems)
                .filter(items -> sum.compareTo(payment.charge().abs()) == 0)
                .filter(items -> Set.copyOf(items).size() == items.size())
                .filter(items -> !isWhole
                        || items.size() == claim.resource().path("item").size());
    }

    private Optional<List<JsonNode>> billedItems() {
        return lines.match(claim.resource(), List.of());
    }

    /** Prefers undecided items to denied ones. */
    private Optional<List<JsonNode>> openItems() {
        return openItems(unreversed).or(() -> openItems(conflicting()));
    }

    private Optional<List<JsonNode>> openItems(List<ClaimDecision> decisions) {
        return lines.match(
                claim.resource(), decisions.stream().map(ClaimDecision::claim).toList());
    }

    private Optional<List<JsonNode>> itemsOf(ClaimDecision decision) {
        return lines.match(decision.claim(), List.of());
    }
}
