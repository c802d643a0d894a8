package health.countersign.app.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads a file that contains a Bundle of type {@code document}. */
class FhirDocumentFileTest {
    @Test
    void labelsTheResourcesOfARestrictedDocumentAndKeepsItsBytes() {
        String document = """
                {"resourceType":"Bundle","type":"document","timestamp":"2026-01-01T10:00:00Z","entry":[
                 {"resource":{"resourceType":"Composition","confidentiality":"V"}},
                 {"resource":{"resourceType":"Patient"}}]}
                """;

        FhirFileContents contents =
                FhirFileReader.read(List.of(Path.of("-")), new ByteArrayInputStream(document.getBytes(UTF_8)));

        assertThat(contents.entries()).extracting(SourceEntry::type).containsExactly("Composition", "Patient");
        assertThat(contents.failures()).isEmpty();
        assertThat(labels(contents)).containsExactly("V", "");
        assertThat(contents.documents())
                .extracting(source -> source.document().content())
                .containsExactly(Bytes.of(document.getBytes(UTF_8)));
    }

    @Test
    void documentDoesNotExtendToTheRestOfItsFile() {
        String document = """
        {"resourceType":"Bundle","type":"document","meta":{"security":[{"code":"R"}]},\
        "entry":[{"resource":{"resourceType":"Composition"}}]}""";
        byte[] file = (document + "\n{\"resourceType\":\"Condition\"}").getBytes(UTF_8);

        FhirFileContents contents = FhirFileReader.read(List.of(Path.of("-")), new ByteArrayInputStream(file));

        assertThat(labels(contents)).containsExactly("R", "");
        assertThat(contents.documents().get(0).document().content()).isEqualTo(Bytes.of(document.getBytes(UTF_8)));
    }

    private static Stream<String> labels(FhirFileContents contents) {
        return contents.entries().stream()
                .map(entry -> ConfidentialityCodes.ofResource(FhirJsonCodec.read(entry.body()))
                        .orElse(""));
    }
}
