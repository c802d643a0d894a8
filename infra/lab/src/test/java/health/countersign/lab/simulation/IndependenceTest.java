package health.countersign.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the simulation cannot inherit a mistake from the product. */
class IndependenceTest {

    private static final Path SOURCES = Path.of("src/test/java/health/countersign/lab/simulation");

    /** The simulation's own package, and two test fixtures that use no code of the product either. */
    private static final String ALLOWED =
            "import (static )?health.countersign.(lab.simulation.|lab.X12Text|processes.AdaptivePollInterval).*";

    @Test
    void simulationImportsNothingFromTheProduct() throws IOException {
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.toList()) {
                assertThat(Files.readAllLines(file))
                        .as("%s", file)
                        .filteredOn(line -> line.matches("import (static )?health.*"))
                        .allMatch(line -> line.matches(ALLOWED));
            }
        }
    }
}
