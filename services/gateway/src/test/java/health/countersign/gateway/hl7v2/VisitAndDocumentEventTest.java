package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the events that announce, track, renumber or add to a visit, an appointment or a document. */
@Tag("campaign")
class VisitAndDocumentEventTest {
    private static final String VISIT = "Encounter";
    private static final String DOCUMENT = "DocumentReference";
    private static final String AUTHORITY = "^^^HOSPA&2.999.1&ISO^MR";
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

    private void deliver(String type, String... segments) throws IOException {
        fixture.deliver(card.message(type, 10, segments));
    }

    private static String pv1(String bed, String number) {
        return "PV1|1|I|" + bed + "|".repeat(16) + number;
    }

    private static String txa(String number, String parent) {
        return "TXA|1|DI" + "|".repeat(10) + number + "|" + parent;
    }

    private List<String> locations() {
        return card.all(VISIT).get(0).path("location").findValuesAsText("display");
    }

    @Test
    void pendingDischargeDoesNotEndTheVisit() throws Exception {
        deliver("ADT^A01", pv1("A", "V1"));
        deliver("ADT^A16", pv1("A", "V1") + "|".repeat(26) + "20261224");
        assertThat(card.lines(VISIT, "/status", "/period/end", "/extension/0/valueDateTime"))
                .containsExactly("in-progress 2026-12-24");

        deliver("ADT^A25", pv1("A", "V1") + "|".repeat(26) + "20261224");
        assertThat(card.all(VISIT).get(0).toString()).contains("in-progress").doesNotContain("2026-12-24");
    }

    @Test
    void pendingAndTemporaryLocationsStandBesideTheBed() throws Exception {
        deliver("ADT^A01", pv1("A", "V1"));
        deliver("ADT^A15", pv1("A", "V1") + "|".repeat(23) + "B");
        deliver("ADT^A10", pv1("A", "V1").replace("|A||||||||", "|A||||||||CT"));
        deliver("ADT^A08", pv1("A", "V1"));
        assertThat(locations()).containsExactly("A", "B", "CT");

        deliver("ADT^A26", pv1("A", "V1"));
        deliver("ADT^A32", pv1("A", "V1"));
        assertThat(locations()).containsExactly("A");
    }

    @Test
    void pendingAdmissionAndItsCancellationKeepAnEmergencyVisit() throws Exception {
        deliver("ADT^A04", pv1("ED", "V1").replace("|I|", "|E|"));
        deliver("ADT^A14", pv1("A", "V1"));

        assertThat(card.attention(card.message("ADT^A27", 11, pv1("A", "V1"))))
                .singleElement(STRING)
                .contains("had begun");
        assertThat(card.lines(VISIT, "/status", "/class/code", "/location/0/location/display"))
                .containsExactly("arrived EMER ED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A05", "A14", "A27", "A38"})
    void eventAboutAPreadmissionKeepsAVisitInProgress(String event) throws Exception {
        deliver("ADT^A01", pv1("A", "V1"));
        deliver("ADT^" + event, pv1("A", "V1").replace("|I|", "|P|"));

        assertThat(card.lines(VISIT, "/status")).containsExactly("in-progress");
    }

