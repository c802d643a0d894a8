package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import health.countersign.processes.RepositoryFiles;
import health.countersign.processes.SampleDataLocator;
import health.countersign.rules.ChartScenario;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the record page's FHIR readers under Node. */
@Tag("campaign")
class FhirReadingTest {
    /** The table that the Java reader is also tested against. */
    private static final Path READINGS =
            RepositoryFiles.resolve("common/chart/src/test/resources/health/countersign/chart/reading/readings.json");

    @TempDir
    private Path directory;

    @Test
    void readsEveryExampleAsExpected() throws Exception {
        assertThat(run("reading.mjs", READINGS)).contains("fail 0");
    }

    @Test
    void reconcilesEveryExampleAsExpected() throws Exception {
        assertThat(run("reconcile.mjs", READINGS.resolveSibling("../reconcile/lines.json")))
                .contains("fail 0");
    }

    @Test
    void addingAnEntryHidesNoFactWithoutEvidence() throws Exception {
        ObjectMapper json = new ObjectMapper();
        List<ChartScenario> scenarios =
                LongStream.range(0, 40).mapToObj(ChartScenario::new).toList();
        Path input = directory.resolve("scenarios.json");
        json.writeValue(
                input.toFile(), scenarios.stream().map(ChartScenario::steps).toList());

        JsonNode visible = json.readTree(run("visible-facts.mjs", input));

        for (int i = 0; i < scenarios.size(); i++) {
            scenarios
                    .get(i)
                    .verify(visible.get(i).valueStream().map(JsonNode::asText).toList());
        }
    }

    @Test
    void detailsReachEveryElementOfTheSamples() throws Exception {
        assertThat(run("elements.mjs", SampleDataLocator.sharedPath("samples"))).contains("fail 0");
    }

    private String run(String script, Path input) throws Exception {
        return NodeJsModuleRunner.withVerifier(directory, script, "reconciled-record.mjs")
                .run(script, List.of(input.toAbsolutePath().toString()));
    }
}
