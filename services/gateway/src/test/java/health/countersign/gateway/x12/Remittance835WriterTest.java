package health.countersign.gateway.x12;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.Pyx12Extension;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Remittance835WriterTest {
    @RegisterExtension
    static final Pyx12Extension PYX12 = new Pyx12Extension();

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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "eligible=0 benefit=0/197|CAS*OA*197*150",
                "eligible=0/204 benefit=0|CAS*OA*204*150",
                "CO=150/29|CAS*CO*29*150",
                "CO=/29|CAS*CO*29*150",
                "eligible=100 benefit=0/119|CAS*CO*45*50 CAS*OA*119*100",
                "eligible=100 PR=50/45 benefit=100|CAS*PR*45*50",
                "noncovered=30/96 copay=20 benefit=100|CAS*OA*96*30 CAS*PR*3*20",
                "eligible=0 benefit=0|CAS*OA*192*150",
                "CO=/29 PR=/96 benefit=0|CAS*OA*192*150"
            })
    void reportsOnlyTheReasonsThatThePayerGave(String firstLine, String expected) throws IOException {
        ObjectNode response = decision(firstLine, "benefit=35.5");

        assertThat(adjustments(remittance(response))).containsExactly(expected.split(" "));
        assertThat(notices(response)).hasSize(expected.contains("*192*") ? 1 : 0);
    }

    @Test
    void denialNeedsNoPaymentIfItExplainsTheWholeCharge() throws IOException {
        assertThat(adjustments(remittance(decision("CO=150/29", "CO=/29"))))
                .containsExactly("CAS*CO*29*150", "CAS*CO*29*35.5");
        assertThat(payments(decision("CO=/29"))).isEmpty();
        assertThat(notices(decision("CO=/29"))).extracting(PayerNotice::code).containsExactly("response-unusable");
    }

    @ParameterizedTest
    @CsvSource({"CO=35.5/197, CAS*CO*197*35.5", "eligible=0 benefit=0, CAS*OA*192*35.5"})
    void eligibleTotalDoesNotTurnADeniedLineIntoAWriteOff(String deniedLine, String expected) throws IOException {
        ObjectNode response = decision("benefit=100", deniedLine);
        response.putArray("total").add(FhirServer.JSON.readTree(adjudication("eligible", "100")));

        assertThat(adjustments(remittance(response))).containsExactly("CAS*OA*192*50", expected);
    }

    @Test
    void differencesInTwoLinesDoNotCancelOut() throws IOException {
        assertThat(notices(decision("copay=20 benefit=140", "benefit=25.5")))
                .extracting(PayerNotice::code)
                .containsExactly("answer-unexplained");
    }

    @ParameterizedTest
    @CsvSource({
        "145.5, -40, a002, WO, 40",
        "145.5, 40, a002, WO, 40",
        "187, 1.5, L6, L6, -1.5",
        "180, 5.5, other, CS, 5.5"
    })
    void offsetsAndInterestAreProviderLevelAdjustments(
            BigDecimal check, BigDecimal adjustment, String reason, String code, String withheld) throws IOException {
        ObjectNode response = decision("benefit=150", "benefit=35.5");
        response.withObject("/payment/amount").put("value", check);
        response.withObject("/payment/adjustment").put("value", adjustment);
        response.withObject("/payment/adjustmentReason/coding/0")
                .put("system", "https://x12.org/codes/provider-adjustment-reason-codes")
                .put("code", reason);

        assertThat(String.join("~", remittance(response)))
                .contains(
                        "BPR*I*" + check + "*",
                        "*1*185.5*185.5*",
                        code + ":" + claim.path("id").asText() + "*" + withheld + "~")
                .doesNotContain("CAS*");
    }

    @Test
    void paymentToThePatientPaysTheProviderNothing() throws IOException {
        ObjectNode response = decision("benefit=150", "CO=35.5/97");
        response.withObject("/payeeType/coding/0").put("code", "subscriber");
        response.withObject("/payment/identifier").put("value", "HER-CHECK");

        assertThat(String.join("~", remittance(response)))
                .contains("BPR*H*0*", "*185.5*0*150*", "CAS*PR*100*150")
                .doesNotContain("HER-CHECK");
    }

    @Test
    void reversalMirrorsTheOriginalReasonByReason() throws IOException {
        List<String> segments = remittance(
                decision("eligible=100 copay=20 benefit=80", "CO=35.5/97"),
                claimResponse("\"payment\": {\"amount\": {\"value\": -80}}"));

        assertThat(adjustments(segments))
                .containsExactly(
                        "CAS*PR*3*20",
                        "CAS*CO*45*50",
                        "CAS*CO*97*35.5",
                        "CAS*PR*3*-20",
                        "CAS*CO*45*-50",
                        "CAS*CO*97*-35.5");
    }

    @Test
    void denialIsReversedByNegatedAmounts() throws IOException {
        assertThat(remittance(decision("CO=150/197", "CO=35.5/197"), decision("CO=-150/197", "CO=-35.5/197")))
                .anyMatch(segment -> segment.startsWith("CLP*P-1001*22*-185.5*0*"));
    }

    @Test
    void namesThePayerThatRespondedWithItsSettings() throws IOException {
        ObjectNode response = decision("benefit=150", "benefit=35.5");
        response.putObject("insurer")
                .put("display", "NORTHERN")
                .putObject("identifier")
                .put("value", "87726");
        Map<String, String> address =
                Map.of("street", "1 MAIN ST", "city", "DULUTH", "state", "MN", "postal-code", "55802");
        X12Settings settings = Settings.of(
                X12Settings.class,
                Map.of(
                        "payers",
                        Map.of("87726", Map.of("address", address, "tax-id", "410000009", "phone", "5550100200"))));

        assertThat(validated(Remittance835Writer.write(PaymentTransfer.group(payments(response)), "office", settings)))
                .containsSequence(
                        "N1*PR*NORTHERN",
                        "N3*1 MAIN ST",
                        "N4*DULUTH*MN*55802",
                        "REF*2U*87726",
                        "PER*BL*NORTHERN*TE*5550100200")
                .anyMatch(segment -> segment.endsWith("*1410000009"))
                .anyMatch(segment -> segment.startsWith("CLP*P-1001*2*"));
    }

    @Test
    void paymentKeepsTheKeyThatReleasedJournalsStored() throws IOException {
        assertThat(payments(decision("benefit=80.00")).get(0).key())
                .isEqualTo(ContentIdGenerator.uuid(claim.path("id").asText() + " 80 0")
                        .toString());
    }

    @Test
    void folderWaitsUntilACheckIsComplete() throws IOException {
        ObjectNode response = decision("benefit=80");
        response.withObject("/payment/identifier").put("value", "CHECK-9");
        Instant received = PatientClaimHistory.received(response);

        PaymentTransfer check = PaymentTransfer.group(payments(response)).get(0);

        assertThat(RemittanceFolderWriter.isSettled(check, received.minusSeconds(1)))
                .isFalse();
        assertThat(RemittanceFolderWriter.isSettled(check, received)).isTrue();
    }

    @Test
    void checksWithOneNumberButDifferentDatesStayApart() throws IOException {
        ObjectNode april = paidBy("a", "2026-04-20", "benefit=150", "benefit=35.5");
        ObjectNode reversal = paidBy("b", "2026-11-20", "benefit=-150", "benefit=-35.5");

        assertThat(remittance(april, reversal))
                .filteredOn(segment -> segment.startsWith("BPR"))
                .containsExactly("BPR*I*185.5*C*CHK************20260420", "BPR*H*0*C*NON************20261120");
    }

    @Test
    void partOfASplitClaimHasItsOwnChargeNumberAndLines() throws IOException {
        ObjectNode part = decision("benefit=0", "submitted=35.5 benefit=30 CO=5.5/45");
        part.withArray("item").remove(0);
        part.putArray("total").add(FhirServer.JSON.readTree(adjudication("submitted", "35.5")));
        part.withObject("/identifier/0").put("value", "ICN-B");

        assertThat(remittance(part))
                .filteredOn(segment -> segment.matches("(CLP|SVC|CAS).*"))
                .containsExactly("CLP*P-1001*1*35.5*30**ZZ*ICN-B", "SVC*HC:J1100*35.5*30**2", "CAS*CO*45*5.5");
    }

    @Test
    void canceledResponseIsReversedInATransferOfItsOwn() throws IOException {
        ObjectNode paid = paidBy("a", "2026-04-20", "benefit=80 CO=70/45", "benefit=35.5");
        PayerReport report = report(paid, laterVersion(paid.deepCopy().put("status", "entered-in-error")));

        assertThat(amounts(report))
                .containsExactly("BPR*I*115.5", "CLP*1*115.5", "BPR*H*0", "CLP*22*-115.5", "PLB*FB*-115.5");
        assertThat(report.notices()).extracting(PayerNotice::code).containsExactly("response-withdrawn");
        assertThat(report.transfers().get(0).payments().get(0).key())
                .isEqualTo(payments(paid).get(0).key());
    }

    @ParameterizedTest
    @CsvSource({
        "2026-04-20, BPR*H*0 CLP*22*-115.5 CLP*1*135.5 PLB*FB*20",
        "2026-05-01, BPR*H*0 CLP*22*-115.5 PLB*FB*-115.5 BPR*I*135.5 CLP*1*135.5"
    })
    void editCannotChangeTheTotalOfACheck(String day, String expected) throws IOException {
        PayerReport report = report(
                paidBy("a", "2026-04-20", "benefit=80 CO=70/45", "benefit=35.5"),
                laterVersion(paidBy("a", day, "benefit=100 CO=50/45", "benefit=35.5")));

        assertThat(String.join(" ", amounts(report))).isEqualTo("BPR*I*115.5 CLP*1*115.5 " + expected);
    }

    @Test
    void paymentThatArrivesLaterGetsANewKeyWhateverItsDate() throws IOException {
        ObjectNode first = paidBy("a", "2026-04-20", "benefit=80").put("created", "2026-04-20");
        ObjectNode backdated =
                laterVersion(paidBy("b", "2026-04-01", "benefit=80").put("created", "2026-04-01"));

        assertThat(payments(first, backdated))
                .filteredOn(payment -> payment.responseId().equals("a"))
                .extracting(InsurerPaymentDecision::key)
                .containsExactly(payments(first).get(0).key());
    }

    @Test
    void nameThatIsCutIsReported() throws IOException {
        claim.withObject("/provider").put("display", "L".repeat(61));

        assertThat(report("billing-office", ExampleClaimFiles.SETTINGS).notices())
                .extracting(PayerNotice::reason)
                .containsExactly("value-cut: The length limit of X12 has cut the payee's name to 60 characters.");
    }

    @Test
    void overlongSettingsAndEnvelopeIdsAreCutAndReported() throws IOException {
        Map<String, String> address = Map.of(
                "street", "ß".repeat(56), "city", "C".repeat(31), "state", "Wisconsin", "postal-code", "1".repeat(16));
        X12Settings settings =
                Settings.of(X12Settings.class, Map.of("payers", Map.of("60054", Map.of("address", address))));
        String self = "lakeside-billing-office";
        PayerReport report = report(self, settings);

        assertThat(validated(Remittance835Writer.write(report.transfers(), self, settings)))
                .contains(
                        "N3*" + "s".repeat(55) + "*" + "s".repeat(55), "N4*" + "C".repeat(30) + "**" + "1".repeat(15));
        assertThat(report.notices())
                .extracting(PayerNotice::reason)
                .singleElement()
                .asString()
                .startsWith("value-cut")
                .contains(
                        "the sender's id (ISA06, GS02) to 15", "line 2 of", "the city", "the state", "the postal code");
    }

    private PayerReport report(String self, X12Settings settings) throws IOException {
        PatientClaimHistory history =
                new PatientClaimHistory(List.of(claim), List.of(decision("benefit=150", "benefit=35.5")));
        return ExampleClaimFiles.report(FhirServer.JSON.createObjectNode(), history)
                .withCutNotices(self, settings);
    }

    @Test
    void rejectionIsReportedUntilThePayerDecides() throws IOException {
        ObjectNode rejection =
                claimResponse("\"disposition\": \"Unknown member\"").put("outcome", "error");

        assertThat(notices(rejection))
                .extracting(PayerNotice::reason)
                .containsExactly("payer-rejected: PRAIRIE MUTUAL rejected the claim. Unknown member");
        assertThat(notices(rejection, decision("benefit=150", "benefit=35.5"))).isEmpty();
    }

    @Test
    void accountFollowsTheDecisionsThatTheRemittanceReports() throws IOException {
        ObjectNode denial = decision("benefit=0 CO=150/50", "benefit=0 CO=35.5/50");
        ObjectNode reversal = decision("benefit=0 CO=-150/50", "benefit=0 CO=-35.5/50");
        ObjectNode payment = decision("benefit=100 CO=50/45", "benefit=35.5");

        assertThat(account()).isEqualTo("submitted 185.50 false");
        assertThat(account(decision("benefit=0").put("outcome", "error"))).isEqualTo("rejected 185.50 false");
        assertThat(account(denial)).isEqualTo("denied 185.50 true");
        assertThat(account(denial, reversal)).isEqualTo("reversed 185.50 false");
        assertThat(account(denial, reversal, payment)).isEqualTo("paid 0.00 false");
        assertThat(account(decision("benefit=130 copay=20", "benefit=35.5"))).isEqualTo("paid-in-part 20.00 false");
        assertThat(account(decision("benefit=150", "benefit=0 CO=35.5/50"))).isEqualTo("paid-in-part 35.50 true");
        claim.put("status", "cancelled");
        assertThat(account(payment)).isEqualTo("voided -135.50 false");
    }

    private static ObjectNode paidBy(String id, String day, String... lines) throws IOException {
        ObjectNode response = decision(lines).put("id", id);
        response.withObject("/meta").put("versionId", "1");
        response.withObject("/payment").put("date", day).putObject("identifier").put("value", "CHECK-9");
        return response;
    }

    private static ObjectNode laterVersion(ObjectNode response) {
        response.withObject("/meta").put("versionId", "2").put("lastUpdated", "2026-05-02T10:00:00Z");
        return response;
    }

    private PayerReport report(ObjectNode earlier, ObjectNode current) {
        return ExampleClaimFiles.report(
                FhirServer.JSON.createObjectNode(),
                new PatientClaimHistory(List.of(claim), List.of(current), Map.of("a", List.of(earlier))));
    }

    /** Returns the code and the amount of each BPR, CLP and PLB segment. */
    private static List<String> amounts(PayerReport report) {
        return validated(Remittance835Writer.write(report.transfers(), "office", ExampleClaimFiles.SETTINGS)).stream()
                .map(Segment::parse)
                .flatMap(segment -> switch (segment.tag()) {
                    case "BPR" -> Stream.of("BPR*" + segment.get(1) + "*" + segment.get(2));
                    case "CLP" -> Stream.of("CLP*" + segment.get(2) + "*" + segment.get(4));
                    case "PLB" -> Stream.of("PLB*" + segment.get(3, 1) + "*" + segment.get(4));
                    default -> Stream.empty();
                })
                .toList();
    }

    /** Returns the claim's state, its balance, and whether it is underpaid. */
    private String account(ObjectNode... responses) {
        ClaimSummary account = new PatientClaimHistory(List.of(claim), List.of(responses))
                .summary(claim)
                .orElseThrow();
        return account.state().wire() + " " + account.balance() + " " + account.isUnderpaid();
    }

    /** Builds a response from the adjudications of each line, which are written as {@code category=amount/reason}. */
    private static ObjectNode decision(String... lines) throws IOException {
        ObjectNode response = claimResponse("\"item\": []");
        for (int line = 0; line < lines.length; line++) {
            ObjectNode item = response.withArray("item").addObject().put("itemSequence", line + 1);
            for (String text : lines[line].split(" ", -1)) {
                String[] parts = text.split("[=/]", -1);
                ObjectNode adjudication = item.withArray("adjudication").addObject();
                adjudication.withObject("/category/coding/0").put("code", parts[0]);
                if (!parts[1].isEmpty()) {
                    adjudication.putObject("amount").put("value", new BigDecimal(parts[1]));
                }
                if (parts.length > 2) {
                    adjudication.set(
                            "reason",
                            Claim837Mapper.concept("https://x12.org/codes/claim-adjustment-reason-codes", parts[2]));
                }
            }
        }
        return response;
    }

    private static List<String> adjustments(List<String> segments) {
        return segments.stream().filter(segment -> segment.startsWith("CAS")).toList();
    }

    private List<PayerNotice> notices(ObjectNode... responses) {
        return PayerDecisions.of(
                        FhirServer.JSON.createObjectNode(), new PatientClaimHistory(List.of(claim), List.of(responses)))
                .notices();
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

    private List<String> remittance(ObjectNode... responses) {
        return validated(Remittance835Writer.write(
                PaymentTransfer.group(payments(responses)), "billing-office", ExampleClaimFiles.SETTINGS));
    }

    private static List<String> validated(String file) {
        return ExampleClaimFiles.segments(PYX12.add(file));
    }
}
