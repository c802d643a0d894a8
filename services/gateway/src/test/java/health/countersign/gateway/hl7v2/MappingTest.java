package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MappingTest {
    private static final String OBR =
            "OBR|1|P1|F1|24323-8^Panel^LN|||20261222073000" + "|".repeat(15) + "20261222082000|||F";
    private static final String VISIT = "PV1|1|I|W3^12^1||||7^Roth^Eva" + "|".repeat(12) + "V7^^^HOSPA&2.999.2&ISO^VN";
    private static final String PDF =
            Base64.getEncoder().encodeToString("%PDF-1.4 one page and no more".getBytes(UTF_8));
    private static final AtomicInteger PATIENTS = new AtomicInteger();

    private static GatewayFixture fixture;
    private final String patient = "N" + PATIENTS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterAll
    static void stop() {
        fixture.vertx.close().await();
    }

    private String result(String... segments) {
        return message("ORU^R01", patient, OBR, String.join("\r", segments));
    }

    private static String potassium(String value, String status, String time) {
        return "OBX|1|NM|2823-3^Potassium^LN||" + value + "|mmol/L|||||" + status + "|||" + time;
    }

    private List<String> all(String type, String pointer) {
        return fixture.service.of(patient, type).stream()
                .map(resource -> resource.at(pointer))
                .map(node -> node.isTextual() ? node.asText() : node.toString().replace("\"", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            NM; 048.30;      ;                    /valueQuantity; {value:48.30}
            NM; <.5;         x10^3/uL;            /valueQuantity; {value:0.5,comparator:<,unit:x10^3/uL}
            NM; 24;          kg/m^2;              /valueQuantity/unit; kg/m^2
            NM; 1;           10*3/uL^x10(3)^UCUM; /valueQuantity/code; 10*3/uL
            NM; 4,1;         mmol/L;              /valueString; 4,1
            NM; 4,1;         mmol/L;              /note/0/text; Unit: mmol/L
            SN; ^1^:^64;     ;                    /valueRatio; {numerator:{value:1},denominator:{value:64}}
            SN; ^2^-^6;      ;                    /valueRange; {low:{value:2},high:{value:6}}
            SN; ^2^+;        ;                    /valueString; 2+
            ST; 3\\4 \\T\\ a^b; ;                 /valueString; 3\\4 & a^b
            ST; \\XC3\\\\XA4\\ \\E\\T\\E\\; ;     /valueString; ä \\T\\
            CE; ^cloudy;     ;                    /valueCodeableConcept; {text:cloudy}
            CE; a~b;         ;                    /component/1/valueCodeableConcept/coding/0/code; b
            TS; 2026070112;  ;                    /valueDateTime; 2026-07-01T12:00:00+02:00
            TS; 202601012400-05; ;                /valueDateTime; 2026-01-02T00:00:00-05:00
            DT; 202602;      ;                    /valueDateTime; 2026-02
            """)
    void mapsObservationValue(String type, String value, String unit, String pointer, String expected)
            throws Exception {
        fixture.deliver(result(
                "OBX|1|" + type + "|T^Test^99L||" + value + "|" + Objects.requireNonNullElse(unit, "") + "|||||F"));

        assertThat(all("Observation", pointer)).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\n", "\r\n"})
    void lineBreakInTextPreservesTextAndNextResult(String lineEnding) throws Exception {
        fixture.deliver(result("OBX|1|TX|T||one@two||||||F", "ZAB|1", potassium("4.1", "F", ""))
                .replace("\r", lineEnding)
                .replace('@', '\n'));

        assertThat(all("Observation", "/valueString")).containsExactly("one\ntwo", "");
        assertThat(all("Observation", "/status")).containsOnly("final");
    }

    @Test
    void otherDelimitersAndBytesThatAreNotUtf8AreRead() throws Exception {
        String message = message("ADT^A04", patient).replace("Weber", "Šimek");

        fixture.send("care", message.replace('|', '#').replace('^', '*').getBytes(Charset.forName("windows-1252")));

        fixture.await(message, "delivered");
        assertThat(all("Patient", "/name")).containsExactly("[{family:Šimek,given:[Anna]}]");
    }

    @Test
    void joinsReportLinesIntoOneTextWithNotes() throws Exception {
        fixture.deliver(result(
                "NTE|1||For all",
                "OBX|1|TX|R||Findings:||||||F",
                "OBX|2|TX|R||||||||F",
                "OBX|3|TX|R||  none||||||F",
                "NTE|1||Called"));

        assertThat(all("Observation", "/valueString")).containsExactly("Findings:\n\n  none");
        assertThat(all("Observation", "/note/0/text")).containsExactly("Called");
        assertThat(all("DiagnosticReport", "/conclusion")).containsExactly("For all");
    }

    @Test
    void correctionReplacesResultAndLateMessageIsIgnored() throws Exception {
        fixture.deliver(
                result(potassium("6.9", "F", ""), "OBX|2|NM|Na||140||||||F"),
                result(potassium("4.9", "C", "")),
                result(potassium("7", "P", "")));

        assertThat(all("Observation", "/valueQuantity/value")).containsExactly("4.9", "140");
        assertThat(fixture.service.of(patient, "DiagnosticReport"))
                .singleElement()
                .satisfies(report -> assertThat(report.path("result")).hasSize(2));
    }

    @Test
    void aDeletedResultStaysAsEnteredInError() throws Exception {
        fixture.deliver(result(potassium("6.9", "F", "")), result(potassium("", "D", "")));

        assertThat(all("Observation", "/status")).containsExactly("entered-in-error");
    }

    @Test
    void repeatedTestIsNewResultAndCorrectionsMatchByTime() throws Exception {
        String[] series = {potassium("1", "F", "202612220700"), potassium("2", "F", "202612220800")};

        fixture.deliver(
                result(series),
                result(series),
                result(potassium("3", "F", "202612220900")),
                result(potassium("2.2", "C", "202612220800")));

        assertThat(all("Observation", "/valueQuantity/value")).containsExactly("1", "2.2", "3");
    }

    @Test
    void sameInstantWithAnotherUtcOffsetIsTheSameResult() throws Exception {
        fixture.deliver(
                result(potassium("1", "F", "202612220700+0100")),
                result(potassium("1", "F", "202612220600+0000")),
                result(potassium("2", "F", "202612220900+0100")),
                result(potassium("2.1", "C", "202612220800+0000")),
                result(potassium("2.2", "C", "202612220300-0500")));

        assertThat(all("Observation", "/valueQuantity/value")).containsExactly("1", "2.2");
    }

    @Test
    void joinsDocumentPartsButNotCompleteDocuments() throws Exception {
        String obx = "OBX|1|ED|11502-2||^application^pdf^Base64^";

        fixture.deliver(result(obx + PDF.substring(0, 17), obx + PDF.substring(17), obx + PDF));

        assertThat(fixture.service.of(patient, "DiagnosticReport").get(0).findValuesAsText("data"))
                .containsExactly(PDF, PDF);
        assertThat(all("Observation", "")).isEmpty();
    }

    @Test
    void emptyFieldPreservesValueAndNullDeletesIt() throws Exception {
        fixture.deliver(
                message("ADT^A04", patient).replace("|F\r", "|F|||Weg 1^^Ulm||0731 1|0731 2\r"),
                message("ADT^A08", patient).replace("|F\r", "|F|||||\"\"\r"));

        assertThat(all("Patient", "/address/0/city")).containsExactly("Ulm");
        assertThat(all("Patient", "/telecom")).containsExactly("[{system:phone,value:0731 2,use:work}]");
    }

    @ParameterizedTest
    @CsvSource({
        "A01 A02 A08, in-progress",
        "A01 A03 A08, finished",
        "A01 A03 A13, in-progress",
        "A01 A11 A08, cancelled",
        "A04, planned"
    })
    void theEventsOfOneVisitAreOneEncounter(String events, String status) throws Exception {
        for (String event : events.split(" ", -1)) {
            fixture.deliver(message(
                    "ADT^" + event,
                    patient,
                    "EVN||20261220100000",
                    VISIT,
                    "NK1|1|Weber^Max|SPO",
                    "AL1|1|DA|^Penicillin|SV|Rash",
                    "DG1|1||J18.9^Pneumonia^I10",
                    "PR1|1||X^Scan||20261220"));
        }

        assertThat(all("Encounter", "/status")).containsExactly(status);
        assertThat(all("Encounter", "/period/end"))
                .containsExactly(status.equals("finished") ? "2026-12-20T10:00:00+01:00" : "");
        assertThat(all("Condition", "/encounter/reference"))
                .containsExactly("Encounter/" + all("Encounter", "/id").get(0));
        assertThat(List.of("RelatedPerson", "AllergyIntolerance", "Procedure"))
                .allSatisfy(type -> assertThat(all(type, "")).hasSize(1));
    }

    @Test
    void aMergeLinksBothPatientsUntilItIsUndone() throws Exception {
        String old = patient + "old^^^HOSPA&2.999.1&ISO^MR";
        fixture.deliver(message("ADT^A04", patient + "old"), message("ADT^A40", patient, "MRG|" + old));

        assertThat(all("Patient", "/link/0/type")).containsExactly("replaced-by", "replaces");
        assertThat(all("Patient", "/active")).containsExactly("false", "");

        fixture.deliver(message("ADT^A37", patient, "PID|2||" + old));

        assertThat(all("Patient", "/link")).containsExactly("");
        assertThat(fixture.service
                        .of(patient + "old", "Patient")
                        .get(0)
                        .path("active")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void reportReferencesOrderAndCancellationNeedsOnlyOrderNumber() throws Exception {
        fixture.deliver(
                message("OML^O21", patient, "ORC|NW|P1", "OBR|1|P1||24323-8^Panel^LN|S", "OBR|2|P1||X"),
                result("SPM|1|^S1||BLD"),
                message("ORM^O01", patient, "ORC|CA|P1"));

        assertThat(all("ServiceRequest", "/status")).containsExactly("revoked", "revoked");
        assertThat(all("DiagnosticReport", "/basedOn/0/reference"))
                .containsExactly(
                        "ServiceRequest/" + all("ServiceRequest", "/id").get(0));
    }

    @Test
    void anAppointmentIsMovedAndCancelled() throws Exception {
        fixture.deliver(
                message("SIU^S12", patient, "SCH|A1|B1|||||||30|min|^^^202701041000", "AIP|1||7^Roth^Eva"),
                message("SIU^S13", patient, "SCH||B1|||||||||^^^202701051100"),
                message("SIU^S15", patient, "SCH|A1"));

        assertThat(all("Appointment", "/end")).containsExactly("2027-01-05T11:30:00+01:00");
        assertThat(all("Appointment", "/status")).containsExactly("cancelled");
    }

    @Test
    void aLetterIsADocumentWithVersions() throws Exception {
        String txa = "TXA|1|DS||20261222080000" + "|".repeat(8) + "D1|||||";
        fixture.deliver(
                message("MDM^T02", patient, txa + "IP", "OBX|1|TX|||Draft"),
                message("MDM^T02", patient, txa + "AU", "OBX|1|TX|||Dear", "OBX|2|TX|||colleague"));

        assertThat(all("DocumentReference", "/docStatus")).containsExactly("final");
        assertThat(all("DocumentReference", "/content/0/attachment/data"))
                .containsExactly(Base64.getEncoder().encodeToString("Dear\ncolleague".getBytes(UTF_8)));
    }

    @Test
    void chargesWaitForTheirPatient() throws Exception {
        String charges = message(
                "DFT^P03",
                patient,
                "FT1|1|1||20261221||CG|XR^X-ray|||2||45.00&USD",
                "FT1|2|2||20261221||CD|XR|||1|45.00&USD");
        fixture.send("bills", charges.getBytes(UTF_8));
        assertThat(fixture.await(charges, "waiting").path("reason").asText()).contains("No patient has the identifier");

        fixture.http(
                "DELETE", "/v1/messages/" + fixture.report(charges).path("id").asText(), "");
        fixture.deliver(message("ADT^A04", patient));
        String resent = charges.replace("|P|2.5.1", "b|P|2.5.1");
        fixture.send("bills", resent.getBytes(UTF_8));

        fixture.await(resent, "delivered");
        assertThat(all("ChargeItem", "/priceOverride"))
                .containsExactly("{value:90.00,currency:USD}", "{value:-45.00,currency:USD}");
    }

    @Test
    void authorityWithoutOidGetsConfiguredSystem() throws Exception {
        fixture.deliver(message("ADT^A04", patient).replace("HOSPA&2.999.1&ISO", "XYZ"));

        assertThat(all("Patient", "/identifier/0/system")).containsExactly("urn:oid:2.999.9");
    }

    @Test
    void refusesResultWithAnotherPatientsIdentifier() throws Exception {
        fixture.deliver(message("ADT^A04", patient));
        String stranger = result(potassium("4", "F", "")).replace("Weber^Anna||19800203", "Klein^Otto||19511111");

        fixture.send(stranger);

        assertThat(fixture.await(stranger, "refused").path("reason").asText())
                .contains("patient-mismatch", "The given names differ.", "The birth dates differ.");
        assertThat(all("Observation", "")).isEmpty();
    }
}
