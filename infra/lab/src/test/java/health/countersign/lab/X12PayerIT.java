package health.countersign.lab;

import static health.countersign.lab.X12Text.element;
import static health.countersign.lab.X12Text.interchange;
import static health.countersign.lab.X12Text.remittance;
import static health.countersign.lab.X12Text.status;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Response;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a payer can take part through X12 alone, and that providers can ask about eligibility in X12. */
class X12PayerIT extends X12PayerTestBase {
    private static final String NAME = "NM1*QC*1*EXAMPLE*ANN~";

    @Test
    void claimAndRemittanceTravelThroughTheFolders() throws IOException {
        String sam = patient("hospital-b", "MRN-2001", "1961-01-15", "Baker", "Sam");
        visit("hospital-b", sam, "2026-03-02T07:15:00-06:00/2026-03-05T11:30:00-06:00", "\"language\": \"en\"");
        Files.copy(EXAMPLES.resolve("institutional.837"), directory.resolve("claims/in/stay.837"));
        eventually(() -> assertThat(outputFiles(INSURER, ".837"))
                .filteredOn(claim -> claim.contains("CLM*I-2001*9400*"))
                .singleElement()
                .asString()
                .contains("005010X223A2", "REF*EI*390000002~", "HI*DR:343~"));

        Files.writeString(
                directory.resolve("insurer/in/check.835"),
                remittance("EFT-1", new BigDecimal("7012.5"), "1122334455", """
                        CLP*I-2001*1*9400*7000*400*12*ICN-2001*11*1**343~CAS*CO*45*2000~CAS*PR*1*400~
                        NM1*QC*1*BAKER*SAM~MIA*3~PLB*1122334455*20261231*L6:ICN-2001*-12.5~
                        """));

        eventually(() -> {
            assertThat(outputFiles(INSURER, ".999")).singleElement().asString().contains("AK9*A*");
            assertThat(outputFiles(".835"))
                    .filteredOn(advice -> advice.contains("TRN*1*EFT-1*1391000001~"))
                    .singleElement()
                    .asString()
                    .contains("BPR*I*7012.5*C*ACH*", "CLP*I-2001*1*9400*7000*400*12*ICN-2001*11*1**343~", "MIA*3~")
                    .contains("CAS*CO*45*2000~", "CAS*PR*1*400~", "*L6:ICN-2001*-12.5~");
        });
        assertThat(changes(INSURER, "EFT-1")).singleElement().satisfies(X12PayerIT::assertApprovedWithoutRemark);
    }

    @Test
    void rejectedClaimIsCorrectedAndSentAgainAsAnOriginal() throws IOException {
        billNewPatient("REJ", "");
        respondWith(status(awaitClaim("REJ", "CLM"), "STC*A7:255*20260315*U*100********DIAGNOSIS IS NOT SPECIFIC~"));
        eventually(() -> assertThat(outputFiles(".payer.277"))
                .anyMatch(status -> status.contains("STC*A7:255*") && status.contains("DIAGNOSIS IS NOT SPECIFIC")));

        for (String interchange : List.of("000000077", "000000078")) {
            Path again = edit(claim("REJ", "1", "100", ""), "000000077", interchange);
            assertThat(submitUntilDecided(again).text())
                    .contains("refused", "claim-rejected", "DIAGNOSIS IS NOT SPECIFIC");
            Response report = validated(client(GATEWAY)
                    .post("/v1/claims", Buffer.buffer(Files.readString(again)), Map.of())
                    .await());
            assertThat(textAt(report.json(), "/answers/277"))
                    .contains("STC*A7:255*", "DIAGNOSIS IS NOT SPECIFIC")
                    .doesNotContain("A2:20");
        }
        assertThat(submitUntilDecided(edit(claim("REJ", "1", "100", ""), "J069", "J00"))
                        .text())
                .contains("delivered", "warning: claim-resubmitted");
        assertThat(awaitClaim("REJ", "ABK:J00~")).contains("11:B:1*").doesNotContain("REF*F8");
    }

    @Test
    void checkThatCrossesAReplacementIsRecordedAsAnOverpayment() throws IOException {
        billNewPatient("CROSS", "");
        String line = element(awaitClaim("CROSS", "CLM"), "REF*6R", 2);
        submitUntilDecided(claim("CROSS", "7", "100", "REF*F8*UNKNOWN~")).ok();
        awaitClaim("CROSS", "11:B:7*");
        Path file = Files.writeString(
                directory.resolve("crossing.edi"),
                remittance("EFT-2", new BigDecimal("70"), PRACTICE_NPI, """
                        CLP*CROSS*1*100*70**12*ICN-X~%sSVC*HC:99213*100*70~CAS*CO*45*30~REF*6R*%s~
                        """.formatted(NAME, line)));

        assertThat(submitUntilDecided(file).text()).contains("claim CROSS  delivered");
        assertThat(submit(file).exit()).isZero();
        assertThat(changes(INSURER, "EFT-2"))
                .singleElement()
                .asString()
                .contains("claim-voided")
                .doesNotContain("answer-");
        eventually(() -> assertThat(get(BILLING, "/v1/receivables?list=overpaid&format=csv")
                        .body()
                        .toString())
                .containsPattern("\"CROSS\".*replaced.*-70.00"));
        assertThat(awaitClaim("CROSS", "11:B:7*")).contains("REF*F8*ICN-X~");
    }

