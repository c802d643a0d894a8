package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.Segment;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows a payer's checks through a gateway that serves first the payer, and then the provider. */
@Tag("campaign")
class CheckRemittanceTest extends CheckRemittanceTestBase {
    @Test
    void officeGetsTheWholeCheckAndTheCardOnlyItsOwnPart() {
        send(CHECK, "delivered claim-unknown delivered");

        assertThat(responses().toString()).contains("BPR*I**C*ACH").doesNotContain("PLB", "PAPER", "*90");
        assertThat(service.checks.toString()).doesNotContain("55501234");
        for (String number : List.of("P-1001", "PAPER-1", "EFT-7")) {
            assertThat(office("number=" + number))
                    .containsSubsequence(
                            "BPR*I*90*C*ACH************20260321",
                            "CLP*P-1001*1*185.5*80**12*ICN-1",
                            "NM1*QC*1*Munoz*Elena****MI*W100200300",
                            "CLP*PAPER-1*1*50*40**12*ICN-2",
                            "SVC*HC:99212*50*40",
                            "PLB*1234567893*20261231*WO:OLD-77 DOE*30")
                    .containsOnlyOnce("TRN*1*EFT-7*1391000001")
                    .endsWith("amount-unmatched");
        }
        assertThat(service.historyReads).hasValue(0);
    }

    @Test
    void checksWithOneNumberAreToldApartByDateAndContentButNotByTheirEnvelope() {
        send(CHECK, "delivered claim-unknown delivered");
        send(CHECK.replace("*1000*", "*1100*"), "delivered claim-unknown delivered");
        assertThat(service.checks).hasSize(1);

        send(CHECK.replace("*20260321~", "*20261121~"), "claim-decided claim-unknown delivered");
        send(remittance("80", KNOWN), "claim-decided delivered");

        assertThat(office("number=EFT-7"))
                .filteredOn(segment -> segment.startsWith("BPR"))
                .hasSize(3);
    }

    @Test
    void checkWithoutClaimsWaitsForTheAmendmentAndItsPayee() {
        service.amended.set(false);
        service.knowsPayee.set(false);
        assertThat(send(CAPITATION, "amendment-missing").at("/answers/999").asText())
                .contains("IK5*A");
        service.amended.set(true);
        assertThat(send(CAPITATION, "payee-unknown").toString()).contains("x12.payees");

        servePayer(Map.of("1234567893", Map.of("member", "clinic", "office", "billing-office")));
        send(CAPITATION, "delivered");

        assertThat(service.checks.toString()).contains("\"office\":\"billing-office\"");
        assertThat(office("since=" + Instant.EPOCH))
                .contains("BPR*I*1500*C*ACH************20260321", "PLB*1234567893*20261231*CT:APRIL*-1500");
        assertThat(office("since=2020-01-01T01:00:00+01:00")).contains("TRN*1*EFT-7*1391000001");
    }

    @Test
    void officeGetsNoPartialCheckWhileTheWholeCheckIsHeld() {
        service.knowsPayee.set(false);
        send(CHECK, "delivered claim-unknown payee-unknown");

        assertThat(office("number=P-1001")).containsExactly("check-pending");
        assertThat(office("number=P-1001&incomplete=true"))
                .contains("BPR*I*80*C*ACH************20260321", "CLP*P-1001*1*185.5*80**12*ICN-1")
                .endsWith("check-pending");
    }

