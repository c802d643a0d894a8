package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.processes.RepositoryFiles;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a hospital that sends its full records every night for a week. The server must sign a new version only for the
 * resources that have changed.
 */
@Tag("campaign")
class NightlyExportTest {
    private static final Path PATIENTS = RepositoryFiles.resolve("infra/lab/src/main/resources/patients");
    private static final String HOSPITAL = "hospital-a";
    private static final int NIGHTS = 7;
    private static final int CHANGES = 9;

    private final Random random = new Random(34);

    @TempDir
    private Path directory;

    private static List<List<ObjectNode>> records(BundleTestDriver driver) throws Exception {
        List<List<ObjectNode>> records = new ArrayList<>();
        try (Stream<Path> files = Files.list(PATIENTS)) {
            for (Path file : files.sorted().toList()) {
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    JsonNode bundle = FhirJsonCodec.read(in.readAllBytes());
                    records.add(StreamSupport.stream(bundle.path("entry").spliterator(), false)
                            .map(ObjectNode.class::cast)
                            .filter(entry -> driver.writes(
                                    HOSPITAL, entry.at("/request/url").asText()))
                            .toList());
                }
            }
        }
        return records;
    }

    @Test
    void storesEachEntryOnceInItsLatestVersion() throws Exception {
        try (BundleTestDriver driver = new BundleTestDriver(directory)) {
            List<List<ObjectNode>> records = records(driver);
            Map<String, Integer> versions = new HashMap<>();
            for (int night = 1; night <= NIGHTS; night++) {
                for (List<ObjectNode> entries : records) {
                    List<String> expected = new ArrayList<>();
                    for (ObjectNode entry : entries) {
                        boolean changes = night == 1 || random.nextInt(entries.size()) < CHANGES;
                        if (changes) {
                            entry.withObject("/resource/text")
                                    .put("status", "generated")
                                    .put("div", "<div xmlns=\"http://www.w3.org/1999/xhtml\">" + night + "</div>");
                            versions.merge(entry.path("fullUrl").asText().substring(9), 1, Integer::sum);
                        }
                        expected.add(changes ? "written" : "200 unchanged");
                    }
                    assertThat(driver.send(HOSPITAL, entries)).isEqualTo(expected);
                }
            }

            assertThat(driver.stored("clinic", "/id")).hasSize(versions.size()).allSatisfy(entry -> {
                String[] fields = entry.split(" ", -1);
                assertThat(fields[2]).isEqualTo("v" + versions.get(fields[1]));
            });
        }
    }
}
