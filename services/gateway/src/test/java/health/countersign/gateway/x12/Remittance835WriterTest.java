package health.countersign.gateway.x12;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class Remittance835WriterTest {
    private final ObjectNode claim = Claim837Mapper.of(
            ExampleClaimFiles.read(ExampleClaimFiles.PROFESSIONAL).claims().get(0));

    @Test
    void itemLevelAdjudicationProducesBalancedLines() throws IOException {
        ObjectNode response = claimResponse("""
                "payment": {"date": "2026-03-21", "amount": {"value": 110.50}, "identifier": {"value": "CHECK-9"}},
                "item": [{"itemSequence": 1, "adjudication": [%s, %s, %s]}, {"itemSequence": 2, "adjudication": [%s]}]
                """.formatted(
                        adjudication("eligible", "100"),
                        adjudication("copay", "20"),
                        adjudication("benefit", "80"),
                        adjudication("benefit", "30.50")));

        assertThat(remittance(response))
                .contains("BPR*I*110.5*C*CHK************20260321", "TRN*1*CHECK-9*1000060054")
                .containsSubsequence(
                        "CLP*P-1001*1*185.5*110.5*20*ZZ*" + claim.path("id").asText(),
                        "SVC*HC:99213:25*150*80**1",
                        "CAS*PR*3*20",
                        "CAS*CO*45*50",
                        "REF*6R*LINE-A",
                        "SVC*HC:J1100*35.5*30.5**2",
                        "CAS*OA*192*5");
    }

    @Test
    void aDenialKeepsTheInsurersReasonCode() throws IOException {
        ObjectNode response = claimResponse("""
                "total": [%s], "adjudication": [{"category": {"coding": [{"code": "CO"}]},
                  "reason": {"coding": [{"code": "50"}]}, "amount": {"value": 185.50}}]
                """.formatted(adjudication("benefit", "0")));

        List<String> segments = remittance(response);

        assertThat(segments).anyMatch(segment -> segment.startsWith("BPR*H*0*C*NON*"));
        assertThat(segments).filteredOn(segment -> segment.startsWith("CAS")).containsExactly("CAS*CO*50*185.5");
    }

    @Test
    void aRecoveryReversesTheClaimAndIsCarriedForward() throws IOException {
        List<String> segments = remittance(claimResponse("\"payment\": {\"amount\": {\"value\": -100}}"));

        assertThat(segments)
                .contains("CAS*OA*192*-85.5")
                .anyMatch(segment -> segment.startsWith("CLP*P-1001*22*-185.5*-100*"))
                .anyMatch(segment -> segment.matches("PLB\\*1234567893\\*20261231\\*FB:.*\\*-100"));
    }

    @Test
    void noPaymentUnlessResponseIsFinalAndPaysThisClaim() throws IOException {
        String paid = "\"payment\": {\"amount\": {\"value\": 100, \"currency\": \"%s\"}}";
        ObjectNode forOtherClaim = claimResponse(paid.formatted("USD"));
        forOtherClaim.putObject("request").put("reference", "Claim/another");

        assertThat(payments(claimResponse(paid.formatted("USD")).put("outcome", "queued")))
                .isEmpty();
        assertThat(payments(claimResponse(paid.formatted("USD")).put("status", "cancelled")))
                .isEmpty();
        assertThat(payments(claimResponse(paid.formatted("EUR")))).isEmpty();
        assertThat(payments(claimResponse("\"disposition\": \"Received\""))).isEmpty();
        assertThat(payments(forOtherClaim)).isEmpty();
    }

    @Test
    void matchingResponseAndExplanationCountAsOnePayment() throws IOException {
        ObjectNode response = claimResponse("\"payment\": {\"amount\": {\"value\": 100}}");
        ObjectNode explanation = response.deepCopy().put("resourceType", "ExplanationOfBenefit");
        explanation.set("claim", explanation.remove("request"));

        assertThat(payments(response, explanation))
                .extracting(InsurerPaymentDecision::key)
                .containsExactly(payments(explanation).get(0).key());
    }

    private static String adjudication(String category, String amount) {
        return "{\"category\": {\"coding\": [{\"code\": \"%s\"}]}, \"amount\": {\"value\": %s}}"
                .formatted(category, amount);
    }

    private static ObjectNode claimResponse(String money) throws IOException {
        return (ObjectNode) FhirServer.JSON.readTree("""
                {"resourceType": "ClaimResponse", "meta": {"lastUpdated": "2026-03-20T10:00:00Z"}, "status": "active",
                 "use": "claim", "outcome": "complete", "request": {"identifier": {"value": "P-1001"}}, %s}
                """.formatted(money));
    }

    private List<InsurerPaymentDecision> payments(ObjectNode... responses) {
        return InsurerPaymentDecision.of(
                FhirServer.JSON.createObjectNode(), claim, new PatientClaimHistory(List.of(claim), List.of(responses)));
    }

    private List<String> remittance(ObjectNode response) {
        return ExampleClaimFiles.segments(
                Remittance835Writer.write(payments(response), "billing-office", ZoneOffset.UTC));
    }
}
