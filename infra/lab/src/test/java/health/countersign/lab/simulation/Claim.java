package health.countersign.lab.simulation;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A claim as the office has sent it, with the decisions on it that are in effect. */
final class Claim {

    /** A service line. */
    record Service(String code, long charge) {}

    /** The Encounter that a claim bills, and the card that has it. */
    record Encounter(String reference, Person.Card card) {}

    final Visit visit;
    final Encounter encounter;
    final Payer payer;
    final List<Service> services;

    /** The primary payer's decisions as a secondary claim reports them. Empty in a primary claim. */
    final List<Decision.Line> priorDecisions;

    /** The decisions of the claim's payer, and those that the other payer has made after a crossover. */
    final Set<Decision> decisions = new LinkedHashSet<>();

    /** The patient's payments and refunds that are in effect, by receipt number. A refund is negative. */
    final Map<String, Long> receipts = new TreeMap<>();

    /** The id of the FHIR Claim. */
    String id = "";

    /** The line control numbers (REF*6R) that the payer has received, in the order of the services. */
    List<String> lineNumbers = List.of();

    /** Whether this claim has the number and the amounts of the claim that it replaces. */
    boolean repeatsPredecessor;

    boolean isReplacement;
    boolean isClosed;
    long writtenOff;
    long writtenOffForPatient;

    Claim(Visit visit, Encounter encounter, List<Service> services, List<Decision.Line> priorDecisions) {
        this.visit = visit;
        this.encounter = encounter;
        this.services = List.copyOf(services);
        this.priorDecisions = List.copyOf(priorDecisions);
        this.payer = priorDecisions.isEmpty() ? visit.relationship.payer() : visit.person.secondaryPayer;
    }

    Provider provider() {
        return visit.relationship.provider();
    }

    Relationship relationship() {
        return new Relationship(provider(), payer);
    }

    boolean isSelfPay() {
        return payer == Payer.NONE;
    }

    /** Returns whether this is a claim to an insurer, and the only open claim of its visit. */
    boolean isReplaceable() {
        return !isSelfPay() && visit.account().openClaims().size() == 1;
    }

    boolean isSecondary() {
        return !priorDecisions.isEmpty();
    }

    /** Returns the authorization whose number this claim states. */
    Optional<Authorization> authorization() {
        return visit.authorization.filter(each -> each.isIssued() && !isSecondary());
    }

    List<String> findings() {
        return authorization().map(each -> each.findingsOn(this)).orElse(List.of());
    }

    long charge() {
        return Cents.sum(services, Service::charge);
    }

    List<Decision> decisionsOf(Payer decider) {
        return decisions.stream().filter(each -> each.payer() == decider).toList();
    }

    /** Returns the lines that the claim's own payer has decided, in the order of the services. */
    List<Decision.Line> decidedLines() {
        return decisionsOf(payer).stream()
                .flatMap(decision -> decision.lines().stream())
                .sorted(Comparator.comparingInt(line -> services.indexOf(line.service())))
                .toList();
    }

    List<Service> undecidedServices() {
        List<Service> decided =
                decidedLines().stream().map(Decision.Line::service).toList();
        return services.stream().filter(service -> !decided.contains(service)).toList();
    }

    /** Returns whether this primary claim has left the patient a share that no secondary payer has received. */
    boolean canGoToSecondaryPayer() {
        return visit.claims.stream().noneMatch(Claim::isSecondary)
                && decisionsOf(visit.person.secondaryPayer).isEmpty()
                && undecidedServices().isEmpty()
                && Cents.sum(decisions, Decision::patientShare) > 0;
    }

    /** Returns whether the secondary payer can decide this claim. An insurer cannot read its competitor's claims. */
    boolean canCrossOver() {
        return canGoToSecondaryPayer() && payer.insurer.equals(visit.person.secondaryPayer.insurer);
    }

    @Override
    public String toString() {
        return visit + "#" + (visit.claims.indexOf(this) + 1);
    }
}
