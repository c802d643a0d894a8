package health.countersign.lab.simulation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The account of one visit, as a member of the consortium keeps it.
 *
 * @param claims the claims that the member can read. An insurer lacks those to its competitor.
 */
record Account(Visit visit, List<Claim> claims) {

    static final String PATIENT = "patient";

    List<Claim> openClaims() {
        return claims.stream().filter(claim -> !claim.isClosed).toList();
    }

    /** Returns the money that the provider has received from the payers and the patient, less reversals. */
    long paid() {
        return paidByPatient() + Cents.sum(claims, claim -> Cents.sum(claim.decisions, Decision::paid));
    }

    long paidByPatient() {
        return Cents.sum(receipts().values(), Long::longValue);
    }

    /** Returns the patient's payments and refunds that are in effect, by receipt number. */
    Map<String, Long> receipts() {
        Map<String, Long> receipts = new TreeMap<>();
        claims.forEach(claim -> receipts.putAll(claim.receipts));
        return receipts;
    }

    long patientDebt() {
        return debts().getOrDefault(PATIENT, 0L);
    }

    /** Returns what each payer, by its id, and the patient owe. A negative amount is a credit. */
    Map<String, Long> debts() {
        Map<String, Long> debts = new TreeMap<>(Map.of(PATIENT, -paidByPatient()));
        openClaims().forEach(claim -> charge(claim, debts));
        openClaims().forEach(claim -> subtractPayments(claim, debts));
        openClaims().forEach(claim -> writeOff(debts, claim.payer.id, claim.writtenOff));
        writeOff(debts, PATIENT, Cents.sum(claims, claim -> claim.writtenOffForPatient));
        // Money stays on the account until it is returned. Everything else ends with a voided or replaced claim.
        claims.stream().filter(claim -> claim.isClosed).forEach(claim -> subtractPayments(claim, debts));
        debts.values().removeIf(debt -> debt == 0);
        return debts;
    }

    private void charge(Claim claim, Map<String, Long> debts) {
        if (claim.isSelfPay()) {
            debts.merge(PATIENT, claim.charge(), Long::sum);
        } else if (!claim.isSecondary()) {
            divideCharge(claim, debts);
        } else if (claims.stream().allMatch(Claim::isSecondary)) {
            divideWithoutPrimaryClaim(claim, debts);
        }
    }

    /** A competitor of the primary payer knows that payer's decision only as the secondary claim reports it. */
    private void divideWithoutPrimaryClaim(Claim secondary, Map<String, Long> debts) {
        Decision reported = new Decision(secondary, visit.person.primaryPayer, "", "", secondary.priorDecisions, true);
        long owed = secondary.decisions.isEmpty()
                ? secondary.charge() - reported.paid() - reported.contractual()
                : Cents.sum(secondary.decisions, decision -> decision.paid() + decision.denied());
        debts.merge(secondary.payer.id, owed, Long::sum);
        debts.merge(PATIENT, Cents.sum(secondary.decisions, Decision::patientShare), Long::sum);
    }

    private static void subtractPayments(Claim claim, Map<String, Long> debts) {
        claim.decisions.forEach(decision -> debts.merge(decision.payer().id, -decision.paid(), Long::sum));
    }

    /** A write-off brings in no money, so it must not create a credit if the debt has become smaller since. */
    private static void writeOff(Map<String, Long> debts, String debtor, long amount) {
        debts.computeIfPresent(debtor, (_, debt) -> debt - clamp(amount, debt));
    }

    /** Divides the charge by the primary payer's current decisions, whichever ones the secondary payer has seen. */
    private void divideCharge(Claim primary, Map<String, Long> debts) {
        List<Decision> decisions = primary.decisionsOf(primary.payer);
        long left = Cents.sum(decisions, Decision::patientShare);
        long kept = primary.charge() - Cents.sum(decisions, Decision::contractual) - left;
        debts.merge(primary.payer.id, kept, Long::sum);
        debts.merge(PATIENT, left, Long::sum);
        if (isCoordinated()) {
            coordinate(primary, left, kept - Cents.sum(decisions, Decision::paid), debts);
        }
    }

    /**
     * Moves the amounts that the secondary payer owes or has decided.
     *
     * @param left the patient's share according to the primary payer
     * @param open the amount that the primary payer has denied, or has not decided
     */
    private void coordinate(Claim primary, long left, long open, Map<String, Long> debts) {
        List<Decision> decisions = secondaryDecisions();
        long paid = Cents.sum(decisions, Decision::paid);
        long stated = Cents.sum(decisions, Decision::patientShare);
        long wanted = decisions.isEmpty() ? primary.charge() : paid + stated + Cents.sum(decisions, Decision::denied);
        long fromPatient = Math.min(left, wanted);
        long fromPrimary = clamp((takesPlaceOf(primary) ? wanted : paid) - left, open);
        long toPatient = clamp(fromPatient + fromPrimary - paid, stated);
        debts.merge(primary.payer.id, -fromPrimary, Long::sum);
        debts.merge(visit.person.secondaryPayer.id, fromPatient + fromPrimary - toPatient, Long::sum);
        debts.merge(PATIENT, toPatient - fromPatient, Long::sum);
    }

    /**
     * Returns whether the secondary payer divides the primary payer's open amount too. That payer must have accepted
     * nothing. Unless it has denied every service, the secondary payer must also have accepted the claim.
     */
    private boolean takesPlaceOf(Claim primary) {
        return primary.decisionsOf(primary.payer).stream().allMatch(Decision::isDenial)
                && (primary.undecidedServices().isEmpty()
                        || !secondaryDecisions().stream().allMatch(Decision::isDenial));
    }

    private static long clamp(long amount, long max) {
        return Math.max(0, Math.min(amount, max));
    }

    private List<Decision> secondaryDecisions() {
        return openClaims().stream()
                .flatMap(claim -> claim.decisionsOf(visit.person.secondaryPayer).stream())
                .toList();
    }

    /** Returns whether the secondary payer has an open claim, or has decided as a crossover. */
    boolean isCoordinated() {
        return openClaims().stream().anyMatch(Claim::isSecondary)
                || !secondaryDecisions().isEmpty();
    }
}
