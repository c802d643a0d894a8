package health.countersign.member.claim;

import health.countersign.fhir.claim.ClaimAccount;
import health.countersign.fhir.claim.ClaimState;
import java.util.Locale;

/** The lists of claims that need a billing office's or an insurer's attention. A claim can be on several lists. */
public enum ReceivableList {
    OPEN,
    UNANSWERED,
    DENIED,
    UNDERPAID,
    OVERDUE,
    OVERPAID,
    ALL;

    /** Returns the list with the given lower-case name, or throws {@link IllegalArgumentException}. */
    public static ReceivableList of(String wire) {
        return valueOf(wire.toUpperCase(Locale.ROOT));
    }

    String wire() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean includes(ClaimAccount account, boolean isPastDue) {
        ClaimState state = account.state();
        return switch (this) {
            case OPEN -> account.balance().signum() != 0 || UNANSWERED.includes(account, isPastDue);
            case UNANSWERED -> state == ClaimState.SUBMITTED || state == ClaimState.REVERSED;
            case DENIED -> state == ClaimState.DENIED || state == ClaimState.REJECTED;
            case UNDERPAID -> state == ClaimState.PAID_IN_PART && account.isUnderpaid();
            case OVERDUE -> isPastDue && account.balance().signum() > 0;
            case OVERPAID -> account.balance().signum() < 0;
            case ALL -> true;
        };
    }
}
