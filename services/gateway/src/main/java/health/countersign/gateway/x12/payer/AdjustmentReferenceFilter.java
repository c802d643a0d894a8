package health.countersign.gateway.x12.payer;

import health.countersign.gateway.x12.PayerSegments;
import health.countersign.gateway.x12.syntax.Segment;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps other patients' data off a card. The reference of a provider-level adjustment (PLB03-2) often has the account
 * number and the name of a patient whose earlier claim was overpaid. A reference is therefore stored only if it
 * concerns the patient of the claim that carries it, or no patient.
 */
record AdjustmentReferenceFilter(RemittedClaim payment) {
    /** A shorter reference can hold neither a name nor an account number that identifies somebody. */
    private static final int MIN_IDENTIFYING_LENGTH = 3;

    private static final String FORWARD_BALANCE = "FB";

    /** Returns the claim's adjustments with their reasons and amounts, and with the references that may be stored. */
    List<Segment> adjustments() {
        return payment.providerAdjustments().stream()
                .map(plb -> mayStore(plb) ? plb : plb.with(3, List.of(plb.get(3, 1), PayerSegments.WITHHELD_REFERENCE)))
                .toList();
    }

    private boolean mayStore(Segment plb) {
        String reference = plb.rest(3, 2);
        Set<String> own = ownValues();
        return reference.length() < MIN_IDENTIFYING_LENGTH
                || own.contains(upperCase(reference))
                || own.containsAll(List.of(upperCase(reference).split("[\\s,/]+", -1)))
                || (plb.get(3, 1).equals(FORWARD_BALANCE) && isCheckNumber(reference));
    }

    private Set<String> ownValues() {
        Segment name = payment.patientName();
        return Stream.of(
                        payment.number(),
                        payment.controlNumber(),
                        payment.checkNumber(),
                        name.get(3),
                        name.get(4),
                        name.get(9))
                .map(AdjustmentReferenceFilter::upperCase)
                .collect(Collectors.toSet());
    }

    /** A forward balance refers to an earlier check, whose number differs from this check's only in its digits. */
    private boolean isCheckNumber(String reference) {
        return reference.replaceAll("\\d", "0").equals(payment.checkNumber().replaceAll("\\d", "0"));
    }

    private static String upperCase(String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}
