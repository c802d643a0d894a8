package health.countersign.lab.simulation;

import health.countersign.lab.simulation.Check.Line;
import health.countersign.lab.simulation.Check.ProviderAdjustment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The steps of the health plans. */
final class PayerSteps {

    /** A reversal that is still in the mail, and the correction that has overtaken it. */
    private record DelayedReversal(Check check, Line correction) {

        @Override
        public String toString() {
            return check.toString();
        }
    }

    private final Books books;
    private final RandomChoices choices;
    private final ConsortiumDriver driver;
    private final Adjudicator adjudicator;
    private final Map<Relationship, Long> forwardBalances = new HashMap<>();
    private final List<DelayedReversal> delayed = new ArrayList<>();

    PayerSteps(Books books, RandomChoices choices, ConsortiumDriver driver) {
        this.books = books;
        this.choices = choices;
        this.driver = driver;
        this.adjudicator = new Adjudicator(books, choices);
    }

    List<StepKind<?>> kinds() {
        return Stream.of(decisionKinds(), correctionKinds(), checkKinds())
                .flatMap(List::stream)
                .toList();
    }

    private List<StepKind<?>> decisionKinds() {
        return List.of(
                new StepKind<>("payment", this::undecided, claim -> pay(accept(claim))),
                new StepKind<>(
                        "denial", 2, this::undecided, claim -> pay(adjudicator.deny(claim, claim.undecidedServices()))),
                new StepKind<>(
                        "capitation",
                        this::undecided,
                        claim -> pay(adjudicator.capitate(claim, claim.undecidedServices()))),
                new StepKind<>("split", this::divisible, this::split),
                new StepKind<>(
                        "secondary payment",
                        () -> books.openClaims(claim -> claim.isSecondary() && claim.decisions.isEmpty()),
                        claim -> pay(adjudicator.coordinate(claim, claim.priorDecisions))),
                new StepKind<>(
                        "crossover payment",
                        () -> books.openClaims(Claim::canCrossOver),
                        claim -> pay(adjudicator.coordinate(claim, claim.decidedLines()))),
                new StepKind<>("mangled claim number", this::undecided, this::payWithMangledNumber),
                new StepKind<>("assigned line", this::undecided, this::payUnderWrongNumber));
    }

    private List<StepKind<?>> correctionKinds() {
        return List.of(
                new StepKind<>("reversal", this::decisions, this::reverse),
                new StepKind<>("reversal after coordination", this::coordinated, this::reverse),
                new StepKind<>("correction", () -> correctable(each -> true), this::correct),
                new StepKind<>("correction after coordination", this::coordinated, this::correct),
                new StepKind<>(
                        "correction before its reversal",
                        () -> correctable(each -> !each.isDenial()),
                        this::correctOutOfOrder),
                new StepKind<>("payment after a denial", () -> correctable(Decision::isDenial), this::payAfterDenial),
                new StepKind<>("late reversal", () -> delayed, this::deliverLate),
                new StepKind<>("canceled response", this::decisions, this::cancel));
    }

    private List<StepKind<?>> checkKinds() {
        // A check that names no known claim finds its payee through the payer's earlier checks.
        Supplier<List<Relationship>> paying =
                () -> books.checks.stream().map(Check::relationship).distinct().toList();
        return List.of(
                new StepKind<>("offset", this::undecided, claim -> payWith(claim, "WO", choices.upTo(30_000))),
                new StepKind<>("interest", this::undecided, claim -> payWith(claim, "L6", -choices.upTo(900))),
                new StepKind<>(
                        "check without claims", paying, each -> deliver(capitationCheck(each, nextCheckNumber()))),
                new StepKind<>("unknown claim", paying, this::payPaperClaim),
                new StepKind<>("reused check number", () -> books.checks, this::reuseNumber),
                new StepKind<>("repeated 835", () -> books.checks, driver::remit));
    }

    private List<Claim> undecided() {
        return books.openClaims(claim -> !claim.isSelfPay()
                && !claim.isSecondary()
                && !claim.undecidedServices().isEmpty());
    }

