package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how confidentiality fields become security labels, and that a restriction loses no message. */
class ConfidentialityTest {
    private static final String VISIT = "PV1|1|I" + "|".repeat(17) + "V7^^^HOSPA&2.999.2&ISO^VN";
    private static final String PROTECTED = "PD1" + "|".repeat(12) + "Y";
    private static final AtomicInteger PATIENTS = new AtomicInteger();

    private static GatewayFixture fixture;
    private final String patient = "C" + PATIENTS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterAll
    static void stop() {
        fixture.vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({"V, V, false", "VR, V, false", "R, R, false", "U, '', false", "'\"\"', '', false", "SECRET, R, true"})
    void labelsDocument(String status, String label, boolean warns) throws IOException {
        String ack = deliver(document(status));

        assertThat(labels("DocumentReference")).containsExactly(label);
        assertThat(ack.contains("TXA^1^18")).isEqualTo(warns);
    }

    @Test
    void laterMessagesRaiseButNeverLowerALabel() throws IOException {
        fixture.deliver(document("R"), document(""));
        assertThat(labels("DocumentReference")).containsExactly("R");

        fixture.deliver(document("V"), document("R"), document("U"));
        assertThat(labels("DocumentReference")).containsExactly("V");
    }

    @Test
    void labelsOnlyTheConfidentialDiagnosis() throws IOException {
        fixture.deliver(message("ADT^A01", patient, VISIT, diagnosis("F32.9", "Y"), diagnosis("I10", "N")));

        assertThat(labels("Condition")).containsExactly("R", "");
        assertThat(labels("Encounter")).containsExactly("");
    }

    @Test
    void labelsAnOrderThatRepeatsAConfidentialDiagnosis() throws IOException {
        fixture.deliver(message("ORM^O01", patient, "ORC|NW|P1", "OBR|1|P1||T^Test", diagnosis("B20", "Y")));

        assertThat(labels("ServiceRequest")).containsExactly("R");
    }

    @ParameterizedTest
    @CsvSource({"PD1, 12, 2.3", "PD1, 12, 2.6", "PV2, 22, 2.5.1"})
    void protectionIndicatorLabelsClinicalDataAndWarns(String segment, int field, String version) throws IOException {
        String indicator = segment + "|".repeat(field) + "Y";
        String ack = deliver(message("ADT^A01", patient, "NK1|1|Weber^Max", VISIT, indicator, diagnosis("I10", "N"))
                .replace("|2.5.1", "|" + version));

        assertThat(ack).contains(segment + "^1^" + field, "stay shared");
        assertThat(List.of("Encounter", "Condition", "Patient", "RelatedPerson"))
                .flatMap(this::labels)
                .containsExactly("R", "R", "", "");
    }

    @ParameterizedTest
    @CsvSource({"ORM^O01, ServiceRequest", "OML^O21, ServiceRequest", "ORU^R01, DiagnosticReport", "OUL^R21, Specimen"})
    void confidentialityCodeLabelsEverythingUpToTheNextOrderControl(String event, String type) throws IOException {
        String ack = deliver(message(event, patient, control("V"), order("A"), order("B"), control(""), order("C")));

        assertThat(ack).doesNotContain("ORC-28");
        assertThat(labels(type)).containsExactly("V", "V", "");
        assertThat(labels("Observation")).containsExactly("V", "V", "");
    }

    @ParameterizedTest
    @CsvSource({
        "MDM^T02, TXA|1|DS, R, DocumentReference, R",
        "MDM^T02, TXA|1|DS, ^Psychiatry, DocumentReference, R",
        "MDM^T02, TXA|1|DS, U~V, DocumentReference, V",
        "VXU^V04, RXA|0|1|20261201||62^HPV^CVX, HIV, Immunization, R",
        "RDE^O11, RXE||1^Biktarvy, ^^^V, MedicationRequest, V"
    })
    void confidentialityCodeIsReadInAnyForm(String event, String detail, String code, String type, String label)
            throws IOException {
        deliver(message(event, patient, control(code), detail, "OBX|1|TX|N||Notes"));

        assertThat(labels(type)).containsExactly(label);
    }

    @Test
    void childOrderTakesTheLabelOfItsParent() throws IOException {
        String child = "OBR|2||B|T^Test" + "|".repeat(25) + "^A";
        deliver(message("ORU^R01", patient, control("R"), order("A"), control(""), child));

        assertThat(labels("DiagnosticReport")).containsExactly("R", "R");
        assertThat(labels("ServiceRequest")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', A|PSY, R", "'', D|PSY, ''", "'', A|PID-17, ''", "V, A|NO, V"})
    void accessRestrictionOrMessageClassificationLabelsClinicalData(String tag, String restriction, String label)
            throws IOException {
        deliver(message("ADT^A01", patient, "ARV|1|" + restriction, VISIT)
                .replace("|2.5.1", "|2.9" + "|".repeat(14) + tag));

        assertThat(labels("Encounter")).containsExactly(label);
    }

    @Test
    void correctedResultKeepsItsLabelAndReferencedVisitIsUnchanged() throws IOException {
        String order = "OBR|1||F1|T^Test";
        fixture.deliver(
                message("ADT^A01", patient, VISIT),
                message("ORU^R01", patient, PROTECTED, VISIT, order, "OBX|1|ST|T||first||||||F"),
                message("ORU^R01", patient, order, "OBX|1|ST|T||second||||||C"));

        assertThat(fixture.service.of(patient, "Observation").toString()).contains("second");
        assertThat(List.of("Observation", "DiagnosticReport", "Encounter"))
                .flatMap(this::labels)
                .containsExactly("R", "R", "");
    }

    /** The order has the number P1 and the code T. A slash separates the segments. */
    @ParameterizedTest
    @CsvSource({
        "ORU^R01, OBR|1|P1|F1|T^Test/OBX|1|NM|X||1, Observation",
        "ORU^R01, OBR|1|P1|F1|REFLEX^Other/OBX|1|NM|X||1, Observation",
        "ORU^R01, ORC|RE|P1^EHR/OBR|1||F1|LAB^Other/OBX|1|NM|X||1, DiagnosticReport",
        "ORU^R01, OBR|1||F2|CHILD^Other|||||||||||||||||||||||||P1/OBX|1|NM|X||1, Observation",
        "OUL^R21, OBR|1|P1|F1|LAB^Other/OBX|1|NM|X||1/SPM|1|||BLD, Specimen",
        "ORM^O01, ORC|XO|P1/OBR|1|P1||T^Test/OBX|1|NM|X||1, Observation",
        "ORM^O01, ORC|CH|P2||||||P1/OBR|1|P2||CHILD^Other, ServiceRequest",
        "RDE^O11, ORC|NW|P2||||||P1/RXE||1^Biktarvy, MedicationRequest",
        "MDM^T02, TXA|1|DS||||||||||D1||P1/OBX|1|TX|N||Notes, DocumentReference",
        "VXU^V04, ORC|RE|P1/RXA|0|1|20261201||62^HPV^CVX, Immunization",
        "SIU^S12, SCH|A1||||||||||^^^202612230900^202612230930|||||||||||||||P1, Appointment"
    })
    void laterMessageInheritsTheLabelOfItsOrder(String event, String segments, String type) throws IOException {
        fixture.deliver(
                message("ORM^O01", patient, control("V"), "OBR|1|P1||T^Test"),
                message(event, patient, segments.split("/", -1)));

        assertThat(labels(type)).containsOnly("V");
        assertThat(labels("Media")).containsExactly("V", "V");
    }

    @Test
    void confidentialOrderLabelsOnlyItsOwnEarlierReports() throws IOException {
        fixture.deliver(
                message("ORU^R01", patient, "OBR|1|P1|F1|REFLEX^Other", "OBX|1|NM|X||1"),
                message("ORU^R01", patient, "OBR|1|P1|F2|CBC^Count", "OBX|1|NM|Y||2"),
                message("ORU^R01", patient, "OBR|1|P2|F3|T^Test", "OBX|1|NM|Z||3"),
                message("ORM^O01", patient, control("R"), "OBR|1|P1||T^Test", control(""), "OBR|2|P1||CBC^Count"));

        assertThat(labels("DiagnosticReport")).containsExactly("R", "", "");
    }

    @Test
    void laterReportInheritsFromAnEarlierReportOfItsOrder() throws IOException {
        fixture.deliver(
                message("ORU^R01", patient, control("R"), "OBR|1||F1|T^Test", "OBX|1|NM|X||1"),
                message("ORU^R01", patient, "OBR|1||F1|REFLEX^Other", "OBX|1|NM|Y||2"),
                message("ORU^R01", patient, "OBR|1||F2|OTHER^Unrelated", "OBX|1|NM|Z||3"));

        assertThat(labels("Observation")).containsExactly("R", "R", "");
    }

    @Test
    void resultOfAnOrdinaryOrderWithTheSameNumberStaysShared() throws IOException {
        fixture.deliver(
                message("ORM^O01", patient, control("R"), "OBR|1|P1||T^Test", control(""), "OBR|2|P1||CBC^Count"),
                message("ORU^R01", patient, "OBR|1|P1||CBC^Count", "OBX|1|NM|X||1"));

        assertThat(labels("Observation")).containsExactly("");
    }

    @Test
    void replacementInheritsTheLabelOfItsDocument() throws IOException {
        fixture.deliver(
                document("V"), message("MDM^T10", patient, "TXA|1|DS" + "|".repeat(10) + "D2|D1", "OBX|1|TX|N||New"));

        assertThat(labels("DocumentReference")).containsExactly("V", "V");
    }

    @Test
    void laterObservationInheritsTheLabelOfItsProblem() throws IOException {
        String problem = "|20261222|B20^HIV^I10|7";
        fixture.deliver(
                message("PPR^PC1", patient, "PRB|AD" + problem + "|".repeat(21) + "R"),
                message("PPR^PC2", patient, "PRB|UC" + problem, "OBX|1|NM|X||1"));

        assertThat(labels("Observation")).containsExactly("R");
    }

    @ParameterizedTest
    @CsvSource({"PD1, 12, Y", "PV2, 22, Y", "ARV, 3, PSY", "ORC, 28, R", "DG1, 18, Y"})
    void chargesOfAProtectedMessageAndTheirCreditsAreLabeled(String segment, int field, String value)
            throws IOException {
        fixture.deliver(message("ADT^A04", patient));
        for (String dft : List.of(
                message("DFT^P03", patient, segment + "|".repeat(field) + value, "FT1|1|1||20261222||CG|86703"),
                message("DFT^P03", patient, "FT1|1|2||20261222||CD|86703", "FT1|2|3||20261222||CD|85025"))) {
            fixture.send("bills", dft.getBytes(StandardCharsets.UTF_8));
            fixture.await(dft, "delivered");
        }

        assertThat(labels("ChargeItem")).containsExactly("R", "R", "");
    }

    @Test
    void warnsThatAccessRestrictionSegmentsAreNotApplied() throws IOException {
        assertThat(deliver(message("ADT^A31", patient, "ARV|1|A|PSY"))).contains("ARV^1^3", "not applied");
    }

    @ParameterizedTest
    @CsvSource({"sharing-paused", "restriction-violated"})
    void refusedMessageIsKeptAndCanBeResent(String code) throws IOException {
        String message = sendToRefusingService(409, code, "refused");

        fixture.http(
                "POST",
                "/v1/messages/%s/resend"
                        .formatted(fixture.report(message).path("id").asText()),
                "");

        fixture.await(message, "delivered");
        assertThat(labels("DocumentReference")).containsExactly("V");
    }

    /** A service of release 0.5.0 responds with 422. */
    @ParameterizedTest
    @CsvSource({"503", "422"})
    void messageIsHeldUntilTheConsortiumIsAmended(int status) throws IOException {
        String message = sendToRefusingService(status, "amendment-missing", "waiting");

        fixture.await(message, "delivered");
        assertThat(labels("DocumentReference")).containsExactly("V");
    }

    /** Sends a message while the service refuses all writes, and then returns to the accepting service. */
    private String sendToRefusingService(int status, String code, String state) throws IOException {
        String outcome = """
            {"resourceType": "OperationOutcome", "issue": [{"details": {"coding": [{"code": "%s"}]}}]}
            """.formatted(code);
        HttpServer refusing = fixture.vertx
                .createHttpServer()
                .requestHandler(request -> {
                    boolean isSearch = request.path().endsWith("_search");
                    request.response()
                            .setStatusCode(request.path().equals("/v1/message-reads") ? 204 : isSearch ? 200 : status)
                            .end(isSearch ? "{\"resourceType\": \"Bundle\"}" : outcome);
                })
                .listen(0, "127.0.0.1")
                .await();
        String message = document("V");
        restart(Map.of("service", "http://127.0.0.1:" + refusing.actualPort()));
        try {
            fixture.send(message);
            assertThat(fixture.await(message, state).path("reason").asText()).contains(code);
        } finally {
            restart(Map.of());
        }
        return message;
    }

    private static void restart(Map<String, Object> settings) {
        fixture.stop();
        fixture.start(settings);
    }

    private static String deliver(String message) throws IOException {
        String ack = fixture.send(message);
        fixture.await(message, "delivered");
        return ack;
    }

    private String document(String status) {
        return message("MDM^T02", patient, "TXA|1|DS" + "|".repeat(10) + "D1|||||AU|" + status, "OBX|1|TX|N||Notes");
    }

    private static String control(String confidentiality) {
        return "ORC|NW|P1" + "|".repeat(26) + confidentiality;
    }

    private static String order(String number) {
        return "OBR|1|%1$s|%1$s|T^Test\rOBX|1|NM|T||1\rSPM|1|||BLD".formatted(number);
    }

    private static String diagnosis(String code, String confidential) {
        return "DG1|1||" + code + "^^I10" + "|".repeat(15) + confidential;
    }

    /** Returns the codes of the security labels of each of the patient's resources of a type. */
    private List<String> labels(String type) {
        return fixture.service.of(patient, type).stream()
                .map(resource -> String.join(",", resource.at("/meta/security").findValuesAsText("code")))
                .toList();
    }
}
