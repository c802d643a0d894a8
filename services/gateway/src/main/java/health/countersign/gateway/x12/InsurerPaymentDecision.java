package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.claim.ClaimResponseReader;
import health.countersign.fhir.claim.Settlement;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An insurer's payment decision on a claim.
 *
 * @param response the insurer's response, which is a ClaimResponse or an ExplanationOfBenefit
 * @param settlement the amounts, regardless of who receives the payment
 * @param key a string that uniquely identifies the payment and contains no personal data. If a ClaimResponse and an
 *     ExplanationOfBenefit describe the same payment, they have the same key.
 */
record InsurerPaymentDecision(
        JsonNode patient,
        JsonNode claim,
        JsonNode response,
        Payer payer,
        Settlement settlement,
        boolean paysPatient,
        String key) {
    /**
     * Returns the decisions on a claim. A payer's ExplanationOfBenefit resources are used only if none of its
     * ClaimResponse resources has a decision.
     */
    static List<InsurerPaymentDecision> of(JsonNode patient, JsonNode claim, PatientClaimHistory patientClaims) {
        Map<String, List<JsonNode>> byPayer = patientClaims
                .responsesTo(claim)
                .collect(Collectors.groupingBy(
                        response -> Payer.of(claim, response).key(), LinkedHashMap::new, Collectors.toList()));
        return byPayer.values().stream()
                .flatMap(responses -> PatientClaimHistory.RESPONSE_TYPES.stream()
                        .map(type -> ofOnePayer(
                                patient,
                                claim,
                                responses.stream()
                                        .filter(response -> response.path("resourceType")
                                                .asText()
                                                .equals(type))
                                        .toList()))
                        .filter(decisions -> !decisions.isEmpty())
                        .limit(1))
                .flatMap(List::stream)
                .toList();
    }

    private static List<InsurerPaymentDecision> ofOnePayer(JsonNode patient, JsonNode claim, List<JsonNode> responses) {
        List<InsurerPaymentDecision> decisions = new ArrayList<>();
        List<InsurerPaymentDecision> unreversed = new ArrayList<>();
        Map<String, Integer> occurrences = new HashMap<>();
        for (JsonNode response : responses) {
            ClaimResponseReader reader = new ClaimResponseReader(response);
            reader.settle(claim).filter(stated -> reader.isFinal()).ifPresent(stated -> {
                Payer payer = Payer.of(claim, response);
                // The journal stores the keys of the payments that it has reported, so this format must not change.
                String amount = ElementParser.format(stated.paid().subtract(reader.withheld()));
                String key = claim.path("id").asText() + " " + amount + " "
                        + (occurrences.merge(amount, 1, Integer::sum) - 1)
                        + (payer.isAddressee() ? "" : " " + payer.key());
                InsurerPaymentDecision decision = new InsurerPaymentDecision(
                        patient,
                        claim,
                        response,
                        payer,
                        stated,
                        reader.paysPatient(),
                        ContentIdGenerator.uuid(key).toString());
                if (reader.isReversal()) {
                    decisions.add(decision.mirror(unreversed));
                } else {
                    decisions.add(decision);
                    unreversed.add(decision);
                }
            });
        }
        return decisions;
    }

    /**
     * Returns this reversal as the mirror image of the oldest decision with the same amount, and removes that decision
     * from the list. Without such a decision, the reversal keeps its own amounts.
     */
    private InsurerPaymentDecision mirror(List<InsurerPaymentDecision> unreversed) {
        Optional<InsurerPaymentDecision> original = unreversed.stream()
                .filter(earlier ->
                        earlier.settlement.paid().add(settlement.paid()).signum() == 0)
                .findFirst();
        original.ifPresent(unreversed::remove);
        return original.map(earlier -> new InsurerPaymentDecision(
                        patient, claim, response, payer, earlier.settlement.negate(), earlier.paysPatient, key))
                .orElse(this);
    }

    boolean isReversal() {
        return new ClaimResponseReader(response).isReversal();
    }

    /** Returns the amounts as the provider posts them. */
    Settlement forProvider() {
        return paysPatient ? settlement.paidToPatient() : settlement;
    }

    /** Returns the amount that the payer keeps from the provider's payment, which is negative for interest. */
    BigDecimal withheld() {
        return paysPatient ? BigDecimal.ZERO : new ClaimResponseReader(response).withheld();
    }

    /** Returns the number of the check or funds transfer that the provider receives. */
    Optional<String> checkNumber() {
        return Optional.ofNullable(response.at("/payment/identifier/value").textValue())
                .filter(number -> !paysPatient);
    }

    String traceNumber() {
        return checkNumber().orElse(key);
    }

    /** Returns a key that is equal for all payments of one check or funds transfer. */
    List<Object> transferKey() {
        return List.of(traceNumber(), payer.key(), claim.at("/provider/identifier"), claim.at("/total/currency"));
    }

    /** Returns the payer's number for the claim. */
    String controlNumber() {
        return response.at("/identifier/0/value").asText(claim.path("id").asText());
    }

    Instant received() {
        return PatientClaimHistory.received(response);
    }
}
