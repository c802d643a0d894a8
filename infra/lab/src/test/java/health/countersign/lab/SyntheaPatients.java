package health.countersign.lab;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * A folder of patients from the generator in {@code infra/synthea}.
 *
 * @param counts the number of entries of each resource type, counted without the importer's own file reader
 */
record SyntheaPatients(Path folder, Map<String, Long> counts) {
    /** Generates patients, living or deceased, with their records since birth. */
    static SyntheaPatients generateLifetimes(long seed, int patients, Path folder) throws IOException {
        Path maven = TestPrerequisiteCheck.require(() -> ExecutableLocator.require("mvn", "Maven 3.10 or newer"));
        CommandRunner.run(
                Path.of("..", "synthea"),
                maven.toString(),
                "-q",
                "-B",
                "-ntp",
                "compile",
                "exec:exec",
                "-Dseed=" + seed,
                "-Dpeople=" + patients,
                "-Doverflow=false",
                "-Dyears=0",
                "-Dpatients=0",
                "-Dinto=" + folder);
        Map<String, Long> counts = new TreeMap<>();
        for (int number = 1; number <= patients; number++) {
            JsonArray entries = entriesOf(folder.resolve("patient-" + number + ".json.gz"));
            for (int i = 0; i < entries.size(); i++) {
                JsonObject resource = entries.getJsonObject(i).getJsonObject("resource");
                counts.merge(resource.getString("resourceType"), storedResources(resource), Long::sum);
            }
        }
        return new SyntheaPatients(folder, counts);
    }

    /** The importer splits a Provenance into parts of 22,000 targets. */
    private static long storedResources(JsonObject resource) {
        return resource.getString("resourceType").equals("Provenance")
                ? (resource.getJsonArray("target").size() - 1) / 22_000 + 1
                : 1;
    }

    private static JsonArray entriesOf(Path file) throws IOException {
        try (InputStream json = new GZIPInputStream(Files.newInputStream(file))) {
            return new JsonObject(Buffer.buffer(json.readAllBytes())).getJsonArray("entry");
        }
    }

    long count(String type) {
        return counts.getOrDefault(type, 0L);
    }

    long entries() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
