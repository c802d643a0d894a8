package health.countersign.hapi;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Third-party sample resources: Synthea's patients and HL7's validator test cases. */
final class FhirSampleResources {
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .build();

    private static final Path PATIENTS = Path.of("../../infra/lab/src/main/resources/patients");
    private static final String HL7 = "/org/hl7/fhir/testcases/";

    private FhirSampleResources() {}

    /** Returns all resources of the bundled patients. */
    static List<JsonNode> ofPatients() throws IOException {
        List<JsonNode> resources = new ArrayList<>();
        try (Stream<Path> files = Files.list(PATIENTS)) {
            for (Path file : files.sorted().toList()) {
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    JSON.readTree(in).get("entry").forEach(entry -> resources.add(entry.get("resource")));
                }
            }
        }
        return resources;
    }

    /** Returns HL7's examples by file name. */
    static Map<String, JsonNode> examples() throws IOException {
        Map<String, JsonNode> examples = new TreeMap<>();
        JarURLConnection connection = (JarURLConnection)
                FhirSampleResources.class.getResource(HL7 + "r4/examples/").openConnection();
        try (JarFile jar = connection.getJarFile()) {
            for (JarEntry entry : jar.stream().toList()) {
                if (entry.getName().matches(".*/r4/examples/.*\\.json")) {
                    examples.put(entry.getName().replaceFirst(".*/", ""), JSON.readTree(jar.getInputStream(entry)));
                }
            }
        }
        return examples;
    }

    /** Returns the R4 test cases in which HL7's own validator finds no error, by file name. */
    static Map<String, JsonNode> accepted() throws IOException {
        Map<String, JsonNode> cases = new TreeMap<>();
        for (JsonNode test : hl7("manifest.json").get("test-cases")) {
            String file = test.path("file").asText();
            // These options make the validator accept invalid resources.
            boolean isLenient = test.has("validateContains") || test.has("matchetype");
            boolean isR4Json = test.path("version").asText().startsWith("4.0") && file.endsWith(".json");
            if (isR4Json && !isLenient && hasNoErrors(test)) {
                cases.put(file, hl7(file));
            }
        }
        return cases;
    }

    /** Returns whether the corpus has an outcome of the Java validator for this case, and it has no errors. */
    private static boolean hasNoErrors(JsonNode test) throws IOException {
        String outcome = "outcomes/" + test.path("java").asText();
        return test.path("java").isTextual()
                && FhirSampleResources.class.getResource(HL7 + "validator/" + outcome) != null
                && hl7(outcome).findValuesAsText("severity").stream().noneMatch(Set.of("error", "fatal")::contains);
    }

    private static JsonNode hl7(String file) throws IOException {
        try (InputStream in = FhirSampleResources.class.getResourceAsStream(HL7 + "validator/" + file)) {
            return JSON.readTree(Objects.requireNonNull(in, file));
        }
    }
}
