package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.fhir.value.TimeRange;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives the outcome of a claim's appeals from the history of the payer's decisions.
 *
 * @param isOpen whether an amount is still owed for the claim
 */
record AppealReader(BilledClaim claim, boolean isOpen) {
    List<Appeal> read() {
        return claim.payments().stream()
                .filter(payment -> payment.is(PostingType.APPEAL) && !payment.isWithdrawn())
                .map(this::read)
                .toList();
    }

    private Appeal read(ReportedPayment appeal) {
        if (!isAnswered(appeal)) {
            return withoutAnswer(appeal, isOpen ? Appeal.Outcome.PENDING : Appeal.Outcome.CLOSED);
        }
        return findContested(appeal)
                .map(contested -> compare(appeal, contested))
                .orElseGet(() -> withoutAnswer(appeal, Appeal.Outcome.CLOSED));
    }

    /** An appeal that names no response is answered by any decision that arrives after it. */
    private boolean isAnswered(ReportedPayment appeal) {
        Stream<JsonNode> valid = claim.decisionsByPayer().stream()
                .flatMap(decisions -> claim.withinCharge(decisions).stream())
                .map(ClaimDecision::response);
        return appeal.responseId().isEmpty()
                ? valid.anyMatch(response -> arrivedAfter(response, appeal))
                : valid.noneMatch(response -> response.path("id").asText().equals(appeal.responseId()));
    }

    private Optional<ClaimDecision> findContested(ReportedPayment appeal) {
        return claim.decisions().reversed().stream()
                .filter(decision -> decision.undoes().isEmpty() && !decision.isReversal())
                .filter(decision -> appeal.responseId().isEmpty()
                        ? !arrivedAfter(decision.response(), appeal)
                        : decision.response().path("id").asText().equals(appeal.responseId()))
                .findFirst();
    }

    /**
     * Compares the decisions before and after the contested one was replaced. A payer reverses and repeats the parts of
     * a split claim one by one, so the states in which a part is missing are skipped.
     */
    private Appeal compare(ReportedPayment appeal, ClaimDecision contested) {
        List<List<ClaimDecision>> states = validDecisionsOverTime(contested);
        if (states.getLast().contains(contested) || states.stream().noneMatch(state -> state.contains(contested))) {
            return withoutAnswer(appeal, Appeal.Outcome.CLOSED);
        }
        List<ClaimDecision> before = states.stream()
                .filter(state -> state.contains(contested))
                .reduce((earlier, later) -> charge(later).compareTo(charge(earlier)) >= 0 ? later : earlier)
                .orElseThrow();
        List<ClaimDecision> after = states.subList(states.lastIndexOf(before), states.size()).stream()
                .filter(state -> !state.contains(contested) && !before.containsAll(state))
                .filter(state -> charge(state).compareTo(charge(before)) >= 0)
                .findFirst()
                .orElse(states.getLast());
        if (before.containsAll(after)) {
            return withoutAnswer(appeal, Appeal.Outcome.REVERSED);
        }
        Appeal.Outcome outcome =
                amounts(before).equals(amounts(after)) ? Appeal.Outcome.UPHELD : Appeal.Outcome.CHANGED;
        return new Appeal(appeal.source(), appeal.note(), outcome, before, after);
    }

    /** Returns the valid decisions of one payer after each of its responses. */
    private List<List<ClaimDecision>> validDecisionsOverTime(ClaimDecision ofPayer) {
        List<ClaimDecision> history = claim.decisions().stream()
                .filter(decision ->
                        decision.payer().key().equals(ofPayer.payer().key()))
                .toList();
        return IntStream.rangeClosed(1, history.size())
                .mapToObj(count -> claim.withinCharge(ClaimDecision.unreversed(history.subList(0, count))))
                .toList();
    }

    /** Describes the payment and the adjustments, without the differences between 20 and 20.00. */
    private static List<String> amounts(List<ClaimDecision> decisions) {
        return Stream.concat(
                        Stream.of(Appeal.paid(decisions).stripTrailingZeros().toString()),
                        ClaimPoster.byReason(decisions).stream()
                                .map(each -> each.group() + " " + each.reason() + " "
                                        + each.amount().stripTrailingZeros()))
                .toList();
    }

    private static BigDecimal charge(List<ClaimDecision> decisions) {
        return decisions.stream().map(each -> each.settlement().charge()).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static Appeal withoutAnswer(ReportedPayment appeal, Appeal.Outcome outcome) {
        return new Appeal(appeal.source(), appeal.note(), outcome, List.of(), List.of());
    }

    private static boolean arrivedAfter(JsonNode response, ReportedPayment appeal) {
        return arrival(response).isAfter(arrival(appeal.version().resource()));
    }

    private static Instant arrival(JsonNode resource) {
        return TimeRange.of(resource.at("/meta/lastUpdated"))
                .map(TimeRange::earliest)
                .orElse(Instant.MIN);
    }
}
