package health.countersign.accounts.account;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * One change to the amounts in an account.
 *
 * @param id an identifier that depends only on the source, the claim, the kind and the position among such postings
 * @param amount the change to the debt. It is positive for a charge, and negative for a payment or a write-off.
 * @param from the debt that a transfer reduces by the same amount
 * @param reason the payer's group and reason code, such as {@code CO 45}, or the provider's note; can be empty
 * @param reverses the posting that a reversal takes back
 */
public record Posting(
        String id,
        Kind kind,
        PostingSource source,
        Debt debt,
        BigDecimal amount,
        Optional<Debt> from,
        String reason,
        Optional<Posting> reverses) {
    /** The business event that a posting records. */
    public enum Kind {
        CHARGE,
        /** Money that the provider has received, or has refunded. */
        PAYMENT,
        /** An amount that nobody owes. */
        ADJUSTMENT,
        /** An amount that another debtor owes from now on, or that moves to another claim of the account. */
        TRANSFER,
        REVERSAL
    }
}
