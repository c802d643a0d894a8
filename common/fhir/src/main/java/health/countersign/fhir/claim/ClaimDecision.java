package health.countersign.fhir.claim;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A payer's decision on a claim, or the reversal of a decision.
 *
 * @param response the ClaimResponse or ExplanationOfBenefit
 * @param settlement the amounts, regardless of who receives the payment
 */
public record ClaimDecision(JsonNode response, Payer payer, Settlement settlement, boolean paysPatient) {
    /**
     * Reads the decisions from the responses to a claim, which must be in order. A payer's ExplanationOfBenefit
     * resources are used only if none of its ClaimResponse resources has a decision.
     */
    public static List<ClaimDecision> of(JsonNode claim, List<JsonNode> responses) {
        Map<String, List<JsonNode>> byPayer = responses.stream()
                .collect(Collectors.groupingBy(
                        response -> Payer.of(claim, response).key(), LinkedHashMap::new, Collectors.toList()));
        return byPayer.values().stream()
                .flatMap(own -> ClaimIndex.RESPONSE_TYPES.stream()
                        .map(type -> ofOnePayer(claim, own, type))
                        .filter(decisions -> !decisions.isEmpty())
                        .limit(1))
                .flatMap(List::stream)
                .toList();
    }

    private static List<ClaimDecision> ofOnePayer(JsonNode claim, List<JsonNode> responses, String type) {
        List<ClaimDecision> decisions = new ArrayList<>();
        List<ClaimDecision> unreversed = new ArrayList<>();
        for (JsonNode response : responses) {
            ClaimResponseReader reader = new ClaimResponseReader(response);
            if (reader.isFinal() && response.path("resourceType").asText().equals(type)) {
                reader.settle(claim)
                        .map(stated ->
                                new ClaimDecision(response, Payer.of(claim, response), stated, reader.paysPatient()))
                        .ifPresent(decision -> decisions.add(decision.applyTo(unreversed)));
            }
        }
        return decisions;
    }

    /** Returns the decisions that have not been reversed in full. */
    public static List<ClaimDecision> unreversed(List<ClaimDecision> decisions) {
        List<ClaimDecision> unreversed = new ArrayList<>();
        decisions.forEach(decision -> decision.applyTo(unreversed));
        return unreversed;
    }

    /**
     * Adds this decision to the list. A reversal instead removes the oldest decision with the same amount, and is
     * returned as its mirror image. Without such a decision, the reversal keeps its own amounts.
     */
    private ClaimDecision applyTo(List<ClaimDecision> unreversed) {
        if (!isReversal()) {
            unreversed.add(this);
            return this;
        }
        Optional<ClaimDecision> original = unreversed.stream()
                .filter(earlier -> earlier.payer.key().equals(payer.key())
                        && earlier.settlement.paid().add(settlement.paid()).signum() == 0)
                .findFirst();
        original.ifPresent(unreversed::remove);
        return original.map(
                        earlier -> new ClaimDecision(response, payer, earlier.settlement.negate(), earlier.paysPatient))
                .orElse(this);
    }

    public boolean isReversal() {
        return new ClaimResponseReader(response).isReversal();
    }

    /** Returns the amounts as the provider posts them. */
    public Settlement forProvider() {
        return paysPatient ? settlement.paidToPatient() : settlement;
    }
}
