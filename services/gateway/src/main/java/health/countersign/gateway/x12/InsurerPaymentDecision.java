package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.claim.ClaimDecision;
import health.countersign.fhir.claim.ClaimResponseReader;
import health.countersign.fhir.claim.Payer;
import health.countersign.fhir.claim.Settlement;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        List<InsurerPaymentDecision> decisions = new ArrayList<>();
        Map<List<String>, Integer> occurrences = new HashMap<>();
        for (ClaimDecision decision :
                ClaimDecision.of(claim, patientClaims.responsesTo(claim).toList())) {
            Payer payer = decision.payer();
            // The journal stores the keys of the payments that it has reported, so this format must not change.
            String amount = ElementParser.format(
                    decision.settlement().paid().subtract(new ClaimResponseReader(decision.response()).withheld()));
            String key = claim.path("id").asText() + " " + amount + " "
                    + (occurrences.merge(List.of(payer.key(), amount), 1, Integer::sum) - 1)
                    + (payer.isAddressee() ? "" : " " + payer.key());
            decisions.add(new InsurerPaymentDecision(
                    patient,
                    claim,
                    decision.response(),
                    payer,
                    decision.settlement(),
                    decision.paysPatient(),
                    ContentIdGenerator.uuid(key).toString()));
        }
        return decisions;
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
