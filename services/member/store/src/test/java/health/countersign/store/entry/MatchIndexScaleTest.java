package health.countersign.store.entry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.processes.LongRunning;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how many Patients one lookup compares. The test uses a large population in which some names and birth dates
 * are much more common than others.
 */
@LongRunning
class MatchIndexScaleTest {
    private static final int PATIENTS = 100_000;

    private final Random random = new Random(44);

    @Test
    void aLookupAmong100000PatientsComparesFewerThan500(@TempDir Path directory) throws Exception {
        List<JsonNode> patients = Stream.generate(this::patient).limit(PATIENTS).toList();
        IntSummaryStatistics compared = new IntSummaryStatistics();
        try (Database database =
                Database.open(ReadModelDatabaseSettings.sqlite(directory.resolve("view.db"), Durability.PROCESS))) {
            TestStoreFactory.run(database, session -> addKeys(new PatientSimilarityIndex(session), patients));

            for (int number = 0; number < PATIENTS; number += 100) {
                NormalizedPatientProfile wanted = NormalizedPatientProfile.of(patients.get(number));
                Set<Version> candidates =
                        database.read(session -> new PatientSimilarityIndex(session).candidates(wanted));
                assertThat(candidates).contains(new Version(number + 1, 0));
                compared.accept(candidates.size());
            }
        }

        System.out.println("Patients compared per lookup: " + compared);
        assertThat(compared.getMax()).isLessThan(500);
    }

    /**
     * Adds the Patients' lookup keys to the index, without storing the Patient resources. This is enough for the test,
     * because a lookup selects its candidates by key alone.
     */
    private static void addKeys(PatientSimilarityIndex index, List<JsonNode> patients) {
        for (int number = 0; number < patients.size(); number++) {
            index.addKeys(new Version(number + 1, 0), NormalizedPatientProfile.of(patients.get(number)));
        }
    }

    /** Generates a Patient. One in twenty has the default birth date January 1, 1970. */
    private JsonNode patient() {
        LocalDate born = random.nextInt(20) == 0
                ? LocalDate.of(1970, 1, 1)
                : LocalDate.of(1930, 1, 1).plusDays(random.nextInt(33_000));
        ObjectNode patient = PatientFixture.patient(name(1_000), name(20_000), born.toString());
        patient.putArray("address").addObject().put("postalCode", "04%03d".formatted(random.nextInt(200)));
        return patient;
    }

    /**
     * Returns an invented name from a pool of the given size. Names early in the pool are much more frequent than later
     * ones.
     */
    private String name(int poolSize) {
        Random letters = new Random(poolSize * 7_919L * (1 + (int) (poolSize * Math.pow(random.nextDouble(), 2))));
        return IntStream.range(0, 4)
                .mapToObj(syllable ->
                        "" + "bdfghjklmnprstvz".charAt(letters.nextInt(16)) + "aeiou".charAt(letters.nextInt(5)))
                .collect(Collectors.joining());
    }
}
