package health.countersign.server.page;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.SampleDataLocator;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the record page's FHIR readers under Node. */
class FhirReadingTest {
    /** The table that the Java reader is also tested against. */
    private static final Path READINGS =
            Path.of("../fhir/src/test/resources/health/countersign/fhir/reading/readings.json");

    @TempDir
    private Path directory;

    @Test
    void readsEveryExampleAsExpected() throws Exception {
        assertThat(run("reading.mjs", READINGS)).contains("fail 0");
    }

    @Test
    void detailsReachEveryElementOfTheSamples() throws Exception {
        assertThat(run("elements.mjs", SampleDataLocator.sharedPath("samples"))).contains("fail 0");
    }

    private String run(String script, Path input) throws Exception {
        return NodeJsModuleRunner.withVerifier(directory, script)
                .run(script, List.of(input.toAbsolutePath().toString()));
    }
}
