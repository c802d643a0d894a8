package health.countersign.accounts.claim;

import java.math.BigDecimal;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An unpaid part of a charge.
 *
 * @param group the X12 group code, which says who bears the amount: CO, PR, OA or PI
 * @param reason the claim adjustment reason code (CARC)
 */
public record Adjustment(String group, String reason, BigDecimal amount) {
    /** The group of the amounts that the patient owes. */
    public static final String PATIENT = "PR";

    static final String NEGOTIATED_DISCOUNT = "131";

    private static final String EARLIER_PAYER = "23";
    private static final String CAPITATION = "24";

    /**
     * The reasons for a fee schedule (45, P12, P24), multiple procedures (59), a withholding or an incentive under a
     * contract (104, 144, 245), and a reduction by law (223, 237, 253). They are write-offs only in the group CO.
     */
    private static final Set<String> CONTRACT_REASONS =
            Set.of("45", "P12", "P24", "59", "104", "144", "245", "223", "237", "253");

    /**
     * The reasons for capitation, a discount for prompt payment (44), a payment above the charge (94) and a negotiated
     * discount. Payers also report them in the groups OA and PI.
     */
    private static final Set<String> AGREED_REASONS = Set.of(CAPITATION, "44", "94", NEGOTIATED_DISCOUNT);

    /** The reasons for a deductible, coinsurance, a copayment, and a payment that went to the patient. */
    private static final Set<String> COST_SHARING_REASONS = Set.of("1", "2", "3", "100");

    /** Returns the amount that an earlier payer has paid or written off. */
    public static Adjustment ofEarlierPayer(BigDecimal amount) {
        return new Adjustment("OA", EARLIER_PAYER, amount);
    }

    /** Returns whether the provider has agreed not to collect the amount. */
    public boolean isContractual() {
        return (group.equals("CO") && CONTRACT_REASONS.contains(reason))
                || (!group.equals(PATIENT) && AGREED_REASONS.contains(reason));
    }

    /** Returns whether the amount repeats the payments and adjustments of an earlier payer. */
    public boolean isFromEarlierPayer() {
        return reason.equals(EARLIER_PAYER);
    }

    /** Returns whether the payer has assigned the amount to the patient. */
    public boolean isPatientShare() {
        return group.equals(PATIENT) && !isFromEarlierPayer();
    }

    /** Returns whether a fixed payment per member covers the amount. */
    boolean isCapitation() {
        return reason.equals(CAPITATION) && isContractual();
    }

    /** Returns whether the patient owes the amount although the payer has accepted the service. */
    public boolean isCostSharing() {
        return group.equals(PATIENT) && COST_SHARING_REASONS.contains(reason);
    }

    Adjustment negate() {
        return new Adjustment(group, reason, amount.negate());
    }

    /** Returns the sum of the amounts. */
    public static BigDecimal sum(Stream<Adjustment> adjustments) {
        return adjustments.map(Adjustment::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
