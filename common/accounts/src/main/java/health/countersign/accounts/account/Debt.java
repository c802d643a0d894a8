package health.countersign.accounts.account;

/**
 * The position in an account that holds the amount that one debtor owes on one claim.
 *
 * @param claim the id of the Claim
 */
public record Debt(String claim, Debtor debtor) {
    boolean isOf(Debtor.Kind kind) {
        return debtor.kind() == kind;
    }
}