    @Test
    void unknownClaimIsHeldAndTheOfficeStillGetsTheWholeCheck() throws IOException {
        billNewPatient("KNOWN", "");
        String file = remittance(
                "EFT-3",
                new BigDecimal("240"),
                PRACTICE_NPI,
                "CLP*KNOWN*1*100*100**12*ICN-K~" + NAME + "CLP*PAPER*1*40*40**12*ICN-P~" + NAME
                        + "CLP*KNOWN*1*100*100**12*ICN-B~NM1*QC*1*EXAMPLE*BRITT~");

        eventually(() -> assertThat(post(payer, "/v1/remittances", file))
                .extracting(claim ->
                        claim.getString("reason", claim.getString("state")).replaceFirst(":.*", ""))
                .containsExactly("delivered", "claim-unknown", "claim-unknown"));
        eventually(() -> assertThat(outputFiles(".notice.txt"))
                .anyMatch(notice -> notice.contains("Check EFT-3 amount-unmatched")));
        eventually(() -> assertThat(outputFiles(".835"))
                .filteredOn(advice -> advice.contains("TRN*1*EFT-3*"))
                .singleElement()
                .asString()
                .contains("BPR*I*240*", "CLP*PAPER*1*40*40*", "EXAMPLE*BRITT"));
    }

    @Test
    void checkWithoutClaimsAndCanceledResponseReachTheOffice() throws IOException {
        String patient = textAt(billNewPatient("GONE", ""), "/patient/reference");
        awaitClaim("GONE", "CLM");
        respondWith(remittance("EFT-4", new BigDecimal("100"), PRACTICE_NPI, "CLP*GONE*1*100*100**12*ICN-G~" + NAME));
        respondWith(
                remittance("EFT-5", new BigDecimal("1500"), PRACTICE_NPI, "PLB*1234567893*20261231*CT:APRIL*-1500~"));
        JsonObject response = get(INSURER, "/fhir/ClaimResponse?patient=" + patient)
                .json()
                .getJsonArray("entry")
                .getJsonObject(0)
                .getJsonObject("resource");
        String id = response.getString("id");
        Stream.of("resourceType", "id", "meta").forEach(response::remove);
        String fields = response.put("status", "cancelled").encode();
        write(INSURER, "ClaimResponse", id, fields.substring(1, fields.length() - 1));

        eventually(() -> assertThat(outputFiles(".835"))
                .anyMatch(advice -> advice.contains("BPR*I*1500*") && advice.contains("CT:APRIL*-1500~"))
                .anyMatch(advice -> advice.contains("BPR*I*100*") && advice.contains("CLP*GONE*1*"))
                .anyMatch(advice -> advice.contains("BPR*H*0*") && advice.contains("CLP*GONE*22*-100*-100*")));
    }

    @Test
    void splitClaimAndItsCrossoverAreRecordedInAnyOrderUnderACutNumber() throws IOException {
        billNewPatient("SPLIT-0001-A", "");
        awaitClaim("SPLIT-0001-A", "CLM");
        String part = "CLP*split-0001*%s*%s*%s**12*%s~CAS*PR*2*%s~" + NAME;
        List<String> files = List.of(
                remittance("CHK-4", new BigDecimal("35"), PRACTICE_NPI, part.formatted(1, 60, 35, "A", 25)),
                remittance(
                        "CHK-5",
                        BigDecimal.ZERO,
                        PRACTICE_NPI,
                        part.formatted(22, -60, -30, "A", -30) + "PLB*1234567893*20261231*FB:CHK-5*-30~"),
                remittance(
                        "CHK-6",
                        new BigDecimal("60"),
                        PRACTICE_NPI,
                        part.formatted(1, 60, 30, "A", 30) + part.formatted(1, 40, 30, "B", 10)),
                remittance(
                                "CHK-7",
                                new BigDecimal("35"),
                                PRACTICE_NPI,
                                "CLP*SPLIT-0001-A*2*100*35**12*C~CAS*OA*23*65~" + NAME)
                        .replaceFirst("N1\\*PR\\*[^~]+", "N1*PR*BOREAL MUTUAL*XV*70002"));

        files.forEach(file -> post(payer, "/v1/remittances", file));
        files.forEach(X12PayerTestBase::respondWith);

        eventually(() -> assertThat(
                        objects(get(BILLING, "/v1/receivables?list=all").json().getJsonArray("receivables")))
                .filteredOn(row -> row.encode().contains("SPLIT-0001-A"))
                .singleElement()
                .satisfies(row -> assertThat(row.getString("state") + " " + row.getDouble("paid"))
                        .isEqualTo("paid 100.0")));
        eventually(() -> assertThat(outputFiles(".835"))
                .anyMatch(advice -> advice.contains("CLP*SPLIT-0001-A*1*40*30*"))
                .anyMatch(advice -> advice.contains("N1*PR*BOREAL MUTUAL")));
    }

