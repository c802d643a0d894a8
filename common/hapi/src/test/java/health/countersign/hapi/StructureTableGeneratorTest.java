package health.countersign.hapi;

import static org.assertj.core.api.Assertions.assertThat;

import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.context.support.DefaultProfileValidationSupport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class StructureTableGeneratorTest {
    private static final Path TABLE = Path.of("../fhir/src/main/resources/health/countersign/fhir/r4.txt");

    @Test
    void tableMatchesHl7Definitions() throws IOException {
        XmlParserLimits.raise(); // HAPI keeps its first XML parser factory for all tests in this JVM
        String lines =
                new StructureTableGenerator(new DefaultProfileValidationSupport(FhirContext.forR4Cached())).lines();

        if (Boolean.getBoolean("writeTable")) {
            Files.writeString(TABLE, lines);
        }

        assertThat(Files.readString(TABLE).equals(lines))
                .as("same lines; -DwriteTable=true writes them, and git diff shows what differs")
                .isTrue();
    }
}
