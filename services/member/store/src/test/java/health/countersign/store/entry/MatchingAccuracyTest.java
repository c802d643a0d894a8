package health.countersign.store.entry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.MatchGrade;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.processes.SampleDataLocator;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.entry.PatientSimilarityIndex.Hit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the accuracy of patient matching (candidate selection and scoring together) on public test sets.
 * docs/patients/reference.md describes the method.
 */
class MatchingAccuracyTest {
    private static final String COMMA_OUTSIDE_QUOTES = ",(?=([^\"]*\"[^\"]*\")*[^\"]*$)";

    @TempDir
    private Path directory;

    private Database database;

    @BeforeEach
    void open() throws Exception {
        database = Database.open(ReadModelDatabaseSettings.sqlite(directory.resolve("view.db"), Durability.PROCESS));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    @Tag("campaign")
    void listsMostFebrlPairsAndFewStrangersWithoutIdentifiers() throws IOException {
        List<JsonNode> patients = Stream.concat(rows("dataset4a.csv").stream(), rows("dataset4b.csv").stream())
                .map(MatchingAccuracyTest::febrlPatient)
                .toList();
        store(patients);

        Map<Boolean, Long> pairs = database.read(session -> new DuplicateCandidateTable(session)
                .page(Optional.empty(), Integer.MAX_VALUE).stream()
                        .collect(Collectors.partitioningBy(
                                pair -> patients.get(PatientFixture.number(pair.card()))
                                        .get("id")
                                        .equals(patients.get(PatientFixture.number(pair.other()))
                                                .get("id")),
                                Collectors.counting())));

        System.out.printf("FEBRL 4: %d pairs and %d strangers listed%n", pairs.get(true), pairs.get(false));
        assertThat(pairs.get(true)).isGreaterThanOrEqualTo(4_750);
        assertThat(pairs.get(false)).isLessThanOrEqualTo(25);
    }

    @ParameterizedTest
    @CsvSource({"false, 105", "true, 120"})
    void listsMostCdcMatchesAndIsCertainOnlyByIdentifier(boolean withSsn, long minimum) throws IOException {
        store(rows("nbs_seed.csv").stream().map(row -> cdcPatient(row, withSsn)).toList());
        Map<String, Long> listed = new HashMap<>();

        for (Map<String, String> row : rows("better_test.csv")) {
            JsonNode patient = cdcPatient(row, withSsn);
            List<Hit> hits = database.read(
                    session -> new PatientSimilarityIndex(session).find(NormalizedPatientProfile.of(patient)));
            if (hits.stream()
                    .anyMatch(hit -> hit.patient().id().equals(patient.get("id").asText()))) {
                listed.merge(row.get("Expected Result"), 1L, Long::sum);
            }
            assertThat(hits)
                    .filteredOn(hit -> hit.match().grade() == MatchGrade.CERTAIN)
                    .allSatisfy(hit -> assertThat(hit.patient().search().of("identifier"))
                            .anyMatch(identifier -> withSsn && identifier.startsWith(row.get("SSN") + "\t")));
        }

        System.out.printf("CDC, SSN %b: listed %s%n", withSsn, listed);
        assertThat(listed.get("match")).isGreaterThanOrEqualTo(minimum);
    }

    private void store(List<JsonNode> patients) {
        TestStoreFactory.run(database, session -> new PatientFixture(session).putEachOnItsOwnCard(patients));
    }

    private static JsonNode febrlPatient(Map<String, String> row) {
        String born = row.get("date_of_birth").replaceFirst("(\\d{4})(\\d\\d)(\\d\\d)", "$1-$2-$3");
        ObjectNode patient = PatientFixture.patient(row.get("given_name"), row.get("surname"), validDate(born))
                .put("id", row.get("rec_id").split("-", -1)[1]);
        address(patient, row.get("suburb"), row.get("postcode"))
                .putArray("line")
                .add(row.get("street_number") + " " + row.get("address_1"))
                .add(row.get("address_2"));
        return patient;
    }

    /**
     * Converts a row of the CDC test set to a Patient. The maiden name is omitted, because every person in the set has
     * one and including it would make most matches too easy.
     */
    private static JsonNode cdcPatient(Map<String, String> row, boolean withSsn) {
        ObjectNode patient = PatientFixture.patient(row.get("FIRST"), row.get("LAST"), validDate(row.get("BIRTHDATE")))
                .put("id", row.get("Match Id"));
        patient.withObject("/name/0").putArray("suffix").add(row.get("SUFFIX"));
        patient.put("gender", Map.of("F", "female", "M", "male").getOrDefault(row.get("GENDER"), "unknown"));
        address(patient, row.get("CITY"), row.get("ZIP")).putArray("line").add(row.get("ADDRESS"));
        if (withSsn && !row.get("SSN").isEmpty()) {
            patient.putArray("identifier")
                    .addObject()
                    .put("system", "http://hl7.org/fhir/sid/us-ssn")
                    .put("value", row.get("SSN"));
        }
        return patient;
    }

    private static ObjectNode address(ObjectNode patient, String city, String postalCode) {
        return patient.putArray("address").addObject().put("city", city).put("postalCode", postalCode);
    }

    /**
     * Returns the date, or an empty string if it is not in FHIR's format. The server rejects such a date, so a sender
     * would have to omit it.
     */
    private static String validDate(String date) {
        return date.matches("\\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\\d|3[01]))?)?") ? date : "";
    }

    private static List<Map<String, String>> rows(String file) throws IOException {
        List<String> lines = Files.readAllLines(SampleDataLocator.sharedPath("samples/matching/" + file));
        List<String> columns = cells(lines.get(0).replace("\uFEFF", ""));
        return lines.stream()
                .skip(1)
                .map(MatchingAccuracyTest::cells)
                .map(cells -> columns.stream()
                        .collect(Collectors.toMap(column -> column, column -> cells.get(columns.indexOf(column)))))
                .toList();
    }

    private static List<String> cells(String line) {
        return Arrays.stream(line.split(COMMA_OUTSIDE_QUOTES, -1))
                .map(cell -> cell.replace("\"", "").strip())
                .toList();
    }
}
