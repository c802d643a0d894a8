package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** Tests the meaning of HL7 v2 events, and the mapping of content other than laboratory results. */
class EventMappingTest {
    private static final String AUTHORITY = "^^^HOSPA&2.999.1&ISO^MR";
    private static final String DOCUMENT = "DocumentReference";
    private static final String MEDICATION = "MedicationRequest";
    private static final String LETTER = "OBX|1|TX|||Letter";
    private static final AtomicInteger PATIENTS = new AtomicInteger();

    private static GatewayFixture fixture;
    private final String patient = "E" + PATIENTS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterAll
    static void stop() {
        fixture.vertx.close().await();
    }

    /** Builds a segment from fields of the form {@code number=value}. */
    private static String segment(String name, String... fields) {
        List<String> all = new ArrayList<>(List.of(name));
        for (String field : fields) {
            String[] parts = field.split("=", 2);
            int number = Integer.parseInt(parts[0]);
            while (all.size() <= number) {
                all.add("");
            }
            all.set(number, parts[1]);
        }
        return String.join("|", all);
    }

    private void deliver(String type, String... segments) throws IOException {
        fixture.deliver(message(type, patient, segments));
    }

    private void deliverPid(String type, String born, String... fields) throws IOException {
        String rest = segment("PID", fields).substring("PID".length() + 8);
        fixture.deliver(message(type, patient).replace("19800203|F", born + "|F" + rest));
    }

