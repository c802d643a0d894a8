package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a FHIR write is never stored on the wrong patient's card, and that reviewers approve routine corrections
 * of demographics.
 */
class PatientIdentificationTest {
    private static final String HOSPITAL = "hospital-a";
    private static final String MRN = "urn:example:mrn";
    private static final String ODILE = "Ferrante Odile 1984-05-17 female";
    private static final String TWIN = "Ferrante Remy 1984-05-17 male";
    private static final String STRANGER = "Kessling Bruno 1984-05-17 male";

    private BundleTestDriver driver;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        driver = new BundleTestDriver(directory);
    }

    @AfterEach
    void stop() {
        driver.close();
    }

    @Test
    void rejectsConditionThatMatchesAnotherPersonTogetherWithTheResults() {
        put("odile", patient("41", ODILE));

        for (ObjectNode entry : List.of(createUnlessExists("41", TWIN), updateWhere("41", TWIN))) {
            assertThat(driver.send(HOSPITAL, List.of(entry, resultOf(entry))))
                    .satisfiesExactly(
                            patient -> assertThat(patient).startsWith("409 patient-mismatch"),
                            result -> assertThat(result).startsWith("422 patient-unknown"));
        }

        assertThat(driver.stored(HOSPITAL, "/name/0/given/0")).containsExactly("Patient Odile v1");
    }

    @Test
    void rejectsSecondPersonWithTheSameConditionInOneBundle() {
        ObjectNode twin = createUnlessExists("41", TWIN);

        List<String> responses = driver.send(HOSPITAL, List.of(createUnlessExists("41", ODILE), twin, resultOf(twin)));

        assertThat(responses.get(1)).startsWith("409 patient-mismatch");
        assertThat(driver.stored(HOSPITAL, "/name/0/given/0")).containsExactly("Patient Odile v1");
    }

    @Test
    void opensAnotherCardWhenASourceUrlIsReusedForAnotherPerson() {
        String url = "https://ward.example/fhir/Patient/1";
        driver.send(HOSPITAL, List.of(BundleTestDriver.post(url, patient("41", ODILE))));
        ObjectNode stranger = BundleTestDriver.post(url, patient("42", STRANGER));

        assertThat(driver.send(HOSPITAL, List.of(stranger, resultOf(stranger)))).containsExactly("written", "written");

        assertThat(driver.stored(HOSPITAL, "/name/0/given/0")).contains("Patient Odile v1", "Patient Bruno v1");
    }

    @Test
    void placeholderIdentifierSelectsNobody() {
        put("odile", patient("000000000", ODILE));
        put("unknown", patient("000000000", "Unknown Kilo 1900-01-01 female"));
        JsonNode result = observation("{'identifier':{'system':'" + MRN + "','value':'000000000'}}");

        assertThat(driver.send(HOSPITAL, List.of(BundleTestDriver.post(uuid(), result)))
                        .get(0))
                .startsWith("422 patient-unknown");
        assertThat(driver.card(HOSPITAL, "Patient", "unknown")).isNotEqualTo(driver.card(HOSPITAL, "Patient", "odile"));
    }

    @Test
    void linkDoesNotPutAnotherPersonOnTheCard() {
        put("odile", patient("41", ODILE));
        ObjectNode stranger = patient("41", STRANGER);
        stranger.putArray("link").add(json("{'other':{'reference':'Patient/odile'},'type':'seealso'}"));

        put("bruno", stranger);

        assertThat(driver.card(HOSPITAL, "Patient", "bruno")).isNotEqualTo(driver.card(HOSPITAL, "Patient", "odile"));
    }

    @Test
    void reviewersRefuseVersionThatIsAnotherPersonOrAnAlias() {
        put("odile", patient("41", ODILE));

        assertThat(put("odile", patient("41", STRANGER))).contains("patient-second");
        assertThat(put("odile", patient("41", "Unknown Kilo 1900-01-01 unknown")))
                .contains("patient-second");
    }

    @Test
    void reviewersApproveDailyCorrections() {
        List<String> registered = List.of(
                "Unknown Kilo 1900-01-01 unknown",
                "Doe Jane 1990-01-01 female",
                "Kessling Babygirl 1984-05-17 female",
                "Kessling Odile 1984-05-17 female",
                "Ferrante Odile 1957-11-02 female",
                "Ferrante Odile 1984-05-17 male");
        for (int i = 0; i < registered.size(); i++) {
            String mrn = "4" + i;
            put("p" + i, patient(mrn, registered.get(i)));
            ObjectNode update = updateWhere(mrn, ODILE);

            assertThat(driver.send(HOSPITAL, List.of(update, resultOf(update))))
                    .as(registered.get(i))
                    .containsExactly("written", "written");
        }

        assertThat(driver.stored(HOSPITAL, "/name/0/family", "/birthDate", "/gender"))
                .filteredOn(entry -> entry.startsWith("Patient"))
                .hasSameSizeAs(registered)
                .containsOnly("Patient Ferrante 1984-05-17 female v2");
    }

    private String put(String id, ObjectNode patient) {
        return driver.send(
                        HOSPITAL,
                        List.of(BundleTestDriver.request("PUT", uuid(), patient.put("id", id), "Patient/" + id)))
                .get(0);
    }

    private static ObjectNode createUnlessExists(String mrn, String person) {
        ObjectNode entry = BundleTestDriver.post(uuid(), patient(mrn, person));
        entry.withObject("/request").put("ifNoneExist", "identifier=" + MRN + "|" + mrn);
        return entry;
    }

    private static ObjectNode updateWhere(String mrn, String person) {
        return BundleTestDriver.request("PUT", uuid(), patient(mrn, person), "Patient?identifier=" + MRN + "|" + mrn);
    }

    private static ObjectNode resultOf(ObjectNode entry) {
        return BundleTestDriver.post(
                uuid(), observation("{'reference':'" + entry.path("fullUrl").asText() + "'}"));
    }

    private static ObjectNode observation(String subject) {
        return json("{'resourceType':'Observation','status':'final','code':{'text':'K'},'subject':" + subject + "}")
                .deepCopy();
    }

    /**
     * Builds a Patient with the given medical record number.
     *
     * @param person family name, given name, birth date and sex, separated by spaces
     */
    private static ObjectNode patient(String mrn, String person) {
        String[] parts = person.split(" ", -1);
        return json("""
                {'resourceType':'Patient','identifier':[{'system':'%s','value':'%s'}],
                 'name':[{'family':'%s','given':['%s']}],'birthDate':'%s','gender':'%s'}
                """.formatted(MRN, mrn, parts[0], parts[1], parts[2], parts[3]))
                .deepCopy();
    }

    private static JsonNode json(String text) {
        return FhirJsonCodec.read(text.replace('\'', '"').getBytes(UTF_8));
    }

    private static String uuid() {
        return "urn:uuid:" + UUID.randomUUID();
    }
}
