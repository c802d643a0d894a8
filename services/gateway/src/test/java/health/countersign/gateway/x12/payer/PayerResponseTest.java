package health.countersign.gateway.x12.payer;

import static health.countersign.gateway.x12.ExampleClaimFiles.PROFESSIONAL;
import static health.countersign.gateway.x12.ExampleClaimFiles.segments;
import static health.countersign.gateway.x12.payer.PayerFixtures.PAID_LINES;
import static health.countersign.gateway.x12.payer.PayerFixtures.claim;
import static health.countersign.gateway.x12.payer.PayerFixtures.clp;
import static health.countersign.gateway.x12.payer.PayerFixtures.load;
import static health.countersign.gateway.x12.payer.PayerFixtures.map;
import static health.countersign.gateway.x12.payer.PayerFixtures.read;
import static health.countersign.gateway.x12.payer.PayerFixtures.received;
import static health.countersign.gateway.x12.payer.PayerFixtures.remittance;
import static health.countersign.gateway.x12.payer.PayerFixtures.replacing;
import static health.countersign.gateway.x12.payer.PayerFixtures.response;
import static health.countersign.gateway.x12.payer.PayerFixtures.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.fhir.StructureValidator;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.ExampleClaimFiles;
import health.countersign.gateway.x12.PayerSegments;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.processes.Pyx12Extension;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("campaign")
class PayerResponseTest {
    @RegisterExtension
    static final Pyx12Extension PYX12 = new Pyx12Extension();

    private static final String NAME = "NM1*QC*1*MUNOZ*ELENA~";
    private static final String PAYMENT = clp("1", "185.5", "80") + NAME + PAID_LINES;
    private static final String PATIENT_LEVEL =
            "STC*A1:19:PR*20260315*WQ*185.5~HL*3*2*19*1~NM1*85*2*LAKESIDE*****XX*1234567893~HL*4*3*PT~" + NAME
                    + "TRN*2*P-1001~";

    private final ObjectNode claim = claim(PROFESSIONAL);
    private final List<PayerClaim> undecided = load(List.of(claim), List.of());

    @Test
    void officeReceivesThePayersCodesAndAdjustmentsButNoAccountNumbers() {
        ObjectNode response = response(
                remittance(
                        "52.25",
                        clp("19", "185.5", "80") + NAME + "MOA***MA18~AMT*AU*100~" + PAID_LINES
                                + "PLB*1234567893*20261231*WO:OLD-1*30*L6*-2.25~"),
                undecided);

        assertThat(response.toString()).doesNotContain("55501234", "77709876", "011000015");
        assertThat(StructureValidator.r4().check(response)).isEmpty();
        assertThat(office(response))
                .containsSubsequence(
                        "BPR*I*52.25*C*ACH************20260321",
                        "TRN*1*EFT-7*1391000001",
                        "N1*PR*PRAIRIE MUTUAL INSURANCE",
                        "N3*1 STATE ST",
                        "CLP*P-1001*19*185.5*80*20*12*ICN-1",
                        "NM1*QC*1*Munoz*****MI*W100200300",
                        "MOA***MA18",
                        "AMT*AU*100",
                        "SVC*HC:99212:25*150*80**1*HC:99213:25",
                        "CAS*CO*45*50",
                        "CAS*PR*3*20",
                        "REF*6R*LINE-A",
                        "AMT*B6*100",
                        "CAS*CO*16*35.5",
                        "LQ*HE*M119",
                        "PLB*1234567893*20261231*WO:ASK PAYER*30*L6*-2.25")
                .last()
                .asString()
                .startsWith("reference-withheld: The check EFT-7")
                .contains("WO 30");
    }

    @Test
    void adjustmentsOfTheClaimThatCancelOutAreKept() {
        ObjectNode response = response(
                remittance("80", clp("1", "185.5", "80") + "CAS*CO*94*-9~CAS*OA*23*9~" + NAME + PAID_LINES), undecided);

        assertThat(office(response)).containsSubsequence("CAS*CO*94*-9", "CAS*OA*23*9", "CAS*CO*45*50");
    }

