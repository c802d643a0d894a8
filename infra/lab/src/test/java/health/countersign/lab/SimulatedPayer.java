package health.countersign.lab;

import static health.countersign.lab.X12Text.amount;
import static health.countersign.lab.X12Text.element;
import static health.countersign.lab.X12Text.loops;
import static health.countersign.lab.X12Text.remittance;
import static health.countersign.lab.X12Text.status;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A claims system that reads 837 files, decides at random, and writes 277CA and 835 files. */
final class SimulatedPayer {
    private static final String NPI = "1234567893";

    private final Random random;
    private final List<Claim> claims = new ArrayList<>();
    /** The CLP loops of the next check. */
    private final List<String> unsent = new ArrayList<>();

    private final Map<String, BigDecimal> checks = new TreeMap<>();
    private final Set<String> events = new TreeSet<>();
    private BigDecimal forwardBalance = BigDecimal.ZERO;

    /** A claim that the payer has accepted. */
    static final class Claim {
        final String file;
        final String controlNumber;
        /** The CLP loop of the decision that is in effect. */
        Optional<String> decision = Optional.empty();

        boolean isClosed;

        Claim(String file, String controlNumber) {
            this.file = file;
            this.controlNumber = controlNumber;
        }

        /** Returns the id of the FHIR Claim. */
        String id() {
            return element(file, "REF*D9", 2);
        }
    }

    SimulatedPayer(Random random) {
        this.random = random;
    }

    List<Claim> claims() {
        return List.copyOf(claims);
    }

    /** Returns the amount of each check, by its number. */
    Map<String, BigDecimal> checks() {
        return Map.copyOf(checks);
    }

    /** Returns the kinds of events that have occurred. */
    Set<String> events() {
        return Set.copyOf(events);
    }

