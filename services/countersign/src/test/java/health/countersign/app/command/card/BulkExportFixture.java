package health.countersign.app.command.card;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;

/** Writes a FHIR bulk export with one NDJSON file for each type. Each patient's resources are spread over all files. */
final class BulkExportFixture {
    private static final String PATIENT =
            "{\"resourceType\":\"Patient\",\"id\":\"p%d\",\"name\":[{\"family\":\"Secret\"}]}";
    private static final String ENCOUNTER = "{\"resourceType\":\"Encounter\",\"id\":\"e%d\",\"status\":\"finished\","
            + "\"class\":{\"code\":\"AMB\"},\"subject\":{\"reference\":\"Patient/p%<d\"}}";
    private static final String OBSERVATION = "{\"resourceType\":\"Observation\",\"id\":\"o%d\",\"status\":\"final\","
            + "\"code\":{\"text\":\"note\"},\"subject\":{\"reference\":\"Patient/p%d\"},"
            + "\"encounter\":{\"reference\":\"Encounter/e%<d\"},\"valueString\":\"%s\"}";

    private BulkExportFixture() {}

    /**
     * Writes the export, and returns its number of resources. Observation {@code n} belongs to patient {@code n %
     * patients}.
     *
     * @param textLength the length of each Observation's value
     */
    static int write(Path folder, int patients, int observations, int textLength) throws IOException {
        String text = "x".repeat(textLength);
        Files.createDirectories(folder);
        writeLines(folder.resolve("Patient.ndjson"), patients, PATIENT::formatted);
        writeLines(folder.resolve("Encounter.ndjson"), patients, ENCOUNTER::formatted);
        writeLines(
                folder.resolve("Observation.ndjson"), observations, n -> OBSERVATION.formatted(n, n % patients, text));
        return 2 * patients + observations;
    }

    private static void writeLines(Path file, int count, IntFunction<String> line) throws IOException {
        try (Writer writer = Files.newBufferedWriter(file)) {
            for (int n = 0; n < count; n++) {
                writer.write(line.apply(n) + "\n");
            }
        }
    }
}
