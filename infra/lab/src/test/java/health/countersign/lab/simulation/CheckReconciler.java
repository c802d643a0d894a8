package health.countersign.lab.simulation;

import static health.countersign.lab.X12Text.element;
import static health.countersign.lab.X12Text.loops;
import static java.time.format.DateTimeFormatter.BASIC_ISO_DATE;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the payers' checks with those that the members' services store, and with the 835 files of the offices'
 * gateways. A member must have the checks that it has issued or received, and no others.
 *
 * @param start the time at which the run began
 */
record CheckReconciler(Books books, ConsortiumDriver driver, Instant start) {

    private static final String CANCELED = "835 reversals of canceled responses";

    List<String> storedDifferences(String member) {
        Comparison comparison = new Comparison(member);
        for (Check check : checksOf(member)) {
            String key = "stored check " + check;
            comparison.expect(key, "total %d from %s".formatted(check.total(), check.payer().id));
            check.lines().forEach(line -> comparison.expect(key, "claim %d %s".formatted(line.amount(), status(line))));
            check.adjustments().forEach(each -> comparison.expect(key, each.reason() + " " + -each.withheld()));
        }
        driver.readAll(member, "/v1/checks?since=" + start, "checks").forEach(check -> addStored(comparison, check));
        return comparison.differences();
    }

    private List<Check> checksOf(String member) {
        return books.checks.stream()
                .filter(check -> check.relationship().includes(member))
                .toList();
    }

    private String status(Check.Line line) {
        return Optional.ofNullable(books.unmatched.get(line))
                .map(isAssigned -> isAssigned ? "assigned" : "unmatched")
                .orElse("matched");
    }

    private static void addStored(Comparison comparison, JsonNode check) {
        String key = "stored check %s of %s"
                .formatted(check.path("number").asText(), check.path("date").asText());
        comparison.found(
                key,
                "total %d from %s"
                        .formatted(
                                Cents.parse(check.path("total").asText()),
                                check.at("/payer/id").asText()));
        for (JsonNode line : check.path("lines")) {
            long amount = Cents.parse(line.path("amount").asText());
            comparison.found(
                    key,
                    line.path("kind").asText().equals("claim")
                            ? "claim %d %s"
                                    .formatted(amount, line.path("status").asText())
                            : line.path("reason").asText() + " " + amount);
        }
    }

    List<String> remittanceDifferences(String office) {
        Comparison comparison = new Comparison(office);
        Set<String> keys = new HashSet<>();
        for (Check check : checksOf(office)) {
            String key = "835 of check " + check;
            keys.add(key);
            comparison.expect(key, "total %d from %s".formatted(check.total(), check.payer()));
            check.lines().forEach(line -> comparison.expect(key, describe(line)));
            check.adjustments()
                    .forEach(each ->
                            comparison.expect(key, each.reason() + ":" + each.reference() + " " + each.withheld()));
        }
        books.canceled.stream()
                .filter(decision -> decision.relationship().includes(office))
                .forEach(decision -> comparison.expect(CANCELED, describe(Check.Line.reversalOf(decision))));
        String files = driver.connection().read(ServiceConnection.gatewayOf(office), "/v1/remittances?since=" + start);
        for (String advice : loops(files, "BPR")) {
            String key = "835 of check %s of %s"
                    .formatted(element(advice, "TRN", 2), LocalDate.parse(element(advice, "BPR", 16), BASIC_ISO_DATE));
            // The reversal of a canceled response is in an 835 of its own, which must not announce money.
            boolean isCheck = keys.contains(key)
                    || Cents.parse(element(advice, "BPR", 2)) != 0
                    || loops(advice, "CLP").isEmpty();
            loops(advice, "CLP").forEach(loop -> comparison.found(isCheck ? key : CANCELED, describe(loop)));
            if (isCheck) {
                addTotalAndAdjustments(comparison, key, advice);
            }
        }
        return comparison.differences();
    }

    private static void addTotalAndAdjustments(Comparison comparison, String key, String advice) {
        comparison.found(
                key, "total %d from %s".formatted(Cents.parse(element(advice, "BPR", 2)), element(advice, "N1*PR", 2)));
        for (String plb : loops(advice, "PLB")) {
            for (int position = 3; !element(plb, "PLB", position).isEmpty(); position += 2) {
                comparison.found(
                        key, element(plb, "PLB", position) + " " + Cents.parse(element(plb, "PLB", position + 1)));
            }
        }
    }

    /** The office's posting program needs its own claim number back, however the payer has written it. */
    private String describe(Check.Line line) {
        Decision decision = line.decision();
        Map<String, Long> adjustments = decision.adjustments();
        adjustments.replaceAll((code, amount) -> line.sign() * amount);
        return "%s %s status %s charge %d paid %d %s"
                .formatted(
                        books.unmatched.containsKey(line) ? decision.number() : decision.claim().visit.number,
                        decision.controlNumber(),
                        line.status(),
                        line.sign() * decision.charge(),
                        line.amount(),
                        adjustments);
    }

    private static String describe(String loop) {
        Map<String, Long> adjustments = new TreeMap<>();
        for (String cas : loops(loop, "CAS")) {
            for (int position = 2; !element(cas, "CAS", position).isEmpty(); position += 3) {
                adjustments.merge(
                        element(cas, "CAS", 1) + "*" + element(cas, "CAS", position),
                        Cents.parse(element(cas, "CAS", position + 1)),
                        Long::sum);
            }
        }
        return "%s %s status %s charge %d paid %d %s"
                .formatted(
                        element(loop, "CLP", 1),
                        element(loop, "CLP", 7),
                        element(loop, "CLP", 2),
                        Cents.parse(element(loop, "CLP", 3)),
                        Cents.parse(element(loop, "CLP", 4)),
                        adjustments);
    }
}
