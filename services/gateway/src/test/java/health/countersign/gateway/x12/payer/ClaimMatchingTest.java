package health.countersign.gateway.x12.payer;

import static health.countersign.gateway.x12.ExampleClaimFiles.PROFESSIONAL;
import static health.countersign.gateway.x12.payer.PayerFixtures.PAID_LINES;
import static health.countersign.gateway.x12.payer.PayerFixtures.claim;
import static health.countersign.gateway.x12.payer.PayerFixtures.clp;
import static health.countersign.gateway.x12.payer.PayerFixtures.load;
import static health.countersign.gateway.x12.payer.PayerFixtures.map;
import static health.countersign.gateway.x12.payer.PayerFixtures.read;
import static health.countersign.gateway.x12.payer.PayerFixtures.received;
import static health.countersign.gateway.x12.payer.PayerFixtures.remittance;
import static health.countersign.gateway.x12.payer.PayerFixtures.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.accounts.claim.Payer;
import health.countersign.fhir.StructureValidator;
import health.countersign.gateway.x12.ExampleClaimFiles;
import health.countersign.gateway.x12.PatientClaimHistory;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.processes.Pyx12Extension;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests split claims, crossovers and altered claim numbers. The claim has lines of 150 and of 2 units for 35.50. */
@Tag("campaign")
class ClaimMatchingTest {

    @RegisterExtension
    static final Pyx12Extension PYX12 = new Pyx12Extension();

    private static final String NAME = "NM1*QC*1*MUNOZ*ELENA~";
    private static final String SPLIT = "MOA***MA15~";
    private static final String VISIT = "SVC*HC:99213:25*150*100~DTM*472*20260309~CAS*CO*45*50~";
    private static final String DRUG = "SVC*HC:J1100*35.5*30**2~DTM*472*20260309~CAS*CO*45*5.5~";
    private static final String UNIT = "SVC*HC:J1100*17.75*15**1~DTM*472*20260309~CAS*CO*45*2.75~";
    private static final String WHOLE = check("19", "185.5", "80", "ICN-1", PAID_LINES);
    private static final String CROSSOVER = from(
            "BOREAL MUTUAL", "70002", check("2", "185.5", "20", "B-1", "").replace(NAME, "CAS*OA*23*165.5~" + NAME));

    private final List<ObjectNode> claims = new ArrayList<>(List.of(claim(PROFESSIONAL)));
    private final List<ObjectNode> responses = new ArrayList<>();
    private final Map<PayerResponse, String> held = new LinkedHashMap<>();

    @Test
    void partsByLinesAndUnitsReachTheOfficeWithTheirItems() {
        send(
                check("1", "17.75", "15", "B", UNIT),
                check("1", "150", "100", "A", VISIT),
                check("1", "17.75", "15", "C", UNIT));

        assertThat(held).isEmpty();
        assertThat(responses)
                .allSatisfy(response ->
                        assertThat(StructureValidator.r4().check(response)).isEmpty())
                .extracting(
                        response -> response.at("/total/0/amount/value") + " " + response.at("/item/0/itemSequence"))
                .containsExactly("17.75 2", "150 1", "17.75 2");
        assertThat(summary().state()).isEqualTo(ClaimState.PAID);
        assertThat(ExampleClaimFiles.remittance(claims.get(0), responses, PYX12))
                .contains("CLP*P-1001*1*150*100**12*A", "SVC*HC:J1100*17.75*15**1", "REF*6R*LINE-A")
                .noneMatch(segment -> segment.contains("OA*192"));
    }

    @Test
    void partsExceedNeitherTheClaimNorAnItem() {
        send(check("1", "35.5", "30", "B", DRUG), check("1", "17.75", "15", "C", UNIT));
        send(check("1", "160", "100", "D", SPLIT), WHOLE);

        assertThat(held.values()).containsExactly("claim-decided", "claim-decided", "claim-decided");
    }

