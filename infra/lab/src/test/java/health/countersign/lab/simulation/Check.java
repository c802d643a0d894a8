package health.countersign.lab.simulation;

import java.time.LocalDate;
import java.util.List;

/** A payer's check to one provider, as its 835 explains it. */
record Check(
        Relationship relationship,
        String number,
        LocalDate date,
        List<Line> lines,
        List<ProviderAdjustment> adjustments) {

    /** A decision on a claim, or its reversal. */
    record Line(Decision decision, boolean isReversal) {

        static Line of(Decision decision) {
            return new Line(decision, false);
        }

        static Line reversalOf(Decision decision) {
            return new Line(decision, true);
        }

        long sign() {
            return isReversal ? -1 : 1;
        }

        long amount() {
            return sign() * decision.paid();
        }

        /** Returns the claim status (CLP02). */
        String status() {
            if (isReversal) {
                return "22";
            }
            return decision.isSecondary() ? "2" : "1";
        }
    }

    /**
     * A provider-level adjustment (PLB). It changes the check, but no patient's account.
     *
     * @param withheld the amount that the payer keeps; negative if it adds money
     */
    record ProviderAdjustment(String reason, String reference, long withheld) {}

    Payer payer() {
        return relationship.payer();
    }

    Provider payee() {
        return relationship.provider();
    }

    long total() {
        return Cents.sum(lines, Line::amount) - Cents.sum(adjustments, ProviderAdjustment::withheld);
    }

    @Override
    public String toString() {
        return number + " of " + date;
    }
}