    /** Takes one 837, and returns its 277CA. */
    String receive(String file) {
        String frequency = element(file, "CLM", 5).substring("11:B:".length());
        String charge = element(file, "CLM", 2);
        if (!frequency.equals("8") && random.nextInt(6) == 0) {
            events.add("rejection");
            return status(file, "STC*A7:255*20260315*U*" + charge + "~");
        }
        if (!frequency.equals("1")) {
            Claim earlier = claims.stream()
                    .filter(claim -> !claim.isClosed && claim.controlNumber.equals(element(file, "REF*F8", 2)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("REF*F8 is not the number of an open claim: " + file));
            events.add((frequency.equals("8") ? "void" : "replacement")
                    + (earlier.decision.isPresent() ? " after decision" : ""));
            reverse(earlier);
            earlier.isClosed = true;
        }
        if (frequency.equals("8")) {
            return status(file, "STC*A2:20*20260315*WQ*" + charge + "~");
        }
        assertThat(claims)
                .as("claims on file")
                .noneMatch(claim ->
                        !claim.isClosed && element(claim.file, "CLM", 1).equals(element(file, "CLM", 1)));
        Claim claim = new Claim(file, "ICN-" + claims.size());
        claims.add(claim);
        return status(file, "STC*A2:20*20260315*WQ*%s~REF*1K*%s~".formatted(charge, claim.controlNumber));
    }

    /** Decides most undecided claims, and changes some earlier decisions. */
    void adjudicate() {
        for (Claim claim : claims.stream().filter(each -> !each.isClosed).toList()) {
            if (claim.decision.isPresent() && random.nextInt(4) == 0) {
                events.add("appeal");
                reverse(claim);
                decide(claim);
                // Payers differ in whether the reversal or the correction comes first.
                if (random.nextBoolean() && claim.decision.orElseThrow().contains("SVC*")) {
                    Collections.swap(unsent, unsent.size() - 1, unsent.size() - 2);
                }
            } else if (claim.decision.isEmpty() && random.nextInt(3) > 0) {
                decide(claim);
            }
        }
    }

    private void decide(Claim claim) {
        boolean isItemized = random.nextInt(4) > 0;
        StringBuilder details = new StringBuilder();
        StringBuilder own = new StringBuilder();
        BigDecimal paid = BigDecimal.ZERO;
        for (String line : loops(claim.file, "LX")) {
            BigDecimal charge = amount(line, "SV1", 2);
            String adjustments = adjust(charge);
            BigDecimal net = loops(adjustments, "CAS").stream()
                    .map(cas -> amount(cas, "CAS", 3))
                    .reduce(charge, BigDecimal::subtract);
            paid = paid.add(net);
            if (isItemized) {
                details.append("SVC*%s*%s*%s~\n%sREF*6R*%s~\n"
                        .formatted(element(line, "SV1", 1), charge, net, adjustments, element(line, "REF*6R", 2)));
            } else {
                own.append(adjustments);
            }
        }
        if (paid.signum() > 0 && random.nextInt(4) == 0) {
            BigDecimal sequestered = part(paid, 50);
            own.append(cas("CO*253", sequestered));
            paid = paid.subtract(sequestered);
        }
        events.add(paid.signum() == 0 ? "denial" : "payment");
        claim.decision = Optional.of("CLP*%s*1*%s*%s**12*%s*11*%s~\n%sNM1*QC*1*EXAMPLE*ANN~\n%s"
                .formatted(
                        element(claim.file, "CLM", 1),
                        element(claim.file, "CLM", 2),
                        paid,
                        claim.controlNumber,
                        element(claim.file, "CLM", 5).substring("11:B:".length()),
                        own,
                        details));
        unsent.add(claim.decision.get());
    }

    private String adjust(BigDecimal charge) {
        return switch (random.nextInt(5)) {
            case 0 -> "";
            case 1, 2 -> cas(random.nextBoolean() ? "CO*50" : "CO*197", charge);
            default -> cas("CO*45", part(charge, 2)) + cas("PR*" + (1 + random.nextInt(3)), part(charge, 3));
        };
    }

    private static String cas(String reason, BigDecimal amount) {
        return amount.signum() == 0 ? "" : "CAS*" + reason + "*" + amount + "~\n";
    }

    /** Returns a random amount of at most {@code whole / divisor}. */
    private BigDecimal part(BigDecimal whole, int divisor) {
        return BigDecimal.valueOf(random.nextInt(whole.movePointRight(2).intValueExact() / divisor + 1), 2);
    }

    private void reverse(Claim claim) {
        claim.decision.ifPresent(
                loop -> unsent.add(loop.replaceAll("(?m)^(CLP\\*[^*]*)\\*1\\*([^*]*)\\*", "$1*22*-$2*-")
                        .replaceAll("(?m)^(SVC\\*[^*]*)\\*([^*]*)\\*", "$1*-$2*-")
                        .replaceAll("(?m)^(CAS\\*[^*]*\\*[^*]*)\\*", "$1*-")
                        .replaceAll("\\*-(0(\\.00)?[*~])", "*$1")));
        claim.decision = Optional.empty();
    }

    /** Returns the 835 for all decisions since the last one, if there are any. */
    Optional<String> pay() {
        if (unsent.isEmpty()) {
            return Optional.empty();
        }
        String check = "CHECK-" + checks.size();
        BigDecimal interest = part(BigDecimal.TEN, 1);
        BigDecimal recovered = forwardBalance;
        BigDecimal net = unsent.stream()
                .map(loop -> amount(loop, "CLP", 4))
                .reduce(interest.subtract(recovered), BigDecimal::add);
        forwardBalance = net.min(BigDecimal.ZERO).negate();
        String adjustments = "PLB*%s*20261231*L6*%s%s%s~"
                .formatted(
                        NPI,
                        interest.negate(),
                        recovered.signum() == 0 ? "" : "*FB:EARLIER*" + recovered,
                        net.signum() < 0 ? "*FB:" + check + "*" + net : "");
        checks.put(check, net.add(forwardBalance));
        String file = remittance(check, checks.get(check), NPI, String.join("", unsent) + adjustments);
        unsent.clear();
        return Optional.of(file);
    }
}
