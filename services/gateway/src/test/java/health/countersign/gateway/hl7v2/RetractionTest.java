package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.ResultScenario.obr;
import static health.countersign.gateway.hl7v2.ResultScenario.obx;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetractionTest {
    private static final String ALLERGY = "AllergyIntolerance";
    private static final String REPORT = "DiagnosticReport";
    private static final String PENICILLIN = "AL1|1|DA|PEN";
    private static final String LATEX = "AL1|1|EA|LTX";
    private static final String POTASSIUM = obx("NM", "K", "", "7.9", "F");
    private static final String SODIUM = obx("NM", "NA", "", "140", "F");
    private static final String DOCUMENT = "^AP^PDF^Base64^JVBERi0xLjQKJSVFT0YK";
    private static GatewayFixture fixture;
    private final ResultScenario card = new ResultScenario(fixture);

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterAll
    static void stop() {
        fixture.vertx.close().await();
    }

    private String adt(int hour, String... segments) {
        return card.message("ADT^A08", hour, "PV1|1|I" + "|".repeat(17) + "V1", String.join("\r", segments));
    }

    private static String fromOtherSender(String message) {
        return message.replace("|LAB|", "|WARD|");
    }

    private static String line(int number, String text, String status) {
        return obx("TX", "T", String.valueOf(number), text, status);
    }

    private List<String> statuses(String type) {
        return card.lines(
                type, "/code/coding/0/code", "/clinicalStatus/coding/0/code", "/verificationStatus/coding/0/code");
    }

    @Test
    void correctedTextRetractsOmittedLineInEitherOrderOfArrival() throws Exception {
        ResultScenario late = new ResultScenario(fixture);
        String[] original = {obr("F"), line(1, "Nodule", "F"), line(2, "Malignant", "F")};
        String[] corrected = {obr("C"), line(1, "Normal", "C")};
        fixture.deliver(card.oru(10, original), card.oru(11, corrected), card.oru(10, original));
        fixture.deliver(late.oru(11, corrected), late.oru(10, original));

        for (ResultScenario each : List.of(card, late)) {
            assertThat(each.results()).containsExactly("Normal corrected", "Malignant entered-in-error");
            assertThat(each.all(REPORT).get(0).path("result")).hasSize(1);
        }
    }

    @Test
    void repeatedReportRetractsOmittedResultUntilItReturns() throws Exception {
        fixture.deliver(card.oru(10, obr("F"), POTASSIUM, SODIUM), card.oru(11, obr("F"), SODIUM));
        assertThat(card.results()).containsExactly("7.9 entered-in-error", "140 final");

        fixture.deliver(card.oru(12, obr("F"), POTASSIUM, SODIUM));
        assertThat(card.results()).containsExactly("7.9 final", "140 final");
    }

    @Test
    void incompleteMessagesRetractNoResult() throws Exception {
        fixture.deliver(
                card.oru(10, obr("P"), POTASSIUM, line(1, "a", "F"), line(2, "b", "F")),
                card.oru(11, obr("P"), POTASSIUM),
                card.oru(12, obr("F"), SODIUM),
                card.oru(13, obr("F"), SODIUM, obx("NM", "", "", "7.9", "F")),
                card.oru(14, obr("C"), obx("NM", "NA", "", "141", "C")),
                card.oru(15, obr("C"), line(2, "c", "C")));

        assertThat(card.results()).containsExactly("7.9 final", "a final", "c corrected", "141 corrected");
    }

    @Test
    void canceledReportCancelsItsResultsInEitherOrderOfArrival() throws Exception {
        ResultScenario late = new ResultScenario(fixture);
        fixture.deliver(card.oru(10, obr("F"), POTASSIUM, SODIUM), card.oru(11, obr("X"), SODIUM));
        fixture.deliver(late.oru(11, obr("X")), late.oru(10, obr("F"), POTASSIUM, SODIUM));

        for (ResultScenario each : List.of(card, late)) {
            assertThat(each.results()).containsExactly("7.9 cancelled", "140 cancelled");
            assertThat(each.lines(REPORT, "/status")).containsExactly("cancelled");
        }
    }

    @Test
    void lateMessagesRetractNothingNewer() throws Exception {
        fixture.deliver(
                card.oru(15, obr("F"), POTASSIUM, SODIUM),
                card.oru(10, obr("X")),
                card.oru(11, obr("F"), SODIUM),
                card.oru(12, obr("F"), obx("NM", "K", "", "", "D")),
                adt(10, PENICILLIN),
                adt(15, PENICILLIN),
                adt(12, LATEX));

        assertThat(card.results()).containsExactly("7.9 final", "140 final");
        assertThat(statuses(ALLERGY)).containsExactly("PEN active", "LTX active");
    }

    @Test
    void entriesThatAnotherOrganizationWroteAreNotRetracted() throws Exception {
        fixture.deliver(card.oru(10, obr("F"), POTASSIUM), adt(10, PENICILLIN));
        for (String type : List.of("Observation", ALLERGY)) {
            fixture.service.authors.put(ResultScenario.path(card.all(type).get(0)), "hospital-b");
        }

        fixture.deliver(card.oru(11, obr("X")), adt(11, PENICILLIN), adt(12, LATEX));

        assertThat(card.results()).containsExactly("7.9 final");
        assertThat(statuses(ALLERGY)).containsExactly("PEN active", "LTX active");
    }

    @ParameterizedTest
    @CsvSource({"D, " + DOCUMENT, "W, ''"})
    void deletedDocumentIsRemoved(String status, String value) throws Exception {
        fixture.deliver(
                card.oru(10, obr("F"), obx("ED", "DOC^Report", "", DOCUMENT, "F")),
                card.oru(11, obr("F"), obx("ED", "DOC^Report", "", value, status)));

        assertThat(card.lines(REPORT, "/status", "/presentedForm/0/title")).containsExactly("entered-in-error");
    }

    @Test
    void allergyListReplacesEarlierListAndCanRestoreAnAllergy() throws Exception {
        fixture.deliver(adt(10, PENICILLIN), adt(11, LATEX), adt(12), adt(10, PENICILLIN));
        assertThat(statuses(ALLERGY)).containsExactly("PEN inactive", "LTX active");

        fixture.deliver(adt(13, PENICILLIN, LATEX));
        assertThat(statuses(ALLERGY)).containsExactly("PEN active", "LTX active");
    }

    @Test
    void allergyStaysUntilEverySenderHasWithdrawnIt() throws Exception {
        fixture.deliver(adt(10, PENICILLIN), fromOtherSender(adt(11, PENICILLIN)), adt(12, LATEX));
        assertThat(statuses(ALLERGY)).containsExactly("PEN active", "LTX active");

        fixture.deliver(fromOtherSender(adt(13, "AL1|1|FA|NUT")));
        assertThat(statuses(ALLERGY)).containsExactly("PEN inactive", "LTX active", "NUT active");
    }

    @Test
    void allergyOfEarlierReleaseIsRetractedOnlyAfterItsSenderIsKnown() throws Exception {
        fixture.deliver(adt(10));
        card.storeAsReleased(ALLERGY, "PEN|", "'code':{'coding':[{'code':'PEN'}]}");

        fixture.deliver(adt(11, LATEX));
        assertThat(statuses(ALLERGY)).containsExactly("PEN", "LTX active");

        fixture.deliver(adt(12, PENICILLIN), adt(13, LATEX));
        assertThat(statuses(ALLERGY)).containsExactly("PEN inactive", "LTX active");
    }

    @ParameterizedTest
    @CsvSource({"NKA, EA, inactive", "X^No Known Allergies, DA, inactive", "NKDA, DA, inactive", "NKDA, FA, active"})
    void allergyInOrderWithdrawsOnlyContradictedDenial(String denial, String category, String status) throws Exception {
        fixture.deliver(
                adt(10, "AL1|1||" + denial),
                card.message("ORM^O01", 11, "AL1|1|" + category + "|A", "ORC|NW|P1", "OBR|1|P1||CT"));

        assertThat(card.lines(ALLERGY, "/clinicalStatus/coding/0/code")).containsExactly(status, "active");
    }

    @Test
    void actionCodesChangeSingleEntries() throws Exception {
        fixture.deliver(
                adt(10, PENICILLIN, LATEX, "DG1|1||A", "DG1|2||B"),
                adt(11, "IAM|1|FA|NUT|||A", "IAM|2|DA|PEN|||D", "DG1|1||A" + "|".repeat(18) + "D"));

        assertThat(statuses(ALLERGY)).containsExactly("PEN entered-in-error", "LTX active", "NUT active");
        assertThat(statuses("Condition")).containsExactly("A entered-in-error", "B");
    }

    @Test
    void mapsAllergySeverity() throws Exception {
        fixture.deliver(adt(10, PENICILLIN + "|SV|Rash", LATEX + "|SV"), adt(11, PENICILLIN + "|MO", LATEX));

        assertThat(card.lines(ALLERGY, "/criticality", "/reaction/0/severity", "/reaction/0/manifestation/0/text"))
                .containsExactly("moderate Rash", "high severe Not specified");
    }

    @Test
    void diagnosisListReplacesOnlyListOfSameVisit() throws Exception {
        fixture.deliver(
                adt(10, "DG1|1||OLD|||W").replace("|V1", "|V0"),
                adt(11, "DG1|1||I21|||W"),
                adt(12, "DG1|1||K21|||F", "DG1|2||K21|||A"));

        assertThat(statuses("Condition")).containsExactly("OLD provisional", "I21 entered-in-error", "K21 confirmed");
    }

    @Test
    void senderThatOnlyAddsRetractsOnlyExplicitly(@TempDir Path directory) throws Exception {
        GatewayFixture adding = new GatewayFixture(directory);
        try {
            adding.stop();
            adding.start(Map.of("mllp", Map.of("care", Map.of("port", 0, "updates", "add"))));
            ResultScenario other = new ResultScenario(adding);
            adding.deliver(
                    other.oru(10, obr("F"), POTASSIUM, SODIUM),
                    other.oru(11, obr("F"), SODIUM),
                    other.message("ADT^A31", 10, "AL1|1||NKA"),
                    other.message("ADT^A31", 11, PENICILLIN),
                    other.message("ADT^A31", 12, LATEX));
            assertThat(other.results()).containsExactly("7.9 final", "140 final");
            assertThat(other.lines(ALLERGY, "/clinicalStatus/coding/0/code"))
                    .containsExactly("inactive", "active", "active");

            adding.deliver(other.oru(13, obr("X")));
            assertThat(other.results()).containsExactly("7.9 cancelled", "140 cancelled");
        } finally {
            adding.vertx.close().await();
        }
    }
}
