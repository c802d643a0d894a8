package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationFinding.Denial;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.Payer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the valid denials of one bill whose reasons an approval contradicts. */
final class DenialFinder {
    private final Map<Integer, List<Denial>> byItem = new HashMap<>();
    private final List<Denial> unattributed = new ArrayList<>();
    private final boolean rejected;

    /** Reads the responses of the payer to which the bill is addressed. A crossover payer has approved nothing. */
    DenialFinder(JsonNode bill, ClaimIndex index) {
        String addressee = Payer.listedIn(bill).get(0).key();
        List<JsonNode> responses = index.responsesTo(bill).stream()
                .filter(response -> Payer.of(bill, response).key().equals(addressee))
                .toList();
        List<ClaimDecision> decisions = ClaimDecision.unreversed(index.decisionsOn(bill)).stream()
                .filter(decision -> decision.payer().key().equals(addressee))
                .toList();
        JsonNode claim = ClaimCharge.withTotal(bill, responses);
        boolean isAccepted = decisions.stream()
                .anyMatch(each -> !each.isDenial() && each.claim().equals(claim));
        decisions.stream()
                .filter(each -> !(isAccepted && each.isDenial()) && !each.isReplacedBy(decisions, claim))
                .forEach(each -> add(each.response(), each.claim(), each.isDenial()));
        responses.stream()
                .filter(response -> !isAccepted && hasNoAmounts(new ClaimResponseReader(response), claim))
                .forEach(response -> add(response, claim, true));
        List<ClaimResponseReader> readers =
                responses.stream().map(ClaimResponseReader::new).toList();
        rejected = readers.stream().anyMatch(ClaimResponseReader::isRejection)
                && readers.stream().noneMatch(ClaimResponseReader::isFinal);
    }

    private static boolean hasNoAmounts(ClaimResponseReader response, JsonNode claim) {
        return response.isFinal()
                && !response.isReversal()
                && response.settle(claim).isEmpty();
    }

    /** A reason at the claim level counts only if no item has one, because payers repeat their items' reasons. */
    private void add(JsonNode response, JsonNode part, boolean paysNothing) {
        ClaimResponseReader reader = new ClaimResponseReader(response);
        List<Integer> sequences = part.path("item")
                .valueStream()
                .map(item -> item.path("sequence").asInt())
                .toList();
        Map<Integer, Denial> found = new HashMap<>();
        sequences.forEach(sequence ->
                denial(response, reader.itemReasons(sequence)).ifPresent(denial -> found.put(sequence, denial)));
        denial(response, reader.claimReasons())
                .filter(denial -> found.isEmpty())
                .ifPresent(denial -> {
                    if (paysNothing && !sequences.isEmpty()) {
                        sequences.forEach(sequence -> found.put(sequence, denial));
                    } else {
                        unattributed.add(denial);
                    }
                });
        found.forEach((sequence, denial) ->
                byItem.computeIfAbsent(sequence, key -> new ArrayList<>()).add(denial));
    }

    private static Optional<Denial> denial(JsonNode response, Set<String> reasons) {
        return Denial.REASONS.stream()
                .filter(reasons::contains)
                .findFirst()
                .map(reason -> new Denial(response, reason));
    }

    /** Returns whether the payer has rejected the bill without adjudicating it. */
    boolean isRejected() {
        return rejected;
    }

    /** Returns the denials of a line. The denial of an unnamed part counts only if every line is approved. */
    Stream<Denial> of(BilledLine line, boolean isWholeBillApproved) {
        return Stream.concat(
                byItem.getOrDefault(line.sequence(), List.of()).stream(),
                unattributed.stream().filter(denial -> isWholeBillApproved));
    }
}
