package health.countersign.lab.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Everything that has happened in one run, as an accountant would record it. */
final class Books {

    final List<Person> people = new ArrayList<>();
    final List<Visit> visits = new ArrayList<>();

    /** The checks that have arrived. */
    final List<Check> checks = new ArrayList<>();

    /** The check lines that the payer's gateway cannot record, and whether the office has assigned each of them. */
    final Map<Check.Line, Boolean> unmatched = new HashMap<>();

    /** The decisions whose responses the payer has canceled, instead of reversing them in an 835. */
    final List<Decision> canceled = new ArrayList<>();

    /** The visits that rest until the reversal arrives that a correction has overtaken. */
    final Set<Visit> awaitingReversal = new HashSet<>();

    private final int run;
    private LocalDate today = LocalDate.of(2020, 1, 1);
    private int serial;

    /** Creates empty books. The number of the run keeps identifiers unique if several runs share a consortium. */
    Books(int run) {
        this.run = run;
    }

    LocalDate nextDay() {
        today = today.plusDays(1);
        return today;
    }

    String nextNumber() {
        return "%d%05d".formatted(run, ++serial);
    }

    String nextReceipt() {
        return "R" + nextNumber();
    }

    /** Returns whether a card belongs to this run. */
    boolean hasCard(String id) {
        return people.stream()
                .flatMap(person -> person.cards.stream())
                .anyMatch(card -> card.id().equals(id));
    }

    /** Returns the claims that a step may change, including voided and replaced claims. */
    Stream<Claim> claims() {
        return visits.stream()
                .filter(visit -> !awaitingReversal.contains(visit))
                .flatMap(visit -> visit.claims.stream());
    }

    List<Claim> openClaims() {
        return openClaims(_ -> true);
    }

    List<Claim> openClaims(Predicate<Claim> condition) {
        return claims().filter(claim -> !claim.isClosed).filter(condition).toList();
    }

    /** Applies a check line to the account of its claim. Applying it again has no effect. */
    void post(Check.Line line) {
        Set<Decision> decisions = line.decision().claim().decisions;
        if (line.isReversal()) {
            decisions.remove(line.decision());
        } else {
            decisions.add(line.decision());
        }
    }
}
