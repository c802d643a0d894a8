package health.countersign.platform.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.processes.Programs;
import health.countersign.processes.RealPart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Spectral, a linter of OpenAPI documents, which npm fetches. */
public final class ApiLinter {
    private ApiLinter() {}

    /**
     * What it finds wrong with a document; empty if that is nothing.
     *
     * @param directory an empty one
     */
    public static Optional<String> faults(JsonNode document, Path directory) throws IOException, InterruptedException {
        Path npx = RealPart.require(() -> Programs.require("npx", "apt-get install npm"));
        Files.writeString(directory.resolve("openapi.json"), document.toPrettyString());
        try (InputStream rules = ApiLinter.class.getResourceAsStream("spectral.yaml")) {
            Files.copy(rules, directory.resolve("spectral.yaml"));
        }
        Process linter = new ProcessBuilder(
                        npx.toString(),
                        "--yes",
                        "@stoplight/spectral-cli@6.16.3",
                        "lint",
                        "openapi.json",
                        "--ruleset=spectral.yaml",
                        "--fail-severity=warn")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String findings = new String(linter.getInputStream().readAllBytes(), UTF_8);
        return linter.waitFor() == 0 ? Optional.empty() : Optional.of(findings);
    }
}
