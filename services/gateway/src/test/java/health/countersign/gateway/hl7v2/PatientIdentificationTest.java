package health.countersign.gateway.hl7v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that messages never reach the wrong patient, and that routine corrections of demographics are accepted. */
@Tag("campaign")
class PatientIdentificationTest {
    private static final String ODILE = "Ferrante^Odile||19840517|F";
    private static final String RESULT = "OBR|1||A|Panel\rOBX|1|NM|K||7.1||||||F";
    private static final String VISIT = "PV1|1|E|||||||||||||||||V1";
    private static final AtomicInteger PATIENTS = new AtomicInteger();

    private static GatewayFixture fixture;

    private final String mrn = "P" + PATIENTS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterAll
    static void stop() {
        fixture.vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({
        "ORU^R01, Kessling^Bruno|||M, recorded sex differs.",
        "ORU^R01, Ferrante^Sabine||19840517|F, The given names differ.",
        "ORU^R01, Ferrante^Odile||19840517|M, recorded sex differs.",
        "ORU^R01, Ferrante^Odile||19571102|F, The birth dates differ.",
        "ORU^R01, Kessling^Odile|||F, The family names differ.",
        "ADT^A01, Ferrante^Odile||19571102|F, The birth dates differ.",
        "ADT^A08, Ferrante^Remy||19840517|M, The given names differ.",
        "ADT^A31, Kessling^Bruno||19840517|M, The family names differ.",
        "ADT^A40, Kessling^Bruno||19490101|M, recorded sex differs.",
        "DFT^P03, Ferrante^Sabine||19840517|F, The given names differ."
    })
    void holdsMessageAboutAnotherPersonWithoutBlockingThePatient(String type, String person, String finding)
            throws IOException {
        fixture.deliver(message("ADT^A04", ODILE), GatewayFixture.message("ADT^A04", mrn + "old"));
        String stranger = message(
                type, person, RESULT, "MRG|" + mrn + "old^^^HOSPA&2.999.1&ISO^MR", "FT1|1|T1||20261222||CG|99213");

        fixture.send(type.startsWith("DFT") ? "bills" : "care", stranger.getBytes(UTF_8));

        assertThat(fixture.await(stranger, "refused").path("reason").asText())
                .startsWith("patient-mismatch")
                .contains(finding, "correct and resend it");
        assertThat(values("Observation", "")).isEmpty();
        assertThat(values("Patient", "/name/0/given/0")).containsExactly("Odile");
        fixture.deliver(message("ORU^R01", ODILE, RESULT));
    }

    @ParameterizedTest
    @CsvSource({
        "999-99-9999, Ferrante^Odile||19840517|F, Kessling^Bruno||19840517|M",
        "000000000, Ferrante^Odile||19840517|F, Unknown^Tango|||F",
        "POLICY1, Ferrante^Odile||19840517|F, Ferrante^Sabine||19840517|F",
        "POLICY2, Ferrante^Baby Girl||20261220|F, Ferrante^Sabine||20261220|F"
    })
    void registersNewPatientWhenOnlyASecondaryIdentifierIsShared(String shared, String first, String second)
            throws IOException {
        String secondary = "^MR~" + shared + "^^^&2.999.7&ISO||";
        String result = message("ORU^R01", second, RESULT).replace(mrn + "^^^HOSPA&2.999.1", mrn + "lab^^^&2.999.2");

        fixture.deliver(message("ADT^A04", first).replace("^MR||", secondary));
        fixture.deliver(result.replace("^MR||", secondary));

        assertThat(values("Observation", "")).isEmpty();
        assertThat(fixture.service.of(mrn + "lab", "Observation")).hasSize(1);
    }

    @Test
    void holdsMessageWhoseOnlyIdentifierIsAPlaceholder() throws IOException {
        String message = GatewayFixture.message("ORU^R01", "000000000", RESULT);

        fixture.send(message);

        assertThat(fixture.await(message, "refused").path("reason").asText()).startsWith("patient-placeholder");
        assertThat(fixture.service.of("000000000", "Patient")).isEmpty();
    }

    @Test
    void deliversTheOtherPatientsOfAMessageThatHasOneMismatch() throws IOException {
        fixture.deliver(message("ADT^A04", ODILE));
        String secondPid = "PID|2||" + mrn + "b^^^HOSPA&2.999.1&ISO^MR||Tamm^Ilse||19660101|F";
        String message = message("ORU^R01", "Kessling^Bruno|||M", RESULT, secondPid, RESULT);

        fixture.send(message);

        fixture.await(message, "refused");
        assertThat(values("Observation", "")).isEmpty();
        assertThat(fixture.service.of(mrn + "b", "Observation")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "Unknown^Kilo||19000101|U",
        "Doe^Jane|||F",
        "Trauma^Tango||19861227|F",
        "Kessling^Baby Girl||19840517|F",
        "Kessling^Odile||19840517|F",
        "Ferante^Odlie||19840517|F",
        "Ferrante^Odile||19571102|F",
        "Ferrante^Odile||19840517|M"
    })
    void appliesDailyCorrectionAndDeliversLaterResults(String registered) throws IOException {
        fixture.deliver(message("ADT^A04", registered), message("ADT^A08", ODILE), message("ORU^R01", ODILE, RESULT));

        assertThat(values("Patient", "/name/0/family")).containsExactly("Ferrante");
        assertThat(values("Patient", "/birthDate")).containsExactly("1984-05-17");
        assertThat(values("Patient", "/gender")).containsExactly("female");
        assertThat(values("Observation", "")).hasSize(1);
    }

    @Test
    void acceptsAnotherGivenNameWhenTheUpdateAlsoListsTheStoredOne() throws IOException {
        fixture.deliver(message("ADT^A04", ODILE), message("ADT^A08", "Ferrante^Remy~Ferrante^Odile||19840517|M"));

        assertThat(values("Patient", "/name/0/given/0")).containsExactly("Remy");
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSE^Odile||19840517|F, hospital-b: not this one",
        "Unknown^Kilo||19000101|U, real name with a placeholder name"
    })
    void deliversVisitAndResultsDespiteARefusedDemographicUpdate(String person, String cause) throws IOException {
        fixture.deliver(message("ADT^A31", ODILE));
        String update = message("ADT^A01", person, VISIT);

        fixture.send(update);
        fixture.deliver(message("ORU^R01", person, RESULT));

        assertThat(fixture.await(update, "refused").path("reason").asText())
                .startsWith("patient-not-updated")
                .contains(cause);
        assertThat(values("Patient", "/name/0/family")).containsExactly("Ferrante");
        assertThat(values("Encounter", "/status")).containsExactly("in-progress");
        assertThat(values("Observation", "")).hasSize(1);
    }

    @Test
    void declaresNewRegistrationOnlyWhenTheEventReasonSaysSo() throws IOException {
        fixture.deliver(message("ADT^A04", ODILE).replace("\rPID", "\rEVN||||01\rPID"));
        assertThat(fixture.service.newRegistrations).hasValue(0);

        fixture.deliver(message("ORU^R01", ODILE, RESULT).replace("\rPID", "\rEVN||||NEWREG\rPID"));

        assertThat(fixture.service.newRegistrations).hasValue(1);
    }

    /**
     * Builds an HL7 v2 message about this test's patient, with the given demographics.
     *
     * @param person PID-5 to PID-8, from name to sex
     */
    private String message(String type, String person, String... segments) {
        return GatewayFixture.message(type, mrn, segments).replace("Weber^Anna||19800203|F", person);
    }

    private List<String> values(String type, String pointer) {
        return fixture.service.of(mrn, type).stream()
                .map(resource -> resource.at(pointer).asText())
                .toList();
    }
}
