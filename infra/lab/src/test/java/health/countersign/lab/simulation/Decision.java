package health.countersign.lab.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A payer's decision on a claim, or on some of its services if the payer has split it.
 *
 * @param number the claim number as the payer returns it (CLP01)
 * @param controlNumber the payer's own number (CLP07)
 * @param isItemized whether the 835 has service lines
 */
record Decision(Claim claim, Payer payer, String number, String controlNumber, List<Line> lines, boolean isItemized) {

    /** The fee schedule, capitation, a negotiated discount and sequestration. The provider cannot collect these. */
    private static final Set<String> CONTRACTUAL = Set.of("CO*45", "CO*24", "CO*131", "CO*253");

    /** The codes with which a payer accepts a claim although it pays nothing. */
    private static final Set<String> ACCEPTING = Set.of("PR*1", "PR*2", "PR*3", "CO*24");

    private static final String PRIOR_PAYER = "OA*23";

    /**
     * An amount that the payer does not pay.
     *
     * @param code the group and the reason, such as {@code CO*45}
     */
    record Adjustment(String code, long amount) {}

    /** The decision on one service. */
    record Line(Claim.Service service, List<Adjustment> adjustments) {

        Line {
            adjustments =
                    adjustments.stream().filter(each -> each.amount() != 0).toList();
        }

        long paid() {
            return service.charge() - Cents.sum(adjustments, Adjustment::amount);
        }

        long patientShare() {
            return Cents.sum(adjustments, each -> each.code().startsWith("PR") ? each.amount() : 0);
        }
    }

    Decision withNumber(String returned) {
        return new Decision(claim, payer, returned, controlNumber, lines, isItemized);
    }

    Relationship relationship() {
        return new Relationship(claim.provider(), payer);
    }

    boolean isSecondary() {
        return payer != claim.visit.person.primaryPayer;
    }

    long charge() {
        return Cents.sum(lines, line -> line.service().charge());
    }

    long paid() {
        return Cents.sum(lines, Line::paid);
    }

    long patientShare() {
        return Cents.sum(lines, Line::patientShare);
    }

    /** Returns the sum for each group and reason. */
    Map<String, Long> adjustments() {
        return lines.stream()
                .flatMap(line -> line.adjustments().stream())
                .collect(Collectors.toMap(Adjustment::code, Adjustment::amount, Long::sum, TreeMap::new));
    }

    boolean isDenial() {
        return paid() == 0 && adjustments().keySet().stream().noneMatch(ACCEPTING::contains);
    }

    /** Returns the amount that the contract writes off. A denial writes nothing off, because it can be appealed. */
    long contractual() {
        return isDenial()
                ? 0
                : Cents.sum(
                        adjustments().entrySet(), each -> CONTRACTUAL.contains(each.getKey()) ? each.getValue() : 0);
    }

    /** Returns the amount that the office can still dispute with the payer. */
    long denied() {
        return charge()
                - paid()
                - patientShare()
                - contractual()
                - adjustments().getOrDefault(PRIOR_PAYER, 0L);
    }

    @Override
    public String toString() {
        return controlNumber + " on " + claim;
    }
}
