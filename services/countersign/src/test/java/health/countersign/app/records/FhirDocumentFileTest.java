package health.countersign.app.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads a file that contains a Bundle of type {@code document}. */
class FhirDocumentFileTest {
    @Test
    void readsResourcesAndReportsWhatTheImportDoesNotPreserve() {
        String document = """
                {"resourceType":"Bundle","type":"document","timestamp":"2026-01-01T10:00:00Z","entry":[
                 {"resource":{"resourceType":"Composition","confidentiality":"V"}},
                 {"resource":{"resourceType":"Patient"}}]}
                """;

        FhirFileContents contents =
                FhirFileReader.read(List.of(Path.of("-")), new ByteArrayInputStream(document.getBytes(UTF_8)));

        assertThat(contents.entries()).extracting(SourceEntry::type).containsExactly("Composition", "Patient");
        assertThat(contents.failures()).isEmpty();
        assertThat(contents.ignored())
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("left out: Bundle.timestamp."),
                        warning -> assertThat(warning).contains("does not restrict its resources"));
    }
}