    @Test
    void folderStopsWaitingForAHeldCheckAndLaterWritesOnlyItsRest() throws IOException {
        service.knowsPayee.set(false);
        send(CHECK, "delivered claim-unknown payee-unknown");
        serveProvider();
        eventually(() ->
                assertThat(files(".notice.txt")).singleElement().asString().contains("check-pending"));
        awaitPolls();
        assertThat(files(".835")).isEmpty();

        serveProvider("30s");
        String first = awaitFiles(1).get(0);
        awaitPolls();
        assertThat(first).contains("BPR*I*80*", "CLP*P-1001*");
        assertThat(files(".notice.txt")).anyMatch(notice -> notice.contains("check-missing"));

        service.knowsPayee.set(true);
        servePayer(Map.of());
        send(CHECK, "delivered claim-unknown delivered");
        serveProvider("30s");
        awaitFiles(2);
        awaitPolls();
        assertThat(files(".835"))
                .filteredOn(advice -> !advice.equals(first))
                .singleElement()
                .asString()
                .contains("BPR*I*10*", "TRN*1*EFT-7*", "CLP*PAPER-1*", "WO:OLD-77 DOE*30~")
                .doesNotContain("CLP*P-1001");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void folderDoesNotRepeatTheAmountOfAPatientWhoIsErasedBetweenItsFiles(boolean isErasedAtPayer) throws IOException {
        service.knowsPayee.set(false);
        send(CHECK, "delivered claim-unknown payee-unknown");
        serveProvider("10s");
        String first = awaitFiles(1).get(0);
        awaitPolls();
        assertThat(first).contains("BPR*I*80*");

        service.knowsPayee.set(true);
        servePayer(Map.of());
        send(CHECK, "delivered claim-unknown delivered");
        fixture.service.resources.values().removeAll(responses());
        ObjectNode line = service.checks.values().iterator().next().withObject("/lines/0");
        line.retain("kind", "amount");
        if (isErasedAtPayer) {
            line.put("kind", "adjustment").put("reason", "CS").put("reference", "ERASED");
        } else {
            line.put("status", "erased");
        }
        serveProvider("10s");

        assertThat(awaitFiles(2))
                .filteredOn(advice -> !advice.equals(first))
                .singleElement()
                .asString()
                .contains("BPR*I*10*", "CLP*PAPER-1*", "CS:ERASED*-80", "CS:OTHER CLAIMS OF THIS CHECK*80");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x12 remitted without check", "x12 early payments"})
    void folderDoesNotRepeatAnAmountAfterStoppingBeforeItsNote(String note) throws Exception {
        service.knowsPayee.set(false);
        send(CHECK, "delivered claim-unknown payee-unknown");
        alterJournal("CREATE TRIGGER crash BEFORE INSERT ON notes WHEN NEW.name LIKE '" + note
                + "%' BEGIN SELECT RAISE(ABORT, 'crash'); END");
        serveProvider("10s");
        assertThat(awaitFiles(1).get(0)).contains("BPR*I*80*");

        service.knowsPayee.set(true);
        servePayer(Map.of());
        alterJournal("DROP TRIGGER crash");
        // The office collects its files, and the patient is erased, so only the journal knows of the first amount.
        PathUtils.cleanDirectory(directory.resolve("x12/out"));
        send(CHECK, "delivered claim-unknown delivered");
        fixture.service.resources.values().removeAll(responses());
        service.checks
                .values()
                .iterator()
                .next()
                .withObject("/lines/0")
                .retain("kind", "amount")
                .put("status", "erased");
        serveProvider("10s");

        assertThat(awaitFiles(1).get(0)).contains("BPR*I*10*");
    }

    @Test
    void folderWritesAHeldCheckWholeIfItArrivesInTime() throws IOException {
        service.knowsPayee.set(false);
        send(CHECK, "delivered claim-unknown payee-unknown");
        serveProvider();
        eventually(() -> assertThat(files(".notice.txt")).hasSize(1));

        service.knowsPayee.set(true);
        servePayer(Map.of());
        send(CHECK, "delivered claim-unknown delivered");
        serveProvider("30s");
        awaitFiles(1);
        awaitPolls();

        assertThat(files(".835")).singleElement().asString().contains("BPR*I*90*", "CLP*P-1001*", "CLP*PAPER-1*");
        assertThat(files(".notice.txt")).noneMatch(notice -> notice.contains("check-missing"));
    }

    @Test
    void fileWithACorrectedClaimIsNotASecondCheck() {
        send(CHECK.replace("CLP*P-1001*", "CLP*WRONG*"), "claim-unknown claim-unknown delivered");

        send(CHECK, "delivered claim-unknown check-repeated");
        send(CHECK.replace("CO*45*105.5", "CO*97*105.5"), "check-repeated claim-unknown check-repeated");

        assertThat(responses()).hasSize(1);
        assertThat(office("since=" + Instant.EPOCH))
                .containsOnlyOnce("TRN*1*EFT-7*1391000001", "CLP*P-1001*1*185.5*80**12*ICN-1")
                .doesNotContain("check-pending");
    }

    @Test
    void claimWithBothNumbersCorrectedIsRecordedForItsLine() {
        send(
                CHECK.replace("CLP*P-1001*", "CLP*WRONG*").replace("ICN-1", "ICN-0"),
                "claim-unknown claim-unknown delivered");

        send(CHECK, "delivered claim-unknown check-repeated");

        assertThat(office("since=" + Instant.EPOCH))
                .containsOnlyOnce("TRN*1*EFT-7*1391000001", "CLP*P-1001*1*185.5*80**12*ICN-1")
                .doesNotContain("check-pending");
    }

    @Test
    void capitationWithAnotherReferenceIsNotASecondCheck() {
        send(CAPITATION, "delivered");

        send(CAPITATION.replace("APRIL", "2026-04"), "check-repeated");
    }

    @Test
    void checksWithOneHeadingAreSeparateIfTheyShareNoClaimOrPayNothing() {
        send(remittance("40", PAPER), "claim-unknown delivered");
        send(
                remittance("40", PAPER.replace("PAPER-1", "PAPER-2").replace("ICN-2", "ICN-3")),
                "claim-unknown delivered");
        String offset = OFFSET.replace("*30~", "*40~");
        send(remittance("0", PAPER + offset), "claim-unknown delivered");
        send(remittance("0", PAPER + offset.replace("OLD-77", "OLD-78")), "claim-unknown delivered");

        assertThat(service.checks).hasSize(4);
    }

    @Test
    void heldCheckKeepsItsTotalWhenItsOnlyPatientIsErased() {
        service.knowsPayee.set(false);
        String file = remittance("10", PAPER + OFFSET);
        String message = send(file, "claim-unknown payee-unknown")
                .at("/checks/0/message")
                .asText();

        service.erased.set("M-200");
        assertThat(fixture.http("GET", "/v1/messages/" + message + "/content", "")
                        .body())
                .contains("CS:ERASED*-40")
                .doesNotContain("ROE");
        service.knowsPayee.set(true);
        send(file, "discarded delivered");
        send(file.replace("*1000*", "*1100*"), "claim-unknown delivered");

        assertThat(service.checks.values())
                .singleElement()
                .asString()
                .contains("\"total\":10.00")
                .doesNotContain("ROE");
    }

    @Test
    void correctedClaimStillMatchesItsLine() {
        String file = remittance("80", KNOWN.replace("MUNOZ*ELENA", "OTHER*NAME"));
        String path = "/v1/messages/"
                + send(file, "claim-unknown delivered").at("/claims/0/message").asText();
        String corrected = fixture.http("GET", path + "/content", "").body().replace("OTHER*NAME", "MUNOZ*ELENA");

        assertThat(fixture.http("POST", path + "/resend", corrected).statusCode())
                .isEqualTo(202);
        send(file, "delivered delivered");
        send(
                remittance(
                        "80",
                        KNOWN.replace("MUNOZ*ELENA", "OTHER*NAME") + "REF*D9*"
                                + claim.path("id").asText() + "~"),
                "delivered delivered");

        assertThat(responses()).hasSize(1);
        assertThat(office("number=P-1001"))
                .containsOnlyOnce("TRN*1*EFT-7*1391000001")
                .doesNotContain("amount-unmatched");
    }

    @Test
    void responseOfAnOlderReleaseIsRecognizedAndItsCheckIsNotWrittenTwice() throws IOException {
        recordWithoutStoringTheCheck(CHECK);
        ObjectNode response = responses().get(0);
        fixture.service.resources.values().remove(response);
        store(response.put(
                "id",
                ContentIdGenerator.uuid(Stream.of(("TRN*1*EFT-7*1391000001~N1*PE*LAKESIDE*XX*1234567893~LX*1~" + KNOWN)
                                        .split("~"))
                                .map(Segment::parse))
                        .toString()));
        assertThat(response.toString()).contains("BPR*I*90*", "WO:ASK PAYER*30");
        serveProvider();
        assertThat(awaitFiles(1).get(0)).contains("BPR*I*90*", "CS:OTHER CLAIMS OF THIS CHECK*-40");

        service.amended.set(true);
        servePayer(Map.of());
        send(CHECK.replace("*1000*", "*1100*"), "delivered claim-unknown delivered");

        assertThat(responses()).hasSize(1);
        assertThat(office("number=P-1001"))
                .containsOnlyOnce("TRN*1*EFT-7*1391000001")
                .doesNotContain("reference-withheld");
        serveProvider();
        awaitPolls();
        assertThat(files(".835")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lateClaimOfACheckThatWasNotStoredDoesNotRepeatTheTotal(boolean isStoredLater) throws IOException {
        String file = remittance(
                "120",
                KNOWN
                        + PAPER.replace("ROE*CY****MI*M-200", "MUNOZ*ELENA")
                                .replace("*50*40", "*185.5*40")
                                .replace("*45*10", "*45*145.5"));
        recordWithoutStoringTheCheck(file);
        serveProvider();
        String first = awaitFiles(1).get(0);

        ObjectNode late = claim.deepCopy().put("id", "late");
        store((ObjectNode) StubService.json(late.toString().replace("P-1001", "PAPER-1")));
        service.amended.set(isStoredLater);
        servePayer(Map.of());
        if (isStoredLater) {
            send(file.replace("*1000*", "*1100*"), "delivered delivered delivered");
        }
        eventually(() -> assertThat(responses()).hasSize(2));
        serveProvider();

        assertThat(awaitFiles(2))
                .filteredOn(advice -> !advice.equals(first))
                .singleElement()
                .asString()
                .contains("BPR*H*0*", "CLP*PAPER-1*", "CS:OTHER CLAIMS OF THIS CHECK*40")
                .doesNotContain("CLP*P-1001");
    }

    /** Records the first claim's response after the check was discarded, so that it has the check's total. */
    private void recordWithoutStoringTheCheck(String file) {
        service.amended.set(false);
        fixture.service.resources.values().remove(claim);
        JsonNode report = send(file, "claim-unknown claim-unknown amendment-missing");
        fixture.http("DELETE", "/v1/messages/" + report.at("/checks/0/message").asText(), "");
        store(claim);
        servePayer(Map.of());
        eventually(() -> assertThat(responses()).hasSize(1));
    }

    @Test
    void folderWritesACheckOnceAndErasedLinesKeepItsTotal() throws IOException {
        send(CHECK, "delivered claim-unknown delivered");
        serveProvider();
        assertThat(awaitFiles(1).get(0)).contains("BPR*I*90*", "CLP*PAPER-1*");

        JsonNode lines = service.checks.values().iterator().next().path("lines");
        ((ObjectNode) lines.get(1)).retain("kind", "amount").put("status", "erased");
        awaitPolls();

        assertThat(files(".835")).hasSize(1);
        assertThat(files(".notice.txt")).singleElement().asString().startsWith("Check EFT-7 amount-unmatched");
        assertThat(office("number=P-1001"))
                .contains(
                        "BPR*I*90*C*ACH************20260321", "PLB*1234567893*20261231*WO:OLD-77 DOE*30*CS:ERASED*-40");
    }

    @Test
    void canceledResponseIsReversedAndThePayerCanDecideAgain() throws IOException {
        send(remittance("80", KNOWN), "delivered delivered");
        ObjectNode paid = StubCheckService.stamp(responses().get(0), "1");
        service.earlier.put("ClaimResponse/" + paid.path("id").asText(), paid);
        ObjectNode canceled = StubCheckService.stamp(paid.deepCopy().put("status", "cancelled"), "2");
        canceled.withObject("/meta/tag/0").put("code", "revised");
        store(canceled);

        send(remittance("80", KNOWN).replace("EFT-7", "EFT-8"), "delivered delivered");
        serveProvider();

        assertThat(awaitFiles(3))
                .anyMatch(advice -> advice.contains("BPR*I*80*") && advice.contains("EFT-7"))
                .anyMatch(advice -> advice.contains("CLP*P-1001*22*-185.5*-80*") && !advice.contains("EFT-"));
        assertThat(office("number=P-1001"))
                .filteredOn(segment -> segment.startsWith("BPR") || segment.contains("withdrawn"))
                .extracting(segment -> segment.replaceFirst("\\*C\\*.*", ""))
                .containsExactly("BPR*I*80", "BPR*H*0", "BPR*I*80", "response-withdrawn");
    }
}