    @Test
    void bundledLinesAreReportedForTheWholeClaim() {
        ClaimResponseMapper mapped = map(
                remittance("100", clp("1", "185.5", "100") + NAME + "SVC*HC:99214*185.5*100~CAS*CO*97*85.5~"),
                undecided);

        assertThat(mapped.warnings())
                .singleElement()
                .returns(false, MessageWarning::needsAttention)
                .extracting(MessageWarning::text)
                .asString()
                .startsWith("lines-not-matched");
        assertThat(office(received(mapped.response())))
                .contains("CAS*CO*97*85.5")
                .noneMatch(segment -> segment.startsWith("SVC"));
    }

    @Test
    void bothSidesLearnOfAnUnexplainedDifference() {
        ClaimResponseMapper mapped =
                map(remittance("100", clp("1", "185.5", "100") + "CAS*CO*45*80~" + NAME), undecided);

        assertThat(mapped.warnings())
                .singleElement()
                .returns(true, MessageWarning::needsAttention)
                .extracting(MessageWarning::text)
                .asString()
                .contains("answer-unexplained", "5.50");
        assertThat(office(received(mapped.response()))).last().asString().contains("answer-unexplained", "5.50");
    }

    @Test
    void officeIsToldIfClaimsOfACheckAreMissing() {
        ObjectNode response = response(remittance("120", PAYMENT + "CLP*PAPER-1*1*40*40**12*ICN-2~" + NAME), undecided);

        assertThat(office(response))
                .contains(
                        "BPR*I*120*C*ACH************20260321",
                        "PLB*1234567893*20261231*CS:OTHER CLAIMS OF THIS CHECK*-40")
                .last()
                .asString()
                .startsWith("check-incomplete: The check EFT-7 is for 120, but its claims in the 835 add up to 80.");
    }

    @Test
    void forgedSegmentsCannotAddAClaimOrAnAdjustment() {
        ObjectNode response = response(remittance("80", PAYMENT), undecided);
        PayerSegments.add(
                response,
                List.of(Segment.parse("CAS*CO*45*999"), Segment.parse("CLP*X*1*999*999"), Segment.parse("SE*1*1")));

        assertThat(office(response)).noneMatch(segment -> segment.endsWith("*999") || segment.equals("SE*1*1"));
    }

    @Test
    void cardGetsOnlyTheAdjustmentReferencesThatNameNoOtherPatient() {
        String adjustments = "WO:A-77 DOE*1*FB:A-78*1*WO:P-1001 DOE*1*L6:ICN-1*-1*FB:EFT-6*-1*72:P-1001/ICN-1*-1~";

        ObjectNode response = response(remittance("80", PAYMENT + "PLB*1234567893*20261231*" + adjustments), undecided);

        assertThat(response.toString())
                .doesNotContain("A-77", "A-78", "DOE")
                .contains("WO:ASK PAYER*1", "L6:ICN-1*-1", "FB:EFT-6*-1", "72:P-1001/ICN-1*-1");
    }

