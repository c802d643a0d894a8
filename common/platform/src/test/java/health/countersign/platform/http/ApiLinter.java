package health.countersign.platform.http;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs Spectral, an OpenAPI linter that npm downloads. */
public final class ApiLinter {
    private static final String INSTALL_HINT = "Node 26 or newer with npm (https://nodejs.org)";

    private ApiLinter() {}

    /**
     * Fails with the linter's findings if the document has any.
     *
     * @param directory an empty working directory
     */
    public static void assertValid(JsonNode document, Path directory) throws IOException {
        Path npx = TestPrerequisiteCheck.require(() -> ExecutableLocator.require("npx", INSTALL_HINT));
        Files.writeString(directory.resolve("openapi.json"), document.toPrettyString());
        try (InputStream rules = ApiLinter.class.getResourceAsStream("spectral.yaml")) {
            Files.copy(rules, directory.resolve("spectral.yaml"));
        }
        CommandRunner.run(
                directory,
                npx.toString(),
                "--yes",
                "@stoplight/spectral-cli@6.17.1",
                "lint",
                "openapi.json",
                "--ruleset=spectral.yaml",
                "--fail-severity=warn");
    }
}
