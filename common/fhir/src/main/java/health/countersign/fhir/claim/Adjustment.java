package health.countersign.fhir.claim;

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

    /** The reasons for a fee schedule, multiple procedures, a payment above the charge, and sequestration. */
    private static final Set<String> CONTRACT_REASONS = Set.of("45", "59", "94", "253");

    /** The reasons for a deductible, coinsurance, a copayment, and a payment that went to the patient. */
    private static final Set<String> COST_SHARING_REASONS = Set.of("1", "2", "3", "100");

    /** Returns whether nobody owes the amount, because of a contract or because an earlier payer has settled it. */
    boolean isWriteOff() {
        return (group.equals("CO") && CONTRACT_REASONS.contains(reason)) || reason.equals("23");
    }

    /** Returns whether the patient owes the amount although the payer has accepted the service. */
    boolean isCostSharing() {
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