    private List<Claim> divisible() {
        return undecided().stream()
                .filter(claim -> claim.undecidedServices().size() > 1)
                .toList();
    }

    /** Returns the decisions in effect that the payer's gateway has recorded, also those on closed claims. */
    private List<Decision> decisions() {
        return books.claims()
                .flatMap(claim -> claim.decisions.stream())
                .filter(decision -> !books.unmatched.containsKey(Line.of(decision)))
                .toList();
    }

    private List<Decision> correctable(Predicate<Decision> condition) {
        return decisions().stream()
                .filter(each -> !each.isSecondary() && !each.claim().isClosed && condition.test(each))
                .toList();
    }

    /** Returns the primary payers' decisions on which a secondary payer relies. */
    private List<Decision> coordinated() {
        return correctable(each -> each.claim().visit.account().isCoordinated());
    }

    private Decision accept(Claim claim) {
        return adjudicator.accept(claim, claim.undecidedServices());
    }

    /** Sends a decision, sometimes in one check with the payment of another claim. */
    private void pay(Decision decision) {
        send(decision.relationship(), withAnotherPayment(decision));
    }

    private List<Line> withAnotherPayment(Decision decision) {
        List<Line> lines = new ArrayList<>(List.of(Line.of(decision)));
        List<Claim> others = undecided().stream()
                .filter(claim -> claim.relationship().equals(decision.relationship()))
                .filter(claim -> !claim.equals(decision.claim()))
                .toList();
        if (!others.isEmpty() && choices.oneIn(2)) {
            lines.add(Line.of(accept(choices.oneOf(others))));
        }
        return lines;
    }

    /** Decides one service on its own. The other services follow in the same check, or in a later step. */
    private void split(Claim claim) {
        List<Claim.Service> rest = new ArrayList<>(claim.undecidedServices());
        Claim.Service first = choices.oneOf(rest);
        rest.remove(first);
        List<Line> lines = new ArrayList<>(List.of(Line.of(adjudicator.accept(claim, List.of(first)))));
        if (choices.oneIn(2)) {
            lines.add(Line.of(choices.oneIn(3) ? adjudicator.deny(claim, rest) : adjudicator.accept(claim, rest)));
        }
        send(claim.relationship(), lines);
    }

    private void payWithMangledNumber(Claim claim) {
        String number = claim.visit.number.replaceFirst("^0+", "");
        pay(accept(claim).withNumber(number.length() > 20 ? number.substring(0, 20) : number.toLowerCase(Locale.ROOT)));
    }

    /** Pays a claim that the payer has keyed in by hand, under a wrong number. The office assigns the amount. */
    private void payUnderWrongNumber(Claim claim) {
        claim.lineNumbers = List.of();
        Line line = Line.of(accept(claim).withNumber("PAPER" + books.nextNumber()));
        books.unmatched.put(line, false);
        Check check = issue(claim.relationship(), nextCheckNumber(), List.of(line), List.of());
        deliver(check);
        driver.assign(check, line);
        books.unmatched.put(line, true);
        books.post(line);
    }

    private void reverse(Decision decision) {
        send(decision.relationship(), List.of(Line.reversalOf(decision)));
    }

    private void correct(Decision earlier) {
        List<Line> lines = new ArrayList<>(List.of(Line.reversalOf(earlier), Line.of(adjudicator.correct(earlier))));
        Collections.shuffle(lines, choices.random());
        send(earlier.relationship(), lines);
    }

    /** The correction must not apply until the reversal has arrived, or the claim would be paid twice. */
    private void correctOutOfOrder(Decision earlier) {
        Line correction = delayReversalOf(earlier);
        // A denial as a duplicate is recorded at once, but it has no effect while the earlier decision is valid.
        if (!correction.decision().adjustments().containsKey("OA*18")) {
            books.unmatched.put(correction, false);
        }
        send(earlier.relationship(), List.of(correction));
        books.post(Line.reversalOf(correction.decision()));
    }

