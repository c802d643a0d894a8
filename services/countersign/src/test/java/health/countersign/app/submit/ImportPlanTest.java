package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.ScratchSpace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportPlanTest {
    @TempDir
    private Path folder;

    @Test
    @Tag("campaign")
    void splitsVeryLargePatientIntoPartsThatAllHaveThePatient() throws IOException {
        Files.writeString(folder.resolve("a.ndjson"), "{\"resourceType\":\"Patient\",\"id\":\"p\"}");
        String flag = "{\"resourceType\":\"Flag\",\"id\":\"f%d\",\"subject\":{\"reference\":\"Patient/p\"}}";
        Files.write(
                folder.resolve("b.ndjson"),
                IntStream.range(1, ImportPlan.MAX_PART_MEMBERS)
                        .mapToObj(flag::formatted)
                        .toList());
        Files.writeString(
                folder.resolve("b.ndjson"),
                "{\"resourceType\":\"Medication\",\"id\":\"m\"}",
                StandardOpenOption.APPEND);

        List<List<SourceResourceHistory>> parts = TestRecords.parts(TestRecords.read(folder));

        assertThat(parts).extracting(List::size).containsExactly(ImportPlan.MAX_PART_MEMBERS, 2);
        assertThat(parts.get(1)).extracting(each -> each.latest().name()).containsOnly("Medication/m", "Patient/p");
    }

    @Test
    void generatesSameFullUrlsOnDiskAsInMemory(@TempDir Path temp) throws IOException {
        String entries = "{\"resourceType\":\"Patient\"}\n" + "{\"resourceType\":\"Flag\"}\n".repeat(2);
        Files.writeString(folder.resolve("a.ndjson"), entries);
        Files.writeString(folder.resolve("b.ndjson"), entries + "{\"resourceType\":\"Flag\",\"id\":\"f\"}");

        try (ScratchSpace space = new ScratchSpace(temp)) {
            List<SourceEntry> stored = ImportInput.read(
                            List.of(folder), InputStream.nullInputStream(), space, StageProgress.silent())
                    .readEntries()
                    .toList();

            assertThat(stored).isEqualTo(TestRecords.read(folder));
        }
    }
}
