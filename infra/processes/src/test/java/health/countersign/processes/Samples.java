package health.countersign.processes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** Records of other systems that may lie beside the repository. */
public final class Samples {
    private Samples() {}

    /** A folder of them; without it the test is skipped. */
    public static Path folder(String name) {
        return beside("samples/" + name);
    }

    /** The same for anything else that lies there. */
    public static Path beside(String name) {
        Path here = Path.of("").toAbsolutePath();
        while (here != null && !Files.exists(here.resolve("shared").resolve(name))) {
            here = here.getParent();
        }
        assumeTrue(here != null, "no ../shared/" + name);
        return here.resolve("shared").resolve(name);
    }
}
