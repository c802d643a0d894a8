package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.accounts.claim.ClaimState.Event;
import health.countersign.accounts.claim.Payer;
import health.countersign.fhir.value.FhirReference;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A claim with its decisions and payments, and with the values that show which care it bills. */
final class BilledClaim {
    private final JsonNode resource;
    private final Optional<BigDecimal> charge;
    private final List<EditedCharge> editedCharges;
    private final Payer addressee;
    private final Debt payerDebt;
    private final List<ReportedPayment> payments;
    private final List<ClaimDecision> decisions;
    private final List<List<ClaimDecision>> decisionsByPayer;
    private final List<ClaimDecision> leadingDecisions;
    private final ClaimState state;
    private final Set<String> visits = new HashSet<>();
    private final Set<String> days = new HashSet<>();
    private final Map<String, BigDecimal> services = new HashMap<>();

    /** Reads a claim. Only a provider can write off, appeal or collect, so such actions by an insurer are ignored. */
    BilledClaim(JsonNode stored, ClaimIndex index, Predicate<JsonNode> isWrittenByPayer) {
        List<JsonNode> responses = index.responsesTo(stored);
        resource = ClaimCharge.withTotal(stored, responses);
        charge = ClaimCharge.of(stored);
        editedCharges = EditedCharge.of(index.versionsOf(stored));
        addressee = new Payer(stored.path("insurer"), Payer.focalInsurance(stored));
        payerDebt = new Debt(id(), Debtor.of(addressee));
        payments = ReportedPayment.of(
                index.paymentsFor(stored).stream()
                        .filter(each -> PostingType.of(each.part()).isEmpty()
                                || !isWrittenByPayer.test(each.version().resource()))
                        .toList(),
                currency());
        decisions = index.decisionsOn(
                stored,
                payments.stream()
                        .flatMap(payment -> payment.assignedResponse().stream())
                        .toList());
        decisionsByPayer = groupByPayer();
        leadingDecisions =
                decisionsByPayer.isEmpty() ? List.of() : List.copyOf(withinCharge(decisionsByPayer.getFirst()));
        state = decide(index.initialState(stored), responses);
        stored.path("item").forEach(this::addItem);
    }

    /** A pharmacy's claim can name the visit of its prescription, but does not bill that visit. */
    private void addItem(JsonNode item) {
        String prescription = resource.at("/prescription/reference").asText();
        if (prescription.isEmpty()) {
            item.path("encounter").findValuesAsText("reference").stream()
                    // The id of a contained Encounter is unique only within its claim.
                    .filter(reference -> !reference.startsWith("#"))
                    .map(BilledClaim::visitKey)
                    .forEach(visits::add);
        }
        JsonNode service = item.path("productOrService");
        String code = service.at("/coding/0/code").asText(service.path("text").asText());
        String day = Stream.of(
                        item.path("servicedDate"),
                        item.at("/servicedPeriod/start"),
                        resource.at("/billablePeriod/start"))
                .filter(JsonNode::isTextual)
                .map(date -> date.asText().split("T", -1)[0])
                .findFirst()
                .orElse("");
        if (!code.isEmpty() && !day.isEmpty()) {
            days.add(day);
            services.merge(
                    code + " " + day, ClaimCharge.cents(item.path("net")).orElse(BigDecimal.ZERO), BigDecimal::add);
        }
    }

    private static String visitKey(String reference) {
        FhirReference target = FhirReference.of(reference);
        return target.isLocal() ? target.id() : reference;
    }

    private ClaimState decide(ClaimState initial, List<JsonNode> responses) {
        ClaimState decided =
                decisions.stream().anyMatch(ClaimDecision::isReversal) ? initial.after(Event.REVERSE) : initial;
        Set<JsonNode> withAmounts = Collections.newSetFromMap(new IdentityHashMap<>());
        decisions.forEach(decision -> withAmounts.add(decision.response()));
        for (JsonNode response : responses) {
            decided = eventWithoutAmounts(new ClaimResponseReader(response), withAmounts.contains(response))
                    .map(decided::after)
                    .orElse(decided);
        }
        List<ClaimDecision> leading = leadingDecisions();
        if (leading.isEmpty()) {
            // A self-pay claim waits for no decision.
            return addressee.isPatient() && charge.isPresent() ? decided.after(Event.PAY_IN_PART) : decided;
        }
        // Without a charge, a response can neither pay the claim nor imply a denial by its adjustments.
        boolean isDenied = leading.stream()
                .allMatch(decision -> decision.isDenial()
                        && (charge.isPresent() || new ClaimResponseReader(decision.response()).statesPayment()));
        Event accepted = charge.isPresent() ? Event.PAY_IN_PART : Event.ANSWER;
        return decided.after(isDenied ? Event.DENY : accepted);
    }

