package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.records.FhirFileContents;
import health.countersign.app.records.FhirFileReader;
import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.ScratchSpace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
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

    /** Plans an import of the entries, and returns the resources of each part. */
    static List<List<SourceResourceHistory>> parts(List<SourceEntry> entries) {
        List<List<SourceResourceHistory>> parts = new ArrayList<>();
        try (ScratchSpace space = new ScratchSpace(ScratchSpace.defaultDirectory())) {
            ImportPlan plan = new ImportPlan(ImportInput.of(entries, space));
            LongStream.rangeClosed(1, plan.groupCount())
                    .forEach(group -> plan.forEachPart(
                            group,
                            members -> parts.add(plan.load(group, members).resources())));
        }
        return parts;
    }

    /** Returns the resources of all parts of an import of the folder. */
    static List<SourceResourceHistory> resources(Path folder) {
        return parts(read(folder)).stream().flatMap(List::stream).toList();
    }

    /** Returns the entries of a file or of a folder's files, and asserts that all of them are readable. */
    static List<SourceEntry> read(Path folder) {
        FhirFileContents records = FhirFileReader.read(List.of(folder), InputStream.nullInputStream());
        assertThat(records.failures()).isEmpty();
        return records.entries();
    }
}
