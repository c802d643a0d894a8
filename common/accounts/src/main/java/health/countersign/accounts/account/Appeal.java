package health.countersign.accounts.account;

import health.countersign.accounts.claim.ClaimDecision;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/**
 * A provider's appeal against a payer's decision, and its outcome.
 *
 * @param before the payer's valid decisions before its answer; empty unless it has upheld or changed its decision
 * @param after the payer's valid decisions after its answer; empty under the same condition
 */
public record Appeal(
        PostingSource source, String note, Outcome outcome, List<ClaimDecision> before, List<ClaimDecision> after) {
    /** The result of an appeal. */
    public enum Outcome {
        /** The appealed decision is still valid, and an amount is still open. */
        PENDING,
        /** The payer has decided again, with the same amounts. */
        UPHELD,
        /** The payer has decided again, with other amounts. */
        CHANGED,
        /** The payer has taken back its decision, and has not decided again. */
        REVERSED,
        /** The appeal has ended in another way, usually because nothing is owed anymore. */
        CLOSED;

        public String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Appeal {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    public boolean isPending() {
        return outcome == Outcome.PENDING;
    }

    /** Returns the decisions with which the payer has answered. */
    public List<ClaimDecision> answers() {
        return after.stream().filter(decision -> !before.contains(decision)).toList();
    }

    /** Returns the payment that decisions state, regardless of who receives it. */
    public static BigDecimal paid(List<ClaimDecision> decisions) {
        return decisions.stream().map(each -> each.settlement().paid()).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
