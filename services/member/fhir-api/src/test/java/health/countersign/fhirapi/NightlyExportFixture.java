package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Provides the records that a hospital exported on two different days, and a consortium to import them into. Tests can
 * choose how the exported resources are identified; see {@link IdScheme}.
 */
public abstract class NightlyExportFixture {
    public static final String EHR = "https://ehr.example.org/r4/";
    public static final String A = "hospital-a";
    public static final String B = "hospital-b";

    static final String IDA = """
        {"resourceType":"Patient","id":"w1","identifier":[{"system":"urn:mrn","value":"88001"}],
        "name":[{"family":"Wieder","given":["Ida"]}],"birthDate":"1981-05-06","address":[{"city":"%s"}]}\
        """;
    static final String VISIT = """
        {"resourceType":"Encounter","id":"e1","status":"%s","class":{"code":"IMP"},
        "subject":{"reference":"Patient/w1"},"period":{"start":"2026-03-01"%s}}\
        """;
    static final String POTASSIUM = """
        {"resourceType":"Observation","id":"k1","status":"%s","code":{"text":"Potassium"},
        "subject":{"reference":"Patient/w1"},"encounter":{"reference":"Encounter/e1"},"valueQuantity":{"value":%s}}\
        """;
    static final String DIAGNOSIS = """
        {"resourceType":"Condition","id":"d1","code":{"text":"%s"},"recordedDate":"2026-03-01",
        "subject":{"reference":"Patient/w1"}}\
        """;

    public static final List<String> MONDAY = List.of(
            IDA.formatted("Bern"),
            VISIT.formatted("in-progress", ""),
            POTASSIUM.formatted("preliminary", "6.1"),
            DIAGNOSIS.formatted("Pneumonia"));
    public static final List<String> FRIDAY = List.of(
            IDA.formatted("Basel"),
            VISIT.formatted("finished", ",\"end\":\"2026-03-05\""),
            POTASSIUM.formatted("final", "4.1"),
            DIAGNOSIS.formatted("Bronchitis"));

    @TempDir
    private Path directory;

    @AutoClose
    public BundleTestDriver driver;

    @BeforeEach
    void open() throws Exception {
        driver = new BundleTestDriver(directory);
    }

    /** The way in which a source system identifies the resources that it sends. */
    public enum IdScheme {
        FILE,
        SERVER,
        UUIDS;

        ObjectNode entry(String resource) {
            JsonNode tree = BundleTestDriver.tree(resource);
            String path =
                    tree.path("resourceType").asText() + "/" + tree.path("id").asText();
            return BundleTestDriver.post(
                    this == SERVER ? EHR + path : "",
                    this == UUIDS ? BundleTestDriver.tree(withUuids(resource)) : tree);
        }

        private static String withUuids(String resource) {
            String changed = resource;
            for (String id : List.of("w1", "e1", "k1", "d1")) {
                String uuid = UUID.nameUUIDFromBytes(id.getBytes(UTF_8)).toString();
                changed = changed.replace("\"" + id + "\"", "\"" + uuid + "\"")
                        .replace("/" + id + "\"", "/" + uuid + "\"");
            }
            return changed;
        }
    }

    public static ObjectNode put(String resource) {
        ObjectNode entry = IdScheme.FILE.entry(resource);
        JsonNode sent = entry.path("resource");
        ((ObjectNode) entry.path("request"))
                .put("method", "PUT")
                .put(
                        "url",
                        sent.path("resourceType").asText() + "/"
                                + sent.path("id").asText());
        return entry;
    }

    public static List<ObjectNode> posts(IdScheme idScheme, List<String> resources) {
        return resources.stream().map(idScheme::entry).toList();
    }

    /** Sends the entries and returns the status of each. The status of a committed entry is {@code written}. */
    public List<String> send(String organization, List<ObjectNode> entries) {
        return driver.send(organization, entries).stream()
                .map(result -> result.split(" ", 2)[0])
                .toList();
    }

    public List<String> stored(String organization, String... pointers) {
        return driver.stored(organization, pointers);
    }

    public static String[] latest() {
        return new String[] {"/address/0/city", "/status", "/valueQuantity/value", "/code/text"};
    }

    public static ObjectNode entry(String fullUrl, String method, String url, String ifNoneExist, String resource) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.put("fullUrl", fullUrl)
                .set("resource", BundleTestDriver.tree(resource.replaceFirst("\"id\":\"[^\"]*\",", "")));
        ObjectNode request = entry.putObject("request").put("method", method).put("url", url);
        if (!ifNoneExist.isEmpty()) {
            request.put("ifNoneExist", ifNoneExist);
        }
        return entry;
    }

    public static String urn() {
        return "urn:uuid:" + UUID.randomUUID();
    }

    static List<String> withoutIdentifiers(List<String> resources) {
        return resources.stream()
                .map(resource -> resource.replaceAll("\"identifier\":\\[[^]]*],", ""))
                .toList();
    }
}
