package health.countersign.app.submit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.records.FhirFileReader;
import health.countersign.app.records.FhirRecords;
import health.countersign.app.records.SourceEntry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** FHIR records for tests. */
final class TestRecords {
    private static final Path PATIENTS = Path.of("../../infra/lab/src/main/resources/patients");

    private TestRecords() {}

    /** The patients of the demo, one list of entries for each. */
    static List<List<SourceEntry>> bundled() {
        try (Stream<Path> files = Files.list(PATIENTS)) {
            return files.sorted().map(TestRecords::read).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<SourceEntry> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return FhirFileReader.readFile(file.getFileName().toString(), in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The entries of a folder's files, all of which can be read. */
    static List<SourceEntry> folder(Path folder) {
        FhirRecords records = FhirFileReader.read(List.of(folder), InputStream.nullInputStream());
        assertThat(records.failures()).isEmpty();
        return records.entries();
    }

    /** The entries of a bundle written as JSON. */
    static List<SourceEntry> of(String json) {
        try (InputStream in =
                new java.io.ByteArrayInputStream(json.replace('\'', '"').getBytes(UTF_8))) {
            return FhirFileReader.readFile("test.json", in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