    /** The payment replaces the denial without waiting for its reversal. */
    private void payAfterDenial(Decision denial) {
        send(denial.relationship(), List.of(delayReversalOf(denial)));
        books.post(Line.reversalOf(denial));
    }

    /** Issues a reversal without delivering it, and returns the correction. */
    private Line delayReversalOf(Decision earlier) {
        Check reversal = issue(earlier.relationship(), nextCheckNumber(), List.of(Line.reversalOf(earlier)), List.of());
        Line correction = Line.of(adjudicator.correct(earlier));
        delayed.add(new DelayedReversal(reversal, correction));
        books.awaitingReversal.add(earlier.claim().visit);
        return correction;
    }

    private void deliverLate(DelayedReversal reversal) {
        delayed.remove(reversal);
        deliver(reversal.check());
        books.unmatched.remove(reversal.correction());
        books.awaitingReversal.remove(reversal.correction().decision().claim().visit);
        books.post(reversal.correction());
    }

    private void cancel(Decision decision) {
        driver.cancel(decision, choices.oneOf(List.of("cancelled", "entered-in-error")));
        books.post(Line.reversalOf(decision));
        books.canceled.add(decision);
    }

    private void payWith(Claim claim, String reason, long withheld) {
        Decision decision = accept(claim);
        String reference = withheld < 0 ? decision.controlNumber() : "OLD" + books.nextNumber();
        List<ProviderAdjustment> adjustments = List.of(new ProviderAdjustment(reason, reference, withheld));
        deliver(issue(claim.relationship(), nextCheckNumber(), withAnotherPayment(decision), adjustments));
    }

    private Check capitationCheck(Relationship relationship, String number) {
        ProviderAdjustment capitation = new ProviderAdjustment("CT", "MONTH", -choices.upTo(200_000));
        return issue(relationship, number, List.of(), List.of(capitation));
    }

    private void payPaperClaim(Relationship relationship) {
        Person stranger = choices.person(books.nextNumber(), relationship.payer(), Payer.NONE);
        Visit visit = new Visit(stranger, relationship, "PAPER" + books.nextNumber(), books.nextDay());
        Claim.Encounter unrecorded = new Claim.Encounter("", new Person.Card("", "", ""));
        Decision decision = accept(new Claim(visit, unrecorded, choices.services(), List.of()));
        books.unmatched.put(Line.of(decision), false);
        pay(decision);
    }

    private void reuseNumber(Check earlier) {
        Relationship relationship = earlier.relationship();
        deliver(undecided().stream()
                .filter(claim -> claim.relationship().equals(relationship))
                .findFirst()
                .map(claim -> issue(relationship, earlier.number(), List.of(Line.of(accept(claim))), List.of()))
                .orElseGet(() -> capitationCheck(relationship, earlier.number())));
    }

    private String nextCheckNumber() {
        return "K" + books.nextNumber();
    }

    private void send(Relationship relationship, List<Line> lines) {
        deliver(issue(relationship, nextCheckNumber(), lines, List.of()));
    }

    /** A check cannot be negative, so the payer carries a negative sum forward and withholds it from its next check. */
    private Check issue(Relationship relationship, String number, List<Line> lines, List<ProviderAdjustment> stated) {
        List<ProviderAdjustment> adjustments = new ArrayList<>(stated);
        adjustments.add(new ProviderAdjustment("FB", "EARLIER", forwardBalances.getOrDefault(relationship, 0L)));
        long net = Cents.sum(lines, Line::amount) - Cents.sum(adjustments, ProviderAdjustment::withheld);
        adjustments.add(new ProviderAdjustment("FB", number, Math.min(net, 0)));
        adjustments.removeIf(adjustment -> adjustment.withheld() == 0);
        forwardBalances.put(relationship, Math.max(-net, 0));
        return new Check(relationship, number, books.nextDay(), lines, adjustments);
    }

    private void deliver(Check check) {
        books.checks.add(check);
        check.lines().stream()
                .filter(line -> !books.unmatched.containsKey(line))
                .forEach(books::post);
        driver.remit(check);
    }
}