    @Test
    void swapTransfersBothPatients() throws Exception {
        ResultScenario other = new ResultScenario(fixture);
        deliver("ADT^A17", pv1("B", "V1"), "PID|2||" + other.patient() + AUTHORITY + "||Klein^Otto", pv1("A", "V1"));

        assertThat(locations()).containsExactly("B");
        assertThat(other.lines(VISIT, "/location/0/location/display")).containsExactly("A");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A42", "A45", "A50"})
    void visitIsFoundByItsNewNumber(String event) throws Exception {
        deliver("ADT^A01", pv1("A", "V1"));
        deliver("ADT^" + event, "MRG|" + card.patient() + "||||V1", pv1("", "V2"));
        deliver("ADT^A03", pv1("", "V2"));

        assertThat(card.lines(VISIT, "/status", "/identifier/0/value")).containsExactly("finished V1");
    }

    @Test
    void accountThatMovesToAnotherPatientNeedsAPerson() throws Exception {
        fixture.deliver(card.message("ADT^A01", 10, pv1("A", "")).replace("|F\r", "|F" + "|".repeat(10) + "AC1\r"));
        ResultScenario other = new ResultScenario(fixture);

        assertThat(other.attention(other.message("ADT^A44", 11, "MRG|" + card.patient() + AUTHORITY + "||AC1")))
                .hasSize(2)
                .allMatch(text -> text.contains("another patient"));
        assertThat(card.doubts(VISIT)).singleElement(STRING).contains("moved");
        assertThat(other.all(VISIT)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"S16, cancelled", "S17, entered-in-error", "S26, noshow"})
    void eventEndsAppointment(String event, String status) throws Exception {
        deliver("SIU^S12", "SCH|A1||||||||30|min|^^^202701040900");
        deliver("SIU^" + event, "SCH|A1" + "|".repeat(24) + "Booked");

        assertThat(card.lines("Appointment", "/status")).containsExactly(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"T06", "T02"})
    void addendumRefersToItsParentAndTakesItsLabel(String event) throws Exception {
        deliver("MDM^T02", txa("D1", "") + "|||||R", "OBX|1|TX|||A");
        deliver("MDM^" + event, txa("D2", "D1"), "OBX|1|TX|||B");

        assertThat(card.lines(DOCUMENT, "/status", "/meta/security/0/code", "/relatesTo/0/code"))
                .containsExactly("current R", "current R appends");
        assertThat(card.lines(DOCUMENT, "/relatesTo/0/target/reference"))
                .contains(ResultScenario.path(card.all(DOCUMENT).get(0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "D1"})
    void addendumWithTheNumberOfItsDocumentKeepsTheText(String parent) throws Exception {
        deliver("MDM^T02", txa("D1", ""), "OBX|1|TX|||A");
        deliver("MDM^T05", txa("D1", parent));
        assertThat(card.doubts(DOCUMENT)).singleElement(STRING).contains("did not send");

        deliver("MDM^T06", txa("D1", parent), "OBX|1|TX|||B");
        deliver("MDM^T06", txa("D1", parent), "OBX|1|TX|||B");

        assertThat(card.all(DOCUMENT).get(0).findValuesAsText("data")).containsExactly("QQ==", "Qg==");
        assertThat(card.doubts(DOCUMENT)).containsExactly("");
    }

    @ParameterizedTest
    @CsvSource({"T04, A, QQ== Qg==", "T04, B, QQ== Qg==", "T08, C, Qw== Qg==", "T10, C, Qw=="})
    void onlyAReplacementRemovesAnAddendum(String event, String text, String stored) throws Exception {
        deliver("MDM^T02", txa("D1", ""), "OBX|1|TX|||A");
        deliver("MDM^T06", txa("D1", "D1"), "OBX|1|TX|||B");
        deliver("MDM^" + event, txa("D1", "D1"), "OBX|1|TX|||" + text);

        assertThat(card.all(DOCUMENT).get(0).findValuesAsText("data")).containsExactly(stored.split(" ", -1));
    }

    @Test
    void notificationsNeedNoContentAndKeepTheStoredOne() throws Exception {
        deliver("MDM^T01", txa("D1", ""));
        deliver("MDM^T02", txa("D1", ""), "OBX|1|TX|||A");
        deliver("MDM^T03", txa("D1", "") + "||||AU");
        deliver("MDM^T07", txa("D1", ""));
        deliver("MDM^T09", txa("D2", "D1"));
        deliver("MDM^T03", txa("D2", "D1"));
        deliver("MDM^T06", txa("D3", "D0"), "OBX|1|TX|||B");

        assertThat(card.lines(
                        DOCUMENT,
                        "/status",
                        "/docStatus",
                        "/content/0/attachment/data",
                        "/relatesTo/0/code",
                        "/relatesTo/0/target/identifier/value"))
                .containsExactly("superseded final QQ==", "current replaces", "current Qg== appends D0");
    }

    @Test
    void equalNumbersOfDifferentPatientsNameDifferentEntries() throws Exception {
        ResultScenario other = new ResultScenario(fixture);
        Map<String, String> messages = Map.of(
                "ADT^A01", pv1("A", "1"),
                "ORU^R01", "OBR|1||1|P\rOBX|1|NM|K||4||||||F",
                "ORM^O01", "ORC|NW|1\rOBR|1|1||P",
                "RDE^O11", "ORC|NW|2\rRXE||W",
                "MDM^T02", txa("1", "") + "\rOBX|1|TX|||A",
                "SIU^S12", "SCH|1||||||||30|min|^^^202701040900");
        for (Map.Entry<String, String> each : messages.entrySet()) {
            String message = card.message(each.getKey(), 10, each.getValue());
            fixture.send(message);
            fixture.send(message.replace("|" + card.patient() + "^", "|" + other.patient() + "^"));
        }
        fixture.deliver(card.message("ADT^A31", 11), other.message("ORM^O01", 11, "ORC|DC|2"));

        for (String type : List.of(VISIT, "Observation", "ServiceRequest", DOCUMENT, "Appointment")) {
            assertThat(card.all(type)).as(type).hasSize(1);
            assertThat(other.all(type)).as(type).hasSize(1).doesNotContainAnyElementsOf(card.all(type));
        }
        assertThat(card.lines("MedicationRequest", "/status")).containsExactly("active");
        assertThat(other.lines("MedicationRequest", "/status")).containsExactly("stopped");
    }
}
