package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.ResultScenario.obr;
import static health.countersign.gateway.hl7v2.ResultScenario.obx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResultMappingTest {
    private static final String OBSERVATION = "Observation";
    private static final String REPORT = "DiagnosticReport";
    private static final String PDF = "JVBERi0xLjQKJSVFT0YK";
    private static final String CULTURE =
            String.join("\r", obr("F"), obx("CWE", "ORG", "1", "ECOLI", "F"), obx("CWE", "ORG", "2", "PROTEUS", "F"));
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

    private static String panel(int isolate, String value, String status) {
        return obr(status).replace("PANEL^Panel", "MIC") + "|ORG&Organism^" + isolate + "|||^F1\r"
                + obx("ST", "AMP", "", value, status);
    }

    /** Returns the value of each result that is tied to an organism, followed by that organism. */
    private List<String> tied() {
        return card.all(OBSERVATION).stream()
                .filter(result -> result.has("derivedFrom"))
                .map(result -> result.path("valueString").asText() + " "
                        + fixture.service
                                .resources
                                .get(result.at("/derivedFrom/0/reference").asText())
                                .at("/valueCodeableConcept/coding/0/code")
                                .asText())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"R", "P", "F"})
    void anotherObservationTimeIsAnotherResult(String status) throws Exception {
        for (int hour : List.of(10, 12, 11, 12)) {
            fixture.deliver(
                    card.oru(hour, obr(status).replace("0700", hour + "00"), obx("NM", "HR", "", "" + hour, status)));
        }

        assertThat(card.lines(OBSERVATION, "/valueQuantity/value")).containsExactly("10", "12", "11");
        assertThat(card.lines(OBSERVATION, "/status")).doesNotContain("entered-in-error");
        assertThat(card.all(REPORT).get(0).path("result")).hasSize(3);
    }

    @Test
    void finalResultConcludesPreliminaryResultOfSameSpecimen() throws Exception {
        fixture.deliver(
                card.oru(10, obr("P"), obx("ST", "CX", "", "No growth", "P") + "|||202612220800"),
                card.oru(11, obr("F"), obx("ST", "CX", "", "Growth", "F") + "|||202612220900"));

        assertThat(card.results()).containsExactly("Growth final");
    }

    @Test
    void susceptibilitiesInSeparateMessagesStayWithTheirOrganisms() throws Exception {
        fixture.deliver(
                card.oru(10, CULTURE),
                card.oru(11, panel(1, "R", "F")),
                card.oru(12, panel(2, "S", "F")),
                card.oru(13, panel(2, "I", "C")));

        assertThat(tied()).containsExactly("R ECOLI", "I PROTEUS");
        assertThat(card.lines(REPORT, "/status")).containsExactly("final", "final", "corrected");
    }

    @Test
    void panelMayPrecedeItsCulture() throws Exception {
        fixture.deliver(card.oru(10, panel(2, "S", "F"), CULTURE, panel(1, "R", "F")));

        assertThat(tied()).containsExactly("S PROTEUS", "R ECOLI");
    }

    @Test
    void susceptibilityNamesOrganismThatIsNotStored() throws Exception {
        fixture.deliver(card.oru(10, panel(2, "S", "F").replace("^2|", "^2^Proteus|")));

        assertThat(card.lines(OBSERVATION, "/derivedFrom/0/display")).containsExactly("Proteus");
    }

    @Test
    void subIdTiesResultsToTheirOrganisms() throws Exception {
        fixture.deliver(
                card.oru(10, CULTURE, obx("ST", "COUNT", "1", "many", "F"), obx("ST", "COUNT", "2.1", "few", "F")),
                card.oru(11, obr("C"), obx("ST", "COUNT", "1", "some", "C")));

        assertThat(tied()).containsExactly("some ECOLI", "few PROTEUS");
    }

    @Test
    void resultOfEarlierReleaseIsCorrectedAndItsOmittedLineRetracted() throws Exception {
        fixture.deliver(card.message("ADT^A04", 10));
        String line = "'status':'final','code':{'coding':[{'code':'T'}]},"
                + "'effectiveDateTime':'2026-12-22T07:00:00+01:00','valueString':'old'";
        String first = card.storeAsReleased(OBSERVATION, "LAB|HOSPA|F1|T|1", line);
        String second = card.storeAsReleased(OBSERVATION, "LAB|HOSPA|F1|T|2", line);
        card.storeAsReleased(
                REPORT,
                "LAB|HOSPA|F1|PANEL",
                "'status':'final','result':[{'reference':'" + first + "'},{'reference':'" + second + "'}]");

        fixture.deliver(card.oru(11, obr("C"), obx("TX", "T", "1", "new", "C")));

        assertThat(card.results()).containsExactly("new corrected", "old entered-in-error");
        assertThat(card.lines(REPORT, "/status")).containsExactly("corrected");
    }

    @Test
    void susceptibilitiesOfEarlierReleaseAreCorrectedNotDoubled() throws Exception {
        fixture.deliver(card.oru(10, CULTURE));
        card.storeAsReleased(OBSERVATION, "LAB|HOSPA|F1|AMP|", "'status':'final','valueString':'R'");
        card.storeAsReleased(OBSERVATION, "LAB|HOSPA|F1|AMP||#2", "'status':'final','valueString':'S'");

        fixture.deliver(card.oru(11, panel(1, "R", "F"), panel(2, "S", "F")), card.oru(12, panel(2, "I", "C")));

        assertThat(tied()).containsExactly("R ECOLI", "I PROTEUS");
        assertThat(card.all(OBSERVATION)).hasSize(4);
    }

    @Test
    void susceptibilityOfEarlierReleaseIsNotOverwrittenByAnotherOrganism() throws Exception {
        fixture.deliver(card.oru(10, CULTURE));
        card.storeAsReleased(OBSERVATION, "LAB|HOSPA|F1|AMP|", "'status':'final','valueString':'R'");

        fixture.deliver(card.oru(11, panel(2, "S", "F")));

        assertThat(card.results()).contains("R final", "S final");
    }

    @ParameterizedTest
    @CsvSource({
        "ED, DOC, ^TEXT^html^Base64^, 5",
        "ED, DOC, ^AP^PDF^Base64^%%%, 5",
        "ED, DOC, ^AP^PDF^Hex^XY, 5",
        "NM, '', 7, 3"
    })
    void unreadablePartIsOmittedWithWarning(String type, String code, String value, int field) throws Exception {
        String message = card.oru(10, obr("F"), obx("NM", "K", "", "4", "F"), obx(type, code, "", value, "F"));

        assertThat(fixture.send(message)).contains("MSA|AA|", "OBX^2^" + field, "omitted");
        fixture.await(message, "delivered");
        assertThat(card.results()).containsExactly("4 final");
    }

    @Test
    void reportWithNothingReadableIsRejected() throws Exception {
        assertThat(fixture.send(card.oru(10, obr("F"), obx("NM", "", "", "4", "F"))))
                .contains("MSA|AE|", "OBX^1^3");
    }

    @Test
    void textWithoutCodeTakesCodeOfReport() throws Exception {
        fixture.deliver(card.oru(10, obr("F"), obx("TX", "", "", "one", "F"), obx("TX", "", "", "two", "F")));

        assertThat(card.lines(OBSERVATION, "/code/coding/0/code", "/valueString"))
                .containsExactly("PANEL one\ntwo");
    }

    @Test
    void reportWithoutCodeKeepsItsResults() throws Exception {
        fixture.deliver(card.oru(10, "OBR|1||F1", obx("NM", "HR", "", "96", "F")));

        assertThat(card.results()).containsExactly("96 final");
        assertThat(card.lines(REPORT, "/code/coding/0/code")).containsExactly("UNK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"^LAB^application/pdf^Base64^" + PDF, PDF, "JVBERi0xLjQK||||||F\rOBX|2|TX|DOC||JSVFT0YK"})
    void pdfInAnotherTypeIsDocument(String value) throws Exception {
        fixture.deliver(card.oru(10, obr("F"), obx("TX", "DOC", "", value, "F"), "NTE|1||Signed"));

        assertThat(card.lines(REPORT, "/presentedForm/0/contentType", "/presentedForm/0/data", "/conclusion"))
                .containsExactly("application/pdf " + PDF + " Signed");
        assertThat(card.results()).isEmpty();
    }

    @Test
    void mapsClinicalInformationSpecimenSourceAndLaboratory() throws Exception {
        fixture.deliver(card.oru(
                10,
                "OBR|1||F1|GLU" + "|".repeat(9) + "Fasting||CSF&Spinal fluid&HL70070^^Tube 3^LUM&Lumbar",
                obx("NM", "GLU", "", "3.1", "F") + "|".repeat(12) + "City Lab^^^^^&2.999.5&ISO^^^^L7"));

        assertThat(card.lines(
                        "Specimen", "/type/coding/0/display", "/collection/bodySite/coding/0/code", "/note/0/text"))
                .containsExactly("Spinal fluid LUM Description: Tube 3");
        assertThat(card.lines(
                        OBSERVATION,
                        "/performer/0/display",
                        "/performer/0/identifier/value",
                        "/category/0/coding/0/code"))
                .containsExactly("City Lab L7 laboratory");
        assertThat(card.lines(REPORT, "/extension/0/valueString")).containsExactly("Fasting");
    }

    @Test
    void mapsRejectedSpecimen() throws Exception {
        fixture.deliver(card.oru(10, obr("F"), "SPM|1|||SER" + "|".repeat(17) + "RH|||HEM", "NTE|1||Redraw"));

        assertThat(card.lines(
                        "Specimen",
                        "/status",
                        "/condition/0/coding/0/code",
                        "/condition/1/coding/0/code",
                        "/note/0/text"))
                .containsExactly("unsatisfactory RH HEM Redraw");
    }

    @ParameterizedTest
    @CsvSource({
        "8867-4^^LN, '', vital-signs",
        "2823-3^^LN, '', laboratory",
        "X, RAD, imaging",
        "X, CH, laboratory",
        "X, '', ''"
    })
    void derivesCategory(String code, String section, String category) throws Exception {
        fixture.deliver(card.oru(10, "OBR|1||F1|P" + "|".repeat(20) + section, obx("NM", code, "", "1", "F")));

        assertThat(card.lines(OBSERVATION, "/category/0/coding/0/code")).containsExactly(category);
    }

    @ParameterizedTest
    @CsvSource({
        "ORU^R30, ORC OBR OBX SPM",
        "OUL^R21, ORC OBR SPM OBX",
        "OUL^R22, SPM OBR ORC OBX",
        "OUL^R23, SPM OBR ORC OBX",
        "OUL^R24, OBR ORC SPM OBX"
    })
    void readsSegmentOrderOfEachEvent(String type, String order) throws Exception {
        String template = order.replace(' ', '\r')
                .replace("ORC", "ORC|RE||F#")
                .replace("OBR", "OBR|1|||P#")
                .replace("SPM", "SPM|1|||S#")
                .replace("OBX", obx("NM", "K", "", "#", "F"));
        fixture.deliver(card.message(type, 10, template.replace('#', '1'), template.replace('#', '2')));

        assertThat(card.lines(REPORT, "/identifier/0/value", "/code/coding/0/code"))
                .containsExactly("F1 P1", "F2 P2");
        assertThat(card.lines("Specimen", "/type/coding/0/code")).containsExactly("S1", "S2");
        assertThat(card.lines(OBSERVATION, "/specimen/reference"))
                .isEqualTo(
                        card.all("Specimen").stream().map(ResultScenario::path).toList());
    }

    @Test
    void panelsWithoutAParentAreTiedToTheirOrganismsBySubId() throws Exception {
        String panel = obr("F").replace("PANEL^Panel", "MIC");
        fixture.deliver(card.oru(
                10,
                CULTURE,
                panel,
                obx("ST", "AMP", "1", "R", "F"),
                panel,
                obx("ST", "AMP", "2", "S", "F"),
                obx("ST", "CIP", "2", "I", "F")));

        assertThat(tied()).containsExactly("R ECOLI", "S PROTEUS", "I PROTEUS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1"})
    void susceptibilityBelongsToTheOrganismThatItFollows(String subId) throws Exception {
        fixture.deliver(card.oru(
                10,
                obr("F"),
                obx("ST", "GRAM", subId, "Rods", "F"),
                obx("CWE", "630-4", subId, "ECOLI", "F"),
                obx("ST", "AMP", subId, "R", "F"),
                obx("CWE", "630-4", subId, "PROTEUS", "F"),
                obx("ST", "AMP", subId, "S", "F")));

        assertThat(tied()).containsExactly("R ECOLI", "S PROTEUS");
    }

    @Test
    void susceptibilityThatFitsSeveralOrganismsIsUncertain() throws Exception {
        assertThat(card.attention(card.oru(10, CULTURE, obx("ST", "AMP", "", "R", "F"))))
                .singleElement(STRING)
                .contains("AMP: R", "several organisms");
        assertThat(tied()).isEmpty();
    }

    /** Returns the value of each result, followed by the type of its specimen. */
    private List<String> withSpecimens() {
        return card.all(OBSERVATION).stream()
                .map(result -> result.at("/valueQuantity/value").asText() + " "
                        + Optional.ofNullable(fixture.service.resources.get(
                                        result.at("/specimen/reference").asText()))
                                .map(specimen -> specimen.at("/type/coding/0/code"))
                                .orElse(result.at("/specimen/display"))
                                .asText())
                .toList();
    }

    @Test
    void resultReplacesOnlyTheResultOfTheSameKindOfSpecimen() throws Exception {
        fixture.deliver(
                card.oru(10, obr("F"), obx("NM", "NA", "", "116", "F"), "SPM|1|||SER"),
                card.oru(11, obr("F"), obx("NM", "NA", "", "138", "F"), "SPM|1|||UR"),
                card.oru(12, obr("C"), obx("NM", "NA", "", "139", "C"), "SPM|2|||UR"),
                card.oru(13, obr("C"), obx("NM", "NA", "", "117", "C")));

        assertThat(withSpecimens()).containsExactly("117 SER", "139 UR");
    }

    @ParameterizedTest
    @CsvSource({"SER A UR B, 1 SER, 2 UR", "A B SER UR, 1 SER or UR, 2 SER or UR", "A# B SER UR, 1 UR, 2 SER or UR"})
    void resultOfAnOrderWithSeveralSpecimensNamesItsOwnOrAll(String layout, String first, String second)
            throws Exception {
        Map<String, String> segments = Map.of(
                "SER",
                "SPM|1|S1||SER",
                "UR",
                "SPM|2|S2||UR",
                "A",
                obx("NM", "A", "", "1", "F"),
                "A#",
                obx("NM", "A", "", "1", "F") + "|".repeat(22) + "S2",
                "B",
                obx("NM", "B", "", "2", "F"));
        fixture.deliver(card.oru(
                10,
                obr("F"),
                Stream.of(layout.split(" ", -1)).map(segments::get).collect(Collectors.joining("\r"))));

        assertThat(withSpecimens()).containsExactly(first, second);
    }

    @Test
    void susceptibilityHasTheSpecimenOfItsOrganism() throws Exception {
        fixture.deliver(card.oru(10, CULTURE, "SPM|1|||UR"), card.oru(11, panel(2, "S", "F")));

        assertThat(withSpecimens()).containsExactly(" UR", " UR", " UR");
    }

    @Test
    void wholeCorrectionRemovesTheConclusionThatItOmits() throws Exception {
        fixture.deliver(
                card.oru(10, obr("F"), "NTE|1||Suspicious", obx("ST", "A", "", "a", "F")),
                card.oru(11, obr("C"), obx("ST", "A", "", "b", "C")));
        assertThat(card.lines(REPORT, "/conclusion")).containsExactly("Suspicious");

        fixture.deliver(card.oru(12, obr("C"), obx("ST", "A", "", "c", "C"), obx("ST", "B", "", "d", "F")));
        assertThat(card.lines(REPORT, "/conclusion")).containsExactly("");
    }

    @Test
    void repeatedReportsAndAllergiesOfOneMessageAddUp() throws Exception {
        fixture.deliver(card.oru(
                10,
                "AL1|1||PEN|SV|Anaphylaxis\rAL1|2||PEN|MI|Rash",
                obr("F"),
                "NTE|1||One",
                obx("ED", "D", "", PDF, "F"),
                obr("F"),
                "NTE|1||Two",
                obx("ED", "D", "", "JVBERi0y", "F")));

        assertThat(card.lines(REPORT, "/conclusion", "/presentedForm/0/data", "/presentedForm/1/data"))
                .containsExactly("One\nTwo " + PDF + " JVBERi0y");
        assertThat(card.lines("AllergyIntolerance", "/criticality", "/reaction/0/severity", "/reaction/1/severity"))
                .containsExactly("high severe mild");
    }

    @ParameterizedTest
    @ValueSource(strings = {"^PDF^Base64^" + PDF, "PDF^" + PDF, PDF + "^^", "^AP^PDF^A^" + PDF})
    void findsAPdfInAnyComponent(String value) throws Exception {
        fixture.deliver(card.oru(10, obr("F"), obx("CE", "D", "", value, "F")));

        assertThat(card.lines(REPORT, "/presentedForm/0/data")).containsExactly(PDF);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OBR|2||F2", "OBX|2|ST|||one~two"})
    void partWithoutACodeDoesNotRejectTheReport(String part) throws Exception {
        fixture.deliver(card.oru(10, obr("F"), obx("NM", "K", "", "7.9", "F"), part));

        assertThat(card.results()).contains("7.9 final");
    }

    @Test
    void documentKeepsItsTextWithoutUnreadableAndDeletedParts() throws Exception {
        String message = card.message(
                "MDM^T02",
                10,
                "TXA|1|DS",
                obx("TX", "N", "", "A", "F"),
                obx("TX", "N", "", "B", "D"),
                obx("ED", "D", "", "^^^Base64^?", "F"));
        fixture.deliver(message);

        assertThat(fixture.send(message)).contains("The document was omitted");
        assertThat(card.lines("DocumentReference", "/content/0/attachment/data"))
                .containsExactly("QQ==");
    }

    @Test
    void statusInLowerCaseCancelsTheResults() throws Exception {
        fixture.deliver(card.oru(10, obr("F"), obx("NM", "K", "", "7.9", "F")), card.oru(11, obr("x")));

        assertThat(card.results()).containsExactly("7.9 cancelled");
    }
}
