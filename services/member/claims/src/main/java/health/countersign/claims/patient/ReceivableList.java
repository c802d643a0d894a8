package health.countersign.claims.patient;

import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.account.Debtor;
import health.countersign.accounts.claim.ClaimState;
import java.util.Locale;

/** The lists of claims that need a billing office's or an insurer's attention. A claim can be on several lists. */
public enum ReceivableList {
    OPEN,
    UNANSWERED,
    DENIED,
    UNDERPAID,
    OVERDUE,
    OVERPAID,
    APPEALED,
    /** The payer's queue: unanswered and appealed claims, and split claims with an open rest. */
    UNDECIDED,
    ALL;

    /** Returns the list with the given lower-case name, or throws {@link IllegalArgumentException}. */
    public static ReceivableList of(String wire) {
        return valueOf(wire.toUpperCase(Locale.ROOT));
    }

    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the field {@code lists} of a row names this list. It omits the lists that combine others. */
    public boolean isNamedInRows() {
        return this != ALL && this != UNDECIDED;
    }

    public boolean includes(ClaimSummary claim, boolean isPastDue) {
        ClaimState state = claim.state();
        return switch (this) {
            case OPEN -> claim.balance().signum() != 0 || UNANSWERED.includes(claim, isPastDue);
            case UNANSWERED -> (state == ClaimState.SUBMITTED || state == ClaimState.REVERSED) && !claim.isResolved();
            case DENIED -> (state == ClaimState.DENIED || state == ClaimState.REJECTED) && !claim.isResolved();
            case UNDERPAID -> state == ClaimState.PAID_IN_PART && claim.isUnderpaid();
            case OVERDUE -> isPastDue && claim.balance().signum() > 0;
            case OVERPAID -> claim.balance().signum() < 0;
            case APPEALED -> claim.isAppealed();
            case UNDECIDED ->
                UNANSWERED.includes(claim, isPastDue)
                        || claim.isAppealed()
                        || (claim.undecidedRest().signum() > 0
                                && claim.balance(Debtor.Kind.PAYER).signum() > 0);
            case ALL -> true;
        };
    }
}
