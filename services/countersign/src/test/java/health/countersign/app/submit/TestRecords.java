package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.records.FhirFileContents;
import health.countersign.app.records.FhirFileReader;
import health.countersign.app.records.SourceEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** FHIR records for tests. */
final class TestRecords {
    private static final Path PATIENTS = Path.of("../../infra/lab/src/main/resources/patients");

    private TestRecords() {}

    /** Returns the demo patients, with one list of entries for each. */
    static List<List<SourceEntry>> bundled() throws IOException {
        try (Stream<Path> files = Files.list(PATIENTS)) {
            return files.sorted().map(TestRecords::read).toList();
        }
    }

    /** Returns the entries of a file or of a folder's files, and asserts that all of them are readable. */
    static List<SourceEntry> read(Path folder) {
        FhirFileContents records = FhirFileReader.read(List.of(folder), InputStream.nullInputStream());
        assertThat(records.failures()).isEmpty();
        return records.entries();
    }
}
