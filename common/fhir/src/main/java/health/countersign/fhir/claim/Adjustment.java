package health.countersign.fhir.claim;

import java.math.BigDecimal;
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

    Adjustment negate() {
        return new Adjustment(group, reason, amount.negate());
    }

    /** Returns the sum of the amounts. */
    public static BigDecimal sum(Stream<Adjustment> adjustments) {
        return adjustments.map(Adjustment::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
