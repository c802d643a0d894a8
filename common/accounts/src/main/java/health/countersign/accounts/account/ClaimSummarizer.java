package health.countersign.accounts.account;

import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimState;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the summary of a claim from the postings of its account.
 *
 * @param earlier the claims that bill the same charge to earlier payers
 * @param later the claims that bill the same charge to later payers
 */
record ClaimSummarizer(PostingJournal journal, BilledClaim claim, List<BilledClaim> earlier, List<BilledClaim> later) {
    ClaimSummary summarize() {
        List<BilledClaim> own = List.of(claim);
        Map<Debtor.Kind, BigDecimal> balances = new EnumMap<>(Debtor.Kind.class);
        journal.debts(own)
                .forEach(debt -> balances.merge(debt.debtor().kind(), journal.balance(debt), BigDecimal::add));
        BigDecimal paid = journal.credited(own, Posting.Kind.PAYMENT);
        return new ClaimSummary(
                claim.id(),
                claim.payerDebt().debtor(),
                isPaid(paid) ? claim.state().after(ClaimState.Event.PAY) : claim.state(),
                claim.currency(),
                claim.charge(),
                paid,
                journal.credited(own, Posting.Kind.ADJUSTMENT),
                balances,
                claim.leadingDecisions(),
                new AppealReader(claim, balance(own).add(balance(later)).signum() > 0).read(),
                isUnderpaid(),
                isResolved());
    }

    /**
     * An accepted claim is paid once nothing is owed on it or on the claims to later payers. Any other claim is paid
     * only by money: a copayment does not answer a claim, and a write-off does not undo a denial.
     */
    private boolean isPaid(BigDecimal paid) {
        if (claim.charge().isEmpty()) {
            return false;
        }
        if (claim.state() == ClaimState.PAID_IN_PART) {
            // A self-pay claim has no decision, and an earlier claim to an insurer can still hold its charge.
            BigDecimal held = claim.leadingDecisions().isEmpty() ? balance(earlier) : BigDecimal.ZERO;
            return held.add(balance(List.of(claim))).add(balance(later)).signum() <= 0;
        }
        boolean isCovered = (claim.isRefused() || hasWriteOff())
                ? paid.compareTo(claim.charge().get()) >= 0
                : balance(List.of(claim)).add(balance(later)).signum() <= 0;
        return isCovered && (paid.signum() > 0 || claim.state() == ClaimState.DENIED);
    }

    private boolean isUnderpaid() {
        List<ClaimDecision> decisions = claim.leadingDecisions();
        if (decisions.isEmpty() || balance(List.of(claim)).signum() <= 0) {
            return false;
        }
        boolean patientOwesMoreThanCostSharing =
                journal.balance(claim.patientDebt()).signum() > 0
                        && ClaimPoster.byReason(decisions).stream()
                                .anyMatch(each -> each.isPatientShare() && !each.isCostSharing());
        return payersOwe().compareTo(claim.undecided()) > 0 || patientOwesMoreThanCostSharing;
    }

    private boolean isResolved() {
        BigDecimal open = balance(earlier).add(balance(List.of(claim))).add(balance(later));
        return claim.charge().filter(charge -> charge.signum() > 0).isPresent()
                && open.signum() <= 0
                && (claim.isRefused() || hasWriteOff());
    }

    private boolean hasWriteOff() {
        return claim.payments().stream()
                .anyMatch(payment -> payment.is(PostingType.WRITE_OFF) && !payment.isWithdrawn());
    }

    private BigDecimal payersOwe() {
        return journal.balance(journal.debts(List.of(claim), Debtor.Kind.PAYER));
    }

    private BigDecimal balance(List<BilledClaim> claims) {
        return journal.balance(journal.debts(claims));
    }
}