    private Optional<Event> eventWithoutAmounts(ClaimResponseReader response, boolean isDecision) {
        if (!response.isFinal()) {
            return Optional.of(Event.REJECT).filter(event -> response.isRejection());
        }
        return response.isReversal()
                ? Optional.of(Event.REVERSE)
                : Optional.of(Event.ANSWER)
                        .filter(event ->
                                !isDecision && response.settle(resource).isEmpty());
    }

    String id() {
        return resource.path("id").asText();
    }

    /** Returns the Claim, with a total. */
    JsonNode resource() {
        return resource;
    }

    Optional<BigDecimal> charge() {
        return charge;
    }

    List<EditedCharge> editedCharges() {
        return editedCharges;
    }

    String currency() {
        return resource.path("total").path("currency").asText();
    }

    /** Returns the state without regard to the balance. An accepted claim is {@link ClaimState#PAID_IN_PART}. */
    ClaimState state() {
        return state;
    }

    boolean isOpen() {
        return !state.isClosed();
    }

    /** Returns whether the payer has rejected the claim, or has denied every part that it has decided. */
    boolean isRefused() {
        return state == ClaimState.DENIED || state == ClaimState.REJECTED;
    }

    /** Returns whether the payer has refused the claim, and has left no part of it undecided. */
    boolean isRefusedInFull() {
        return isRefused() && (leadingDecisions().isEmpty() || undecided().signum() <= 0);
    }

    /** Returns the part of the charge that no payer has decided on this claim. */
    BigDecimal undecided() {
        return leadingDecisions().stream()
                .map(decision -> decision.settlement().charge())
                .reduce(charge.orElse(BigDecimal.ZERO), BigDecimal::subtract);
    }

    /** Returns 1 for a claim to the primary payer, and a higher number for a later payer. */
    int rank() {
        return addressee.insurance().path("sequence").asInt(1);
    }

    Debt payerDebt() {
        return payerDebt;
    }

    Debt debtOf(ClaimDecision decision) {
        return new Debt(id(), Debtor.of(decision.payer()));
    }

    Debt patientDebt() {
        return new Debt(id(), Debtor.PATIENT);
    }

    List<ReportedPayment> payments() {
        return payments;
    }

    List<ClaimDecision> decisions() {
        return decisions;
    }

    /** Returns the unreversed decisions of each payer that has one, starting with the addressee. */
    List<List<ClaimDecision>> decisionsByPayer() {
        return decisionsByPayer;
    }

    private List<List<ClaimDecision>> groupByPayer() {
        return List.copyOf(ClaimDecision.unreversed(decisions).stream()
                .sorted(Comparator.comparingInt(decision -> debtOf(decision).equals(payerDebt())
                        ? 0
                        : decision.payer().rank()))
                .collect(Collectors.groupingBy(this::debtOf, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** Returns the decisions of the first payer that has decided. There are several if it has split the claim. */
    List<ClaimDecision> leadingDecisions() {
        return leadingDecisions;
    }

    /**
     * Returns those of a payer's decisions that cover the charge. A further one is a second payment for it. Denials are
     * considered last, because a payer that pays after an appeal often does not reverse its denial.
     */
    List<ClaimDecision> withinCharge(List<ClaimDecision> ofOnePayer) {
        List<ClaimDecision> parts = new ArrayList<>();
        BigDecimal rest = charge.orElse(BigDecimal.ZERO);
        for (ClaimDecision decision : ofOnePayer.stream()
                .filter(each -> !each.isReplacedBy(ofOnePayer, resource))
                .sorted(Comparator.comparing(ClaimDecision::precedence))
                .toList()) {
            if (parts.isEmpty() || decision.settlement().charge().compareTo(rest) <= 0) {
                parts.add(decision);
                rest = rest.subtract(decision.settlement().charge());
            }
        }
        parts.sort(Comparator.comparingInt(ofOnePayer::indexOf));
        return parts;
    }

    /** Returns the ids of the billed Encounters. */
    Set<String> visits() {
        return visits;
    }

    /** Returns the days of the services. */
    Set<String> days() {
        return days;
    }

    /** Returns the charge for each service, by its code and day. */
    Map<String, BigDecimal> services() {
        return services;
    }
}