    @Test
    void eachStoredClaimIsAValid835ThatKeepsItsId() {
        String reversal = clp("22", "-185.5", "-80") + "CAS*CO*45*-105.5~" + NAME;
        PayerFile file = read(remittance("75", PAYMENT + reversal + PAYMENT + "PLB*1234567893*20261231*WO:ICN-1*5~"));

        assertThat(file.messages())
                .extracting(ParsedIncomingMessage::content)
                .hasSize(3)
                .doesNotHaveDuplicates();
        for (int index = 0; index < 3; index++) {
            String stored = PYX12.add(file.messages().get(index).content().toString());
            assertThat(read(stored).checked().items())
                    .extracting(PayerResponse::id)
                    .containsExactly(file.checked().items().get(index).id());
            assertThat(read(stored).messages().get(0).content()).hasToString(stored);
        }
        assertThat(file.checked().items()).extracting(PayerResponse::id).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "BPR*I*80|BPR*I*81|IK5*R*5|The payment (BPR02) is 81, but the claims (CLP04) less the adjustments",
                "TRN*1*EFT-7|TRN*1*|IK5*R*5|TRN02 is missing",
                "*20260321|*21.03.26|IK5*R*5|BPR16 is '21.03.26'",
                "X221A1|X091A1|IK5*R*I6|only 005010X221 is supported",
                "ST*835|ST*820|IK5*R*1|it must be 835 or 277 or 999",
                "CAS*PR*3*20|CAS*CR*3*20|IK5*A|CAS01 is 'CR'",
                "CAS*PR*3*20|CAS*PR*3*2,0|IK5*A|CAS03 is '2,0'",
                "P-1001*1*|P-1001*22*|IK5*A|must be negated in a reversal",
                "P-1001*1*|P-1001*25*|IK5*A|CLP02 is '25'",
                "*0*P*:|*0*T*:|IK5*A|ISA15 is T"
            })
    void reportsWhyARemittanceIsInvalid(String right, String wrong, String acknowledgment, String reason) {
        PayerFile file = read(remittance("80", PAYMENT).replace(right, wrong));

        assertThat(file.messages().get(0).rejection().orElseThrow().text()).contains(reason);
        assertThat(segments(acknowledge(file))).contains(acknowledgment);
    }

    @Test
    void claimThatIsOutOfPlaceRejectsItsFileInsteadOfBeingSkipped() {
        String afterAdjustment = remittance("155", PAYMENT + "PLB*1234567893*20261231*WO:OLD-1*5~" + PAYMENT);
        String withoutNumber = status("1", PATIENT_LEVEL.replace("TRN*2*P-1001~", "STC*A7:21*20260315*U*185.5~"));

        assertThat(read(afterAdjustment).checked().problems())
                .singleElement()
                .asString()
                .contains("must precede");
        assertThat(read(withoutNumber).checked().problems())
                .singleElement()
                .asString()
                .contains("TRN (claim number)");
    }

    @Test
    void payersOwnAcknowledgmentIsReportedOnlyIfItRejectsAndIsNeverAcknowledged() {
        String file = ExampleClaimFiles.interchange(Kind.ACKNOWLEDGMENT, "AK1*HC*17*005010X222A1~AK9*R*1*1*0~");

        assertThat(read(file).checked().problems()).singleElement().asString().contains("rejects the 837", "17");
        assertThat(read(file.replace("AK9*R", "AK9*A")).messages()).isEmpty();
        assertThat(acknowledge(read(file))).isEmpty();
    }

    @Test
    void decisionAndReversalMustAlternate() {
        String reversal = remittance("-80", clp("22", "-185.5", "-80") + "CAS*CO*45*-105.5~" + NAME);
        List<PayerClaim> decided = load(List.of(claim), List.of(response(remittance("80", PAYMENT), undecided)));

        assertHeld(reversal, undecided, "decision-unknown");
        assertHeld(remittance("80", PAYMENT), decided, "claim-decided");
        assertThat(new ClaimResponseReader(response(reversal, decided)).isReversal())
                .isTrue();
        assertHeld(remittance("80", clp("1", "100", "80") + NAME), undecided, "claim-unknown");
        assertHeld(remittance("80", PAYMENT).replace("N3*1 STATE ST", "CUR*PR*CAD"), undecided, "currency-differs");
    }

    @Test
    void originalAndReplacementWithTheSameChargeAreToldApartOrHeld() {
        ObjectNode replacement = replacing(claim(PROFESSIONAL.replace("ABK:J069", "ABK:J00")), claim);
        List<PayerClaim> both = load(List.of(claim, replacement), List.of());
        String line = both.get(1).lineNumber(replacement.at("/item/0"));
        String withoutLines = clp("1", "185.5", "80") + "CAS*CO*45*105.5~" + NAME;

        assertThat(paidClaim(PAYMENT, both)).isEqualTo(both.get(0).id());
        assertThat(paidClaim(PAYMENT.replace("LINE-A", line), both))
                .isEqualTo(both.get(1).id());
        assertThat(paidClaim(withoutLines.replace("ICN-1", "ICN-1*11*7"), both))
                .isEqualTo(both.get(1).id());
        assertHeld(remittance("80", withoutLines), both, "claim-ambiguous");
        assertThat(paidClaim(withoutLines + "REF*D9*" + both.get(0).id() + "~", both))
                .isEqualTo(both.get(0).id());
    }

    @Test
    void acceptanceRecordsThePayersNumberAndRejectionItsCodes() {
        ObjectNode accepted =
                response(status("1", PATIENT_LEVEL + "STC*A2:20*20260315*WQ*185.5~REF*1K*ICN-1~"), undecided);
        ObjectNode rejected = response(
                status("1", PATIENT_LEVEL + "STC*A7:33:IL*20260315*U*185.5******A7:21**NO SUCH MEMBER~"), undecided);

        assertThat(accepted.path("outcome").asText()).isEqualTo("queued");
        assertThat(load(List.of(claim), List.of(accepted)).get(0).controlNumbers())
                .containsExactly("ICN-1");
        assertThat(rejected.toString()).contains("\"outcome\":\"error\"", "A7:33:IL", "A7:21", "NO SUCH MEMBER");
        assertThat(StructureValidator.r4().check(rejected)).isEmpty();
    }

    @Test
    void rejectionOfAWhole837FindsItsClaimByTheSubmissionNumber() {
        SubmissionNumber number = SubmissionNumber.of(claim, "1");
        String file = status(number.text(), "STC*A7:24:41*20260315*U*185.5~");

        assertThat(number.claimId()).contains(claim.path("id").asText());
        assertThat(response(file, undecided).path("outcome").asText()).isEqualTo("error");
    }

    @Test
    void randomCorruptionNeverBreaksParsingOrMapping() {
        Random random = new Random(835);
        List<String> files = List.of(
                remittance("75", PAYMENT + "PLB*1234567893*20261231*WO:ICN-1*5~"),
                status("1", PATIENT_LEVEL + "STC*A7:33:IL*20260315*U*185.5~"));
        int mapped = 0;
        for (int round = 0; round < 2_000; round++) {
            char[] text = files.get(round % 2).toCharArray();
            text[random.nextInt(text.length)] = "*:~^ \n0A-.\u00e9\u0007".charAt(random.nextInt(12));
            mapped += ElementParser.ifValid(() -> read(new String(text))).stream()
                    .flatMap(file -> file.messages().stream())
                    .filter(message -> message.rejection().isEmpty())
                    .map(message -> PayerFile.parse(message.content()).items().get(0))
                    .mapToInt(response -> ElementParser.ifValid(
                                            () -> ResponseRecorder.map(response, undecided, PendingResponses.NONE))
                                    .isPresent()
                            ? 1
                            : 0)
                    .sum();
        }
        assertThat(mapped).isBetween(500, 1_900);
    }

    private static String acknowledge(PayerFile file) {
        return PYX12.add(file.acknowledgment(List.of(), ZoneOffset.UTC, Instant.parse("2026-03-21T00:00:00Z")));
    }

    private static String paidClaim(String payment, List<PayerClaim> candidates) {
        return response(remittance("80", payment), candidates)
                .at("/request/reference")
                .asText()
                .replace("Claim/", "");
    }

    private static void assertHeld(String file, List<PayerClaim> candidates, String code) {
        assertThatThrownBy(() -> map(file, candidates))
                .isInstanceOfSatisfying(
                        X12Exception.class, held -> assertThat(held.code()).isEqualTo(code));
    }

    private List<String> office(ObjectNode response) {
        return ExampleClaimFiles.remittance(claim, List.of(response), PYX12);
    }
}
