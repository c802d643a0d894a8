package health.countersign.accounts.account;

import health.countersign.accounts.claim.Adjustment;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state and the amounts of one claim, as the postings of its account determine them.
 *
 * @param id the id of the Claim
 * @param payer the payer to which the claim is addressed
 * @param charge the claim's total, or else the sum of its items; empty if the claim states no amount
 * @param paid the payments to the provider, less reversals and refunds
 * @param writtenOff the amount that nobody owes
 * @param balances the open amount of each kind of debtor. The balances of an account's claims add up to its balance.
 * @param decisions the valid decisions of the first payer that has decided; several if it has split the claim
 * @param appeals the provider's appeals, in the order of their arrival
 * @param isUnderpaid whether a decision leaves an amount that is neither written off nor the patient's cost sharing
 * @param isResolved whether a claim that no payer has accepted needs no more work, because nothing is owed for it
 */
public record ClaimSummary(
        String id,
        Debtor payer,
        ClaimState state,
        String currency,
        Optional<BigDecimal> charge,
        BigDecimal paid,
        BigDecimal writtenOff,
        Map<Debtor.Kind, BigDecimal> balances,
        List<ClaimDecision> decisions,
        List<Appeal> appeals,
        boolean isUnderpaid,
        boolean isResolved) {
    public ClaimSummary {
        balances = Map.copyOf(balances);
        decisions = List.copyOf(decisions);
        appeals = List.copyOf(appeals);
    }

    /** Returns the open amount. It is negative if the provider owes a refund, and zero if the charge is unknown. */
    public BigDecimal balance() {
        return balances.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Returns the part of the balance that one kind of debtor owes. */
    public BigDecimal balance(Debtor.Kind kind) {
        return balances.getOrDefault(kind, BigDecimal.ZERO);
    }

    /** Returns the adjustments of the {@link #decisions}, one for each group and reason. */
    public List<Adjustment> adjustments() {
        return ClaimPoster.byReason(decisions);
    }

    /** Returns the amount that the payer has assigned to the patient, whether or not it has been paid since. */
    public BigDecimal patientShare() {
        return Adjustment.sum(adjustments().stream().filter(Adjustment::isPatientShare));
    }

    /** Returns the part of the charge that a payer has left open by splitting the claim, or else zero. */
    public BigDecimal undecidedRest() {
        if (decisions.isEmpty() || state.isClosed()) {
            return BigDecimal.ZERO;
        }
        return decisions.stream()
                .map(decision -> decision.settlement().charge())
                .reduce(charge.orElse(BigDecimal.ZERO), BigDecimal::subtract)
                .max(BigDecimal.ZERO);
    }

    public boolean isAppealed() {
        return appeals.stream().anyMatch(Appeal::isPending);
    }
}
