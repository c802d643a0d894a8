package health.countersign.gateway.x12;

import health.countersign.processes.TestPrerequisiteCheck;
import health.countersign.processes.ThirdPartyScriptRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Has pyx12, an independent validator, check the X12 files of a test class. It runs only where external programs
 * are required, as in CI.
 */
final class Pyx12Extension implements AfterAllCallback {
    private final Set<String> files = ConcurrentHashMap.newKeySet();

    /** Queues a file for validation, and returns its segments. */
    List<String> segments(String file) {
        files.add(file);
        return ExampleClaimFiles.segments(file);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (TestPrerequisiteCheck.areRequired()) {
            Path folder = Files.createTempDirectory(Path.of("target"), "pyx12").toAbsolutePath();
            for (String file : files) {
                Files.writeString(Files.createTempFile(folder, "", ".x12"), file);
            }
            ThirdPartyScriptRunner.python("pyx12").run("validate.py", folder.toString());
        }
    }
}