    @Test
    void claimThatIsEditedThroughFhirReplacesItsOutdated837() throws IOException {
        String id = billNewPatient("EDIT", "").getString("id");
        respondWith(status(awaitClaim("EDIT", "CLM"), "STC*A2:20*20260315*WQ*100~REF*1K*ICN-E~"));
        JsonObject claim = get(BILLING, "/fhir/Claim/" + id).json();
        Stream.of("resourceType", "id", "meta").forEach(claim::remove);
        String fields = claim.encode().substring(1, claim.encode().length() - 1);

        write(BILLING, "Claim", id, fields.replace("\"99213\"", "\"99212\""));

        assertThat(awaitClaim("EDIT", "HC:99212")).contains("11:B:7*", "REF*F8*ICN-E~");
        assertThat(fetch("number=EDIT").header("x-notices")).contains("1");
        assertThat(textAt(fetch("number=EDIT&format=json").json(), "/claims/0/reason"))
                .startsWith("claim-incomplete: The attached 837 differs from the countersigned Claim");

        write(BILLING, "Claim", id, fields.replace("\"99213\"", "\"99211\"").replace("professional", "vision"));

        eventually(() -> assertThat(outputFiles(INSURER, ".notice.txt"))
                .anyMatch(notice -> notice.startsWith("EDIT (Claim/" + id + ") claim-not-convertible")));
    }

    @Test
    void eligibilityIsAnsweredFromTheCoverageAndAudited() throws IOException {
        String patient = textAt(billNewPatient("ASK", ""), "/patient/reference");
        write(INSURER, "Coverage", "asked", """
                "status": "active", "subscriberId": "W31415926", "beneficiary": {"reference": "%s"},
                "payor": [{"identifier": {"value": "60054"}}], "period": {"start": "2026-01-01", "end": "2026-06-30"}
                """.formatted(patient));
        String inquiry = interchange("270", """
                BHT*0022*13*ASK-1*20260320*1000~HL*1**20*1~NM1*PR*2*PRAIRIE*****PI*60054~
                HL*2*1*21*1~NM1*1P*2*LAKESIDE*****XX*1234567893~
                HL*3*2*22*0~NM1*IL*1*EXAMPLE*ANN****MI*W31415926~DMG*D8*19750403~DTP*291*D8*20260630~EQ*30~
                """);
        Files.writeString(directory.resolve("claims/in/later.edi"), inquiry.replace("20260630", "20260701"));
        Response stranger = validated(client(GATEWAY)
                .post("/v1/eligibility", Buffer.buffer(inquiry.replace("*ANN*", "*BRITT*")), Map.of())
                .await());

        assertThat(submit(Files.writeString(directory.resolve("ask.270"), inquiry), "--answers", directory.toString())
                        .text())
                .contains("EB*1**30~", "DTP*347*D8*20260630~", "ask.270.271");
        assertThat(stranger.body().toString()).contains("AAA*N**75*C~").doesNotContain("ST*999");
        eventually(
                () -> assertThat(outputFiles(".271")).singleElement().asString().contains("EB*6**30~"));
        awaitClaim("ASK", "CLM");
        String card = textAt(get(BILLING, "/v1/cards?identifier=MRN-ASK").json(), "/cards/0");
        assertThat(get(BILLING, "/v1/cards/" + card + "/reads").body().toString())
                .contains("message eligibility");
        assertThat(get(INSURER, "/v1/cards/" + card + "/reads").body().toString())
                .contains("message claims");
    }

    @Test
    void providersGatewayDoesNotServeThePayersRoutes() {
        assertThat(get(GATEWAY, "/v1/claims?number=1").body().toString()).contains("not-a-payer", "x12.role");
        assertThat(payer.post("/v1/remittances", Buffer.buffer("a letter"), Map.of())
                        .await()
                        .status())
                .isEqualTo(422);
    }
}