    private List<String> all(String type, String pointer) {
        return fixture.service.of(patient, type).stream()
                .map(resource -> resource.at(pointer))
                .map(node -> node.isTextual() ? node.asText() : node.toString().replace("\"", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "A05, I, 202612010800, planned",
        "A05 A01, I, , in-progress",
        "A01 A05, I, , in-progress",
        "A04 A08, E, , arrived",
        "A04, O, 202612220800, arrived",
        "A04, O, 20261222, arrived",
        "A04, O, 202612220900, planned",
        "A04, P, 202612220800, planned",
        "A01 A04, E, , in-progress",
        "A04 A07, O, , in-progress",
        "A01 A02 A12, I, , in-progress",
        "A14, I, , planned",
        "A14 A27, I, , cancelled",
        "A05 A38, I, , cancelled",
        "A14 A01 A27, I, , in-progress",
        "A01 A21 A08 A04, I, , onleave",
        "A01 A21 A22, I, , in-progress",
        "A01 A21 A52, I, , in-progress",
        "A01 A21 A22 A53 A16, I, , onleave",
        "A01 A09 A10 A15 A26 A16 A25 A54, I, , in-progress"
    })
    void eventDeterminesVisitStatus(String events, String patientClass, String admitted, String status)
            throws Exception {
        for (String event : events.split(" ", -1)) {
            deliver(
                    "ADT^" + event,
                    segment("PV1", "2=" + patientClass, "19=V1", "44=" + Objects.requireNonNullElse(admitted, "")));
        }

        assertThat(all("Encounter", "/status")).containsExactly(status);
    }

    @Test
    void admissionFromEmergencyFindsVisitByPriorNumber() throws Exception {
        deliver("ADT^A04", segment("PV1", "2=E", "19=V1"));
        deliver("ADT^A06", segment("MRG", "5=V1"), segment("PV1", "2=I", "19=V2"));
        deliver("ADT^A03", segment("PV1", "19=V2", "37=Rehab^20261222", "45=20261222"));

        assertThat(all("Encounter", "/class/code")).containsExactly("IMP");
        assertThat(all("Encounter", "/status")).containsExactly("finished");
        assertThat(all("Encounter", "/hospitalization/destination/display")).containsExactly("Rehab");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A28", "A60"})
    void personEventCreatesNoVisit(String event) throws Exception {
        deliver("ADT^" + event, segment("PV1", "2=N", "19=V1"));

        assertThat(all("Patient", "/gender")).containsExactly("female");
        assertThat(all("Encounter", "")).isEmpty();
    }

    @Test
    void a34MergesPatients() throws Exception {
        fixture.deliver(message("ADT^A28", patient + "old"));
        deliver("ADT^A34", "MRG|" + patient + "old" + AUTHORITY);

        assertThat(all("Patient", "/link/0/type")).containsExactly("replaced-by", "replaces");
    }

    @Test
    void identifierChangeKeepsPatientAndCanBeRepeated() throws Exception {
        fixture.deliver(message("ADT^A01", patient + "old", segment("PV1", "2=I", "19=V1")));
        deliver("ADT^A47", "MRG|" + patient + "old" + AUTHORITY);
        deliver("ADT^A47", "MRG|" + patient + "old" + AUTHORITY);
        deliver("ADT^A03", segment("PV1", "19=V1"));

        assertThat(all("Patient", "/identifier/0/value")).containsExactly(patient);
        assertThat(all("Patient", "/identifier/1/use")).containsExactly("old");
        assertThat(all("Encounter", "/status")).containsExactly("finished");
    }

    @Test
    void refusesIdentifierChangeBetweenTwoPatientsOrForAnotherPerson() throws Exception {
        fixture.deliver(message("ADT^A28", patient + "old"), message("ADT^A28", patient));
        String taken = message("ADT^A47", patient, "MRG|" + patient + "old" + AUTHORITY);
        String stranger = message("ADT^A47", patient + "new", "MRG|" + patient + AUTHORITY)
                .replace("Weber^Anna||19800203", "Klein^Otto||19511111");

        fixture.send(taken);
        fixture.send(stranger);

        assertThat(fixture.await(taken, "refused").path("reason").asText()).contains("send a merge (A40)");
        assertThat(fixture.await(stranger, "refused").path("reason").asText()).contains("patient-mismatch");
        assertThat(all("Patient", "/identifier/1")).containsExactly("");
    }

    @Test
    void replacedAndCanceledDocumentsAreMarkedAndStayMarked() throws Exception {
        deliver("MDM^T02", segment("TXA", "12=D1", "17=IP"), LETTER, "NTE|1||Copy sent");
        deliver("MDM^T10", segment("TXA", "12=D2", "13=D1"), LETTER);
        deliver("MDM^T04", segment("TXA", "12=D1", "17=AU", "19=AV"));
        assertThat(all(DOCUMENT, "/status")).containsExactly("superseded", "current");

        deliver("MDM^T11", segment("TXA", "12=D2"));
        deliver("MDM^T08", segment("TXA", "12=D2"), "OBX|1|TX|||New");

        assertThat(all(DOCUMENT, "/status")).containsExactly("superseded", "entered-in-error");
        assertThat(all(DOCUMENT, "/docStatus")).containsExactly("final", "");
        assertThat(all(DOCUMENT, "/content/0/attachment/data")).containsExactly("TGV0dGVy", "TmV3");
        assertThat(all(DOCUMENT, "/content/1/attachment/title")).containsExactly("Notes", "");
        assertThat(all(DOCUMENT, "/relatesTo/0/target/reference"))
                .containsExactly("", DOCUMENT + "/" + all(DOCUMENT, "/id").get(0));
    }

    @Test
    void cancellationOfUnknownDocumentIsRecorded() throws Exception {
        deliver("MDM^T11", segment("TXA", "12=D1"));

        assertThat(all(DOCUMENT, "/status")).containsExactly("entered-in-error");
    }

    @ParameterizedTest
    @CsvSource({
        "5=115, completed",
        "20=PA, completed",
        "20=RE, not-done",
        "20=NA, not-done",
        "18=00^Parental decision^NIP002, not-done",
        "5=998^No vaccine administered^CVX, not-done",
        "21=D, entered-in-error"
    })
    void vaccinationHasStatus(String field, String status) throws Exception {
        deliver("VXU^V04", "ORC|RE||V1", segment("RXA", "3=20261201", "5=115^Tdap^CVX", "6=999", field));

        assertThat(all("Immunization", "/status")).containsExactly(status);
        assertThat(all("Immunization", "/doseQuantity")).containsExactly("");
    }

    @Test
    void deletionAffectsOnlyItsOwnVaccination() throws Exception {
        String tdap = segment("RXA", "3=20261201", "5=115^Tdap^CVX", "6=0.5", "7=mL^^UCUM", "9=00", "15=L7");
        deliver(
                "VXU^V04",
                "ORC|RE||V1",
                tdap,
                "RXR|IM|LD",
                "OBX|1|ST|30963-3^Funding^LN||Private||||||F",
                segment("RXA", "3=2019", "5=03^MMR^CVX", "9=01^Historical^NIP001"));
        deliver("VXU^V04", "ORC|RE||V1", segment("RXA", "3=20261201", "5=115", "21=D"));

        assertThat(all("Immunization", "/status")).containsExactly("entered-in-error", "completed");
        assertThat(all("Immunization", "/primarySource")).containsExactly("true", "false");
        assertThat(all("Immunization", "/doseQuantity/value")).containsExactly("0.5", "");
        assertThat(all("Immunization", "/route/coding/0/code")).containsExactly("IM", "");
        assertThat(all("Observation", "/partOf/0/reference"))
                .containsExactly("Immunization/" + all("Immunization", "/id").get(0));
    }

    @Test
    void problemIsAddedResolvedReactivatedAndDeleted() throws Exception {
        String status = "/clinicalStatus/coding/0/code";
        deliver("PPR^PC1", "PRB|AD||J45^Asthma^I10|P1", "NTE|1||Since childhood");
        deliver("PPR^PC2", "PRB|UC||X^Other|P1");
        assertThat(all("Condition", status)).containsExactly("active");

        deliver("PPR^PC2", segment("PRB", "1=UP", "4=P1", "9=20261201"));
        assertThat(all("Condition", status)).containsExactly("resolved");

        deliver("PPR^PC2", segment("PRB", "1=UP", "4=P1", "13=C^Confirmed", "14=A1^Active"));
        assertThat(all("Condition", status)).containsExactly("active");
        assertThat(all("Condition", "/abatementDateTime")).containsExactly("");

        deliver("PPR^PC3", "PRB|DE|||P1");
        assertThat(all("Condition", status)).containsExactly("");
        assertThat(all("Condition", "/verificationStatus/coding/0/code")).containsExactly("entered-in-error");
        assertThat(all("Condition", "/code/coding/0/code")).containsExactly("J45");
        assertThat(all("Condition", "/note/0/text")).containsExactly("Since childhood");
    }

    @Test
    void medicationOrderHasOneDosageForEachTiming() throws Exception {
        deliver(
                "RDE^O11",
                "ORC|NW|M1",
                "RXR|IV",
                segment("RXE", "2=8640^Prednisone^RXNORM", "3=5", "4=10", "5=mg", "6=TAB", "7=^With food", "10=30"),
                segment("TQ1", "3=BID", "6=3^d", "7=20261222", "12=S"),
                segment("TQ1", "2=2", "3=PRNQ6H", "10=If wheezing"),
                "RXR|PO");

        assertThat(all(MEDICATION, "/dosageInstruction/0/text"))
                .containsExactly("With food; Duration: 3 d; Followed by the next dosage");
        assertThat(all(MEDICATION, "/dosageInstruction/0/timing/repeat"))
                .containsExactly("{frequency:2,period:1,periodUnit:d,boundsPeriod:{start:2026-12-22}}");
        assertThat(all(MEDICATION, "/dosageInstruction/1").get(0))
                .contains("With food; Condition: If wheezing; Quantity: 2", "code:PO", "asNeededBoolean:true")
                .contains("doseRange:{low:{value:5,unit:mg},high:{value:10,unit:mg}}", "period:6,periodUnit:h");
        assertThat(all(MEDICATION, "/note")).containsExactly("[{text:Dosage form: TAB}]");
    }

    @ParameterizedTest
    @CsvSource({"DC, , stopped", "CA, IP, cancelled", "HD, , on-hold", "SC, CM, completed", "XO, , active"})
    void orderControlChangesStatusAndKeepsDosage(String control, String reported, String status) throws Exception {
        deliver("RDE^O11", "ORC|NW|M1", "RXE|^Q8H|723^Amoxicillin^RXNORM|500||mg");
        deliver("RDE^O11", "ORC|" + control + "|M1|F1||" + Objects.requireNonNullElse(reported, ""));

        assertThat(all(MEDICATION, "/status")).containsExactly(status);
        assertThat(all(MEDICATION, "/dosageInstruction/0/timing/repeat/period")).containsExactly("8");
        assertThat(all(MEDICATION, "/medicationCodeableConcept/coding/0/code")).containsExactly("723");
    }

    @ParameterizedTest
    @CsvSource({"QS, ''", "QM, ''", "Q5M, min", "QD, d"})
    void ambiguousRepeatPatternStaysText(String pattern, String unit) throws Exception {
        deliver("RDE^O11", "ORC|NW|M1", "RXE|^" + pattern + "|723^Amoxicillin^RXNORM|500||mg");

        assertThat(all(MEDICATION, "/dosageInstruction/0/timing/code/text")).containsExactly(pattern);
        assertThat(all(MEDICATION, "/dosageInstruction/0/timing/repeat/periodUnit"))
                .containsExactly(unit);
    }

    @Test
    void medicationsThatSharePlacerNumberStaySeparate() throws Exception {
        deliver("RDE^O11", "ORC|NW|M1|F1", "RXE||A", "ORC|NW|M1|F2", "RXE||B", "ORC|DC|M9");

        assertThat(all(MEDICATION, "/status")).containsExactly("active", "active");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            VXU^V04; RXA|0|1|20261201;                           RXA^1^5
            VXU^V04; RXA|0|1|||115;                              RXA^1^3
            VXU^V04; RXA|0|1|20261201||115|||||||||||||||NO;     RXA^1^20
            PPR^PC1; PRB|XX||J45;                                PRB^1^1
            PPR^PC1; PRB|AD;                                     PRB^1^3
            RDE^O11; ORC|NW|M1;                                  RXE^1
            RDE^O11; ORC|NW|M1@RXE||A@ORC|NW|M1@RXE||B;          ORC^1^2
            MDM^T11; TXA|1;                                      TXA^1^12
            MDM^T10; TXA|1|||||||||||D2|D1;                      OBX^1^5
            """)
    void rejectsMessageWhoseMeaningIsUnclear(String type, String segments, String location) throws Exception {
        assertThat(fixture.send(message(type, patient, segments.replace('@', '\r'))))
                .contains("MSA|AE|", "ERR||" + location + "|");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            VXU^V04; PD1||||||||||||Y@RXA|0|1|20261201||115;              Immunization
            PPR^PC1; PD1||||||||||||Y@PRB|AD||J45;                        Condition
            PPR^PC1; PRB|AD||J45||||||||||||||||||||||R;                  Condition
            RDE^O11; PD1||||||||||||Y@ORC|NW|M1@RXE||A;                   MedicationRequest
            RDE^O11; ORC|NW|M1||||||||||||||||||||||||||R@RXE||A;         MedicationRequest
            ADT^A28; PD1||||||||||||Y@NTE|1||Private;                     Communication
            MDM^T10; TXA|1|||||||||||D2|D1|||||R@OBX|1|TX|||Letter;       DocumentReference
            OUL^R21; PD1||||||||||||Y@OBR|1||F1|K@OBX|1|NM|K||4||||||F;   Observation
            ORU^R30; PD1||||||||||||Y@OBR|1||F1|K@OBX|1|NM|K||4||||||F;   Observation
            """)
    void labelsConfidentialContent(String type, String segments, String resource) throws Exception {
        deliver(type, segments.replace('@', '\r'));

        assertThat(all(resource, "/meta/security/0/code")).containsOnly("R");
    }

    @ParameterizedTest
    @CsvSource({
        "30, M30, 09:30, false",
        "30, '', 09:30, true",
        "1800, '', 09:30, false",
        "'', H2, 11:00, false",
        "'', '', 09:00, true"
    })
    void appointmentEndsAfterItsDuration(String amount, String timing, String end, boolean warns) throws Exception {
        String booking =
                message("SIU^S12", patient, segment("SCH", "1=A1", "9=" + amount, "11=^^" + timing + "^202701040900"));

        assertThat(fixture.send(booking).contains("ERR||SCH^1^9")).isEqualTo(warns);

        fixture.await(booking, "delivered");
        assertThat(all("Appointment", "/end")).containsExactly("2027-01-04T" + end + ":00+01:00");
    }

    @Test
    void noteAboutPatientIsStoredOnceAndOutsideIdentitySection() throws Exception {
        deliver("ADT^A08", "NTE|1||Takes warfarin");
        deliver("ORM^O01", "NTE|1||Takes warfarin", "ORC|NW|O1", segment("OBR", "4=MRI", "13=Pacemaker"));
        deliver("ORM^O01", "ORC|XO|O1", segment("OBR", "4=MRI"), "NTE|1||Call first");

        assertThat(all("Communication", "/payload/0/contentString")).containsExactly("Takes warfarin");
        assertThat(all("Patient", "").get(0)).doesNotContain("warfarin");
        assertThat(all("ServiceRequest", "/note"))
                .containsExactly("[{text:Clinical information: Pacemaker},{text:Call first}]");
    }

    @Test
    void relativeKeepsContactRole() throws Exception {
        deliver("ADT^A08", segment("NK1", "2=Weber^Max", "3=SPO", "7=C^Emergency contact", "15=M"));
        deliver("ADT^A08", segment("NK1", "2=Weber^Max", "3=SPO"));

        assertThat(all("RelatedPerson", "/relationship/0/coding/0/code")).containsExactly("SPO");
        assertThat(all("RelatedPerson", "/relationship/1/coding/0/code")).containsExactly("C");
    }

    @Test
    void mapsRaceEthnicityAndTimeOfBirth() throws Exception {
        deliverPid("ADT^A28", "198002031412", "10=2028-9^Asian~2039-6^Japanese~X^Local", "22=N");
        deliver("ADT^A31");

        assertThat(all("Patient", "/extension/0").get(0))
                .contains("us-core-race", "ombCategory", "2028-9", "detailed", "valueString:Asian, Japanese, Local");
        assertThat(all("Patient", "/extension/1/extension/0/valueCoding/code")).containsExactly("2186-5");
        assertThat(all("Patient", "/_birthDate/extension/0/valueDateTime"))
                .containsExactly("1980-02-03T14:12:00+01:00");

        deliverPid("ADT^A31", "198002040000", "10=\"\"");

        assertThat(all("Patient", "").get(0)).contains("us-core-ethnicity").doesNotContain("race", "_birthDate");
    }

    @Test
    void presentedCoverageReplacesOnlyTheSendersOwnList() throws Exception {
        deliver("ADT^A28", "IN1|1||P1|First", "IN1|2||P2|Second");
        fixture.deliver(message("ADT^A31", patient, "IN1|1||P3|Third").replace("|LAB|", "|CLINIC|"));
        deliver("ADT^A31", segment("IN1", "2=GOLD", "4=Fourth", "8=G7", "12=20260101", "17=SEL", "36=S1"));
        deliver("ADT^A31");

        assertThat(all("Patient", "/contained").get(0))
                .contains("Third", "Fourth", "subscriberId:S1", "value:G7", "code:self", "start:2026-01-01")
                .doesNotContain("First", "Second");
        assertThat(all("Patient", "/extension/0/valueReference/reference"))
                .containsExactly("#" + all("Patient", "/contained/0/id").get(0));

        deliver("ADT^A31", "IN1|1|\"\"");

        assertThat(all("Patient", "").get(0)).contains("Third").doesNotContain("Fourth");
    }

    @Test
    void mapsDoctorsOfPatientAndProcedure() throws Exception {
        deliver(
                "ADT^A08",
                segment("PD1", "3=Elm Practice^^77", "4=7^Roth^Eva"),
                segment("PR1", "3=X^Appendectomy", "8=8^Lind", "11=9^Berg"));

        assertThat(all("Patient", "/generalPractitioner").get(0)).contains("Elm Practice", "Eva Roth");
        assertThat(all("Procedure", "/performer").get(0)).contains("Anesthesiologist", "Lind", "Surgeon", "Berg");
    }
}