    @ParameterizedTest
    @CsvSource({
        "100, '', claim-unknown",
        "100, SVC*HC:99213*100*10~, claim-unknown",
        "150, SVC*HC:93000*150*10~, claim-unknown",
        "150, MOA***MA15~DTM*232*20260101~, claim-unknown",
        "200, MOA***MA15~, claim-unknown",
        "100, MOA***MA15~, ''",
        "150, '', ''",
        "17.75, '', ''"
    })
    void otherChargeNeedsEvidenceOfASplit(String charge, String details, String code) {
        send(check("1", charge, "10", "A", details));

        assertThat(String.join("", held.values())).isEqualTo(code);
    }

    @Test
    void unmarkedPartsAreRecordedOnceTheyAddUpToTheCharge() {
        send(check("1", "100", "100", "A", ""), check("1", "50", "50", "B", ""));
        assertThat(responses).isEmpty();

        send(check("1", "35.5", "35.5", "C", ""));
        assertThat(held).isEmpty();
        assertThat(summary().state()).isEqualTo(ClaimState.PAID);
    }

    @Test
    void identicalPartsOfOneCheckDifferForReviewers() {
        String part = "CLP*P-1001*1*17.75*15**12*A~" + NAME + UNIT;
        send(remittance("30", part + part));

        assertThat(responses.stream()
                        .map(response -> response.deepCopy().without("id").toString()))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"A, B", "A, A"})
    void reversalAndCorrectionOfEqualPartsGiveOneResultInAnyOrder(String first, String second) {
        claims.set(0, claim(PROFESSIONAL.replace("185.50", "300").replace("35.50", "150")));
        String line = "SVC*HC:%s*%s*%s~CAS*CO*45*%s~";
        List<String> files = Arrays.asList(
                check("1", "150", "100", first, line.formatted("99213", "150", "100", "50")),
                check("1", "150", "100", second, line.formatted("J1100", "150", "100", "50")),
                check("22", "-150", "-100", second, line.formatted("J1100", "-150", "-100", "-50")),
                check("1", "150", "120", second, line.formatted("J1100", "150", "120", "30")));
        Random random = new Random(835);
        for (int round = 0; round < 60; round++) {
            Collections.shuffle(files, random);
            responses.clear();
            send(files.toArray(String[]::new));

            assertThat(held.values()).as("round %d", round).isEmpty();
            assertThat(summary().paid()).as("round %d", round).isEqualByComparingTo("220");
            assertThat(summary().state()).as("round %d", round).isEqualTo(ClaimState.PAID);
        }
    }

    @Test
    void originalAndItsReversalAreRecordedAfterTheCorrection() {
        send(check("1", "185.5", "90", "ICN-1", ""), check("22", "-185.5", "-80", "ICN-1", ""), WHOLE);

        assertThat(held).isEmpty();
        assertThat(summary().paid()).isEqualByComparingTo("90");
    }

    @Test
    void paymentReplacesADenialWhoseReversalCanFollow() {
        send(denial("16", "D"), WHOLE);
        assertThat(held).isEmpty();
        assertThat(summary().paid()).isEqualByComparingTo("80");

        send(check("22", "-185.5", "0", "D", "").replace(NAME, "CAS*CO*16*-185.5~" + NAME));
        assertThat(held).isEmpty();
        assertThat(summary().decisions()).singleElement().matches(decision -> !decision.isDenial());
    }

    @Test
    void paymentReplacesTheDenialOfItsPartOnly() {
        send(check("4", "35.5", "0", "A", "SVC*HC:J1100*35.5*0**2~DTM*472*20260309~CAS*PR*96*35.5~"));
        send(check("1", "35.5", "30", "B", DRUG));
        assertThat(summary().decisions()).singleElement().matches(decision -> !decision.isDenial());

        send(check("1", "150", "100", "C", VISIT));
        assertThat(held).isEmpty();
        assertThat(summary().state()).isEqualTo(ClaimState.PAID);
    }

    @Test
    void duplicateDenialChangesNoPaymentInAnyOrder() {
        List<String> files = Arrays.asList(
                WHOLE,
                denial("18", "D"),
                check("22", "-185.5", "-80", "ICN-1", ""),
                check("1", "185.5", "90", "E", ""));
        Random random = new Random(18);
        for (int round = 0; round < 60; round++) {
            Collections.shuffle(files, random);
            responses.clear();
            send(files.toArray(String[]::new));

            assertThat(held.values()).as("round %d", round).isEmpty();
            assertThat(summary().paid()).as("round %d", round).isEqualByComparingTo("90");
            assertThat(load(claims, responses).get(0).controlNumbers()).last().isNotEqualTo("D");
        }
        assertThat(ExampleClaimFiles.remittance(claims.get(0), responses, PYX12))
                .contains("CAS*CO*18*185.5");
    }

    @Test
    void denialReplacesADuplicateDenialButNoOtherDenial() {
        send(denial("18", "A"), denial("50", "B"), denial("16", "C"));

        assertThat(held.values()).containsExactly("claim-decided");
        assertThat(summary().decisions())
                .extracting(decision ->
                        decision.response().at("/identifier/0/value").asText())
                .containsExactly("B");
    }

    private static String denial(String reason, String controlNumber) {
        return check("4", "185.5", "0", controlNumber, "").replace(NAME, "CAS*CO*" + reason + "*185.5~" + NAME);
    }

    @Test
    void rejectionOfAPartLeavesTheClaimOnFile() {
        String patient = "HL*3*2*19*1~NM1*85*2*LAKESIDE*****XX*1234567893~HL*4*3*PT~" + NAME;
        send(status("1", patient + "TRN*2*p-1001~STC*A5:72*20260315*WQ*150~TRN*2*p-1001~STC*A7:21*20260315*U*35.5~"));

        assertThat(responses)
                .allSatisfy(response ->
                        assertThat(StructureValidator.r4().check(response)).isEmpty())
                .extracting(response -> response.path("outcome").asText() + " " + response.at("/total/0/amount/value"))
                .containsExactly("queued 150", "error 35.5");
        assertThat(load(claims, responses).get(0).isRejected()).isFalse();

        send(check("1", "150", "100", "A", VISIT));
        assertThat(ExampleClaimFiles.remittance(claims.get(0), responses, PYX12))
                .anyMatch(line -> line.startsWith("payer-rejected") && line.contains("a charge of 35.5"));
    }

    @Test
    void crossoverNamesItsPayerAndHasItsOwnDecisions() {
        send(CROSSOVER, WHOLE, CROSSOVER.replace("B-1", "B-2"));

        assertThat(responses)
                .extracting(response -> response.at("/insurer/identifier/value").asText())
                .containsExactly("70002", "60054");
        assertThat(held.values()).containsExactly("claim-decided");

        send(from("BOREAL MUT.", "", check("22", "-185.5", "-20", "B-1", "")));
        assertThat(held).isEmpty();
        assertThat(summary().paid()).isEqualByComparingTo("100");
        assertThat(ExampleClaimFiles.remittance(claims.get(0), responses, PYX12))
                .contains("N1*PR*BOREAL MUTUAL");
    }

    @ParameterizedTest
    @CsvSource({
        "2, PRAIRIE MUTUAL INSURANCE CO, '', 60054",
        "2, PRAIRIE MUT., PM001, 60054",
        "2, PMIC, 0060054, 60054",
        "1, ADMINISTRATOR, 555, 60054",
        "4, ADMINISTRATOR, 555, 60054",
        "2, PRAIRIE MUTUAL MEDIGAP, 555, 555",
        "21, MEDICAID, '', MEDICAID"
    })
    void anotherSpellingIsNotASecondPayer(String status, String name, String id, String payer) {
        send(from(name, id, check(status, "185.5", "0", "A", "")));

        assertThat(Payer.of(claims.get(0), responses.get(0)).key()).isEqualTo(payer);
    }

    @ParameterizedTest
    @CsvSource({"P-1001, true", "S-77, true", "S-77, false"})
    void crossoverBelongsToTheClaimThatWasSentToItsPayer(String number, boolean readsPrimary) {
        ObjectNode secondary = claim(PROFESSIONAL
                .replace("SBR*P*18", "SBR*S*18")
                .replace("PRAIRIE MUTUAL*****PI*60054", "BOREAL MUTUAL*****PI*70002")
                .replace("W100200300", "B4711")
                .replace("P-1001", number));
        claims.removeIf(primary -> !readsPrimary);
        claims.add(secondary);
        String details = "NM1*QC*1*MUNOZ*ELENA****MI*B4711~DTM*232*20260309~";
        send(from("BOREAL MUTUAL", "70002", remittance("20", clp("2", "185.5", "20") + details)));

        assertThat(responses.get(0).at("/request/reference").asText())
                .endsWith(secondary.path("id").asText());
    }

    @Test
    void crossoverWithoutAReadableClaimSaysHowItReachesTheProvider() {
        assertThatThrownBy(() -> map(withSegmentCount(CROSSOVER), List.of()))
                .hasMessageContaining("unmatched line of the check");
    }

    @ParameterizedTest
    @CsvSource({
        "Ab-1001, AB-1001, true",
        "P-1001, P1001, true",
        "0001001, 1001, true",
        "1001, 00000000001001, true",
        "1001, 10010000000000, true",
        "ABCDEFGHIJKLMNOPQRSTUVWXYZ, abcdefghijklmnopqrst, true",
        "1001, 100, false",
        "100, 1000, false",
        "ABCDEFGHIJ, ABCDEFGHIJK, false"
    })
    void alteredNumberFindsItsClaim(String billed, String returned, boolean isFound) {
        claims.set(0, claim(PROFESSIONAL.replace("P-1001", billed)));
        send(WHOLE.replace("P-1001", returned));

        assertThat(responses).hasSize(isFound ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"MUNOZ*, BAKER*", "*ELENA, *BRITT", "1234567893, 1122334455", "472*20260309, 472*20260316"})
    void alteredNumberNeedsThePatientTheProviderAndTheDates(String right, String wrong) {
        send(WHOLE.replace("P-1001", "p-1001").replace(right, wrong));

        assertThat(held.values()).containsExactly("claim-unknown");
    }

    @Test
    void cutNumberOfTwoClaimsIsHeldEvenIfOneIsDecided() {
        claims.set(0, claim(PROFESSIONAL.replace("P-1001", "ACCOUNT-1001-A")));
        claims.add(claim(PROFESSIONAL.replace("P-1001", "ACCOUNT-1001-B").replace("LINE-A", "LINE-B")));

        send(WHOLE.replace("P-1001", "ACCOUNT-1001"));
        send(check("1", "185.5", "70", "ICN-2", "").replace("P-1001", "ACCOUNT-1001"));

        assertThat(responses).hasSize(1);
        assertThat(held.values()).containsExactly("claim-ambiguous");
    }

    private static String check(String status, String charge, String paid, String controlNumber, String details) {
        return remittance(paid, clp(status, charge, paid).replace("ICN-1", controlNumber) + NAME + details);
    }

    private static String from(String name, String id, String file) {
        return file.replace("PRAIRIE MUTUAL INSURANCE", name)
                .replace("PER*BL", id.isEmpty() ? "PER*BL" : "REF*2U*" + id + "~PER*BL");
    }

    /** Delivers files as the gateway does: a held response is tried again after each later one. */
    private void send(String... files) {
        for (String file : files) {
            PayerFile parsed = read(withSegmentCount(file));
            assertThat(parsed.checked().problems()).isEmpty();
            parsed.checked().items().forEach(response -> held.put(response, "queued"));
            Map<PayerResponse, String> before;
            do {
                before = new LinkedHashMap<>(held);
                before.keySet().forEach(this::attempt);
            } while (!before.equals(held));
        }
    }

    private static String withSegmentCount(String file) {
        long count = file.substring(file.indexOf("\nST*"), file.indexOf("\nGE*"))
                .chars()
                .filter(character -> character == '~')
                .count();
        return file.replaceFirst("\nSE\\*\\d+", "\nSE*" + count);
    }

    private void attempt(PayerResponse response) {
        List<PayerResponse> others =
                held.keySet().stream().filter(other -> !other.equals(response)).toList();
        PendingResponses pending = new PendingResponses(
                others,
                others.stream()
                        .filter(other -> held.get(other).equals("claim-decided"))
                        .toList());
        try {
            responses.add(received(ResponseRecorder.map(response, load(claims, responses), pending)
                    .response()));
            held.remove(response);
        } catch (X12Exception waiting) {
            held.put(response, waiting.code());
        }
    }

    private ClaimSummary summary() {
        return new PatientClaimHistory(claims, responses).summary(claims.get(0)).orElseThrow();
    }
}
