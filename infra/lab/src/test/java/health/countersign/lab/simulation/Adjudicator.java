package health.countersign.lab.simulation;

import health.countersign.lab.simulation.Decision.Adjustment;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Makes the payers' random decisions. */
record Adjudicator(Books books, RandomChoices choices) {

    private static final List<String> DENIALS =
            List.of("CO*45", "CO*50", "CO*197", "CO*29", "CO*59", "CO*97", "OA*18", "PI*204", "PR*96", "PR*204");

    /** Accepts the services. The payer can still deny single lines, or apply everything to the deductible. */
    Decision accept(Claim claim, List<Claim.Service> services) {
        int benefit = choices.oneOf(List.of(0, 50, 50, 80, 80, 80, 100));
        return decide(
                claim,
                claim.payer,
                services,
                service -> !service.equals(services.get(0)) && choices.oneIn(5)
                        ? List.of(new Adjustment(choices.oneOf(List.of("CO*97", "CO*50", "PR*96")), service.charge()))
                        : benefits(service.charge(), benefit));
    }

    private List<Adjustment> benefits(long charge, int percent) {
        long discount = choices.upTo(charge / 2);
        long paid = (charge - discount) * percent / 100;
        long sequestered = choices.oneIn(4) ? paid / 50 : 0;
        return List.of(
                new Adjustment(choices.oneIn(4) ? "CO*131" : "CO*45", discount),
                new Adjustment("CO*253", sequestered),
                new Adjustment(percent == 0 ? "PR*1" : "PR*" + choices.upTo(3), charge - discount - paid));
    }

    Decision deny(Claim claim, List<Claim.Service> services) {
        String drawn = choices.oneOf(DENIALS);
        // Denials that ignore an authorization would otherwise be too rare for a short run.
        String code = claim.authorization().isPresent() && drawn.matches("CO\\*(29|59|97)|PI.*") ? "CO*198" : drawn;
        return decide(claim, claim.payer, services, service -> List.of(new Adjustment(code, service.charge())));
    }

    /** Pays nothing, because a monthly payment covers the services. The patient can have a copayment. */
    Decision capitate(Claim claim, List<Claim.Service> services) {
        long copay = choices.oneOf(List.of(0, 1_500));
        return decide(
                claim,
                claim.payer,
                services,
                service -> List.of(new Adjustment("CO*24", service.charge() - copay), new Adjustment("PR*3", copay)));
    }

    /** Decides as the secondary payer, which pays all, some or none of the patient's share in the primary decision. */
    Decision coordinate(Claim claim, List<Decision.Line> primary) {
        int percent = choices.oneOf(List.of(0, 60, 60, 100, 100));
        String rest = claim.isSecondary() && choices.oneIn(4) ? "CO*50" : "PR*1";
        Map<Claim.Service, Long> shares =
                primary.stream().collect(Collectors.toMap(Decision.Line::service, Decision.Line::patientShare));
        return decide(claim, claim.visit.person.secondaryPayer, claim.services, service -> {
            long share = shares.get(service);
            return List.of(
                    new Adjustment("OA*23", service.charge() - share),
                    new Adjustment(rest, share - share * percent / 100));
        });
    }

    /** Decides the services of a primary payer's earlier decision again. */
    Decision correct(Decision earlier) {
        List<Claim.Service> services =
                earlier.lines().stream().map(Decision.Line::service).toList();
        return !earlier.isDenial() && choices.oneIn(4)
                ? deny(earlier.claim(), services)
                : accept(earlier.claim(), services);
    }

    private Decision decide(
            Claim claim,
            Payer payer,
            List<Claim.Service> services,
            Function<Claim.Service, List<Adjustment>> adjustments) {
        List<Decision.Line> lines = services.stream()
                .map(service -> new Decision.Line(service, adjustments.apply(service)))
                .toList();
        boolean isItemized = !services.equals(claim.services) || !choices.oneIn(4);
        return new Decision(claim, payer, claim.visit.number, "ICN" + books.nextNumber(), lines, isItemized);
    }
}
