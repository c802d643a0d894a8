package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.LongRunning;
import health.countersign.processes.RepositoryFiles;
import health.countersign.processes.TestPrerequisiteCheck;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Tests a hospital whose source systems export the full records of 22 patients to Countersign every night for a week.
 */
@LongRunning
class NightlyExportIT extends MemberApiTestBase {
    private static final String HOSPITAL = "hospital-a";
    private static final String READER = "hospital-b";
    private static final int SEED = 20270301;
    private static final int PEOPLE = 22;
    private static final int NIGHTS = 7;
    private static final int CHANGED_EACH_NIGHT = 5;
    private static final int ATTEMPTS = 20;

    /** The resource types that the test removes from the hospital's export, because other organizations write them. */
    private static final Set<String> FOREIGN_TYPES = Set.of("Claim", "ExplanationOfBenefit", "Provenance");

    private static final Map<String, List<String>> STATUSES = Map.of(
            "Observation", List.of("preliminary", "final", "corrected"),
            "MedicationRequest", List.of("active", "stopped", "completed"),
            "Encounter", List.of("in-progress", "finished", "onleave"),
            "Procedure", List.of("in-progress", "completed", "stopped"));

    private final Random random = new Random(SEED);

    @Test
    void aWeekOfExportsGivesEachEntryOnceInItsLatestVersion() throws Exception {
        List<JsonObject> records = records();
        Map<String, Integer> versions = new TreeMap<>();
        for (int night = 1; night <= NIGHTS; night++) {
            for (JsonObject record : records) {
                Set<String> changed = night == 1 ? Set.of() : changeStatuses(record);

                List<String> responses = send(record);

                assertThat(responses).as("night " + night).allMatch(response -> response.contains("\"20"));
                entries(record)
                        .map(NightlyExportIT::name)
                        .forEach(name -> versions.merge(
                                name, 1, (before, one) -> changed.contains(name) ? before + one : before));
            }
        }
        for (JsonObject record : records) {
            assertThat(stored(record)).isEqualTo(latest(record));
        }
        assertThat(versionsOnAllCards())
                .isEqualTo(
                        versions.values().stream().mapToInt(Integer::intValue).sum());
    }

    private static List<JsonObject> records() throws IOException {
        Path into = Files.createTempDirectory(directory, "synthea");
        Path maven = TestPrerequisiteCheck.require(() -> ExecutableLocator.require("mvn", "Maven 3.10 or newer"));
        CommandRunner.run(
                RepositoryFiles.resolve(""),
                maven.toString(),
                "-q",
                "-B",
                "-ntp",
                "-f",
                "infra/synthea/pom.xml",
                "compile",
                "exec:exec",
                "-Dseed=" + SEED,
                "-Dpeople=" + PEOPLE,
                "-Dpatients=0",
                "-Dinto=" + into);
        List<JsonObject> records = new ArrayList<>();
        for (int person = 1; person <= PEOPLE; person++) {
            try (GZIPInputStream json =
                    new GZIPInputStream(Files.newInputStream(into.resolve("patient-" + person + ".json.gz")))) {
                JsonObject record = new JsonObject(Buffer.buffer(json.readAllBytes())).put("type", "batch");
                record.put(
                        "entry",
                        new JsonArray(entries(record)
                                .filter(entry -> !FOREIGN_TYPES.contains(type(entry)))
                                .toList()));
                records.add(record);
            }
        }
        return records;
    }

    private static Stream<JsonObject> entries(JsonObject bundle) {
        return bundle.getJsonArray("entry", new JsonArray()).stream().map(JsonObject.class::cast);
    }

    private static JsonObject resource(JsonObject entry) {
        return entry.getJsonObject("resource");
    }

    private static String type(JsonObject entry) {
        return resource(entry).getString("resourceType");
    }

    /** Returns the type and id of an entry. The id is a UUID, so it is the same at every organization. */
    private static String name(JsonObject entry) {
        return type(entry) + "/" + entry.getString("fullUrl").substring("urn:uuid:".length());
    }

    /**
     * Gives a new status to a few randomly chosen resources in the patient's record, and returns the names of those
     * resources.
     */
    private Set<String> changeStatuses(JsonObject record) {
        List<JsonObject> candidates = new ArrayList<>(entries(record)
                .filter(entry -> STATUSES.containsKey(type(entry)))
                .toList());
        Collections.shuffle(candidates, random);
        Set<String> changed = new TreeSet<>();
        for (JsonObject entry : candidates.subList(0, Math.min(CHANGED_EACH_NIGHT, candidates.size()))) {
            List<String> others = STATUSES.get(type(entry)).stream()
                    .filter(status -> !status.equals(resource(entry).getString("status")))
                    .toList();
            resource(entry).put("status", others.get(random.nextInt(others.size())));
            changed.add(name(entry));
        }
        return changed;
    }

    /** Resends a Bundle, as source systems do, until the server has accepted it and every entry has a final result. */
    private static List<String> send(JsonObject bundle) throws Exception {
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            HttpResponse<Buffer> reply = await(request(HOSPITAL, HttpMethod.POST, "/fhir")
                    .putHeader("prefer", "wait=20, return=minimal")
                    .sendJsonObject(bundle));
            assertThat(reply.statusCode()).as(reply.bodyAsString()).isIn(200, 503, 504);
            if (reply.statusCode() == 200) {
                List<String> responses = entries(reply.bodyAsJsonObject())
                        .map(entry -> entry.getJsonObject("response").encode())
                        .toList();
                if (responses.stream().noneMatch(response -> response.contains("\"202 "))) {
                    return responses;
                }
            }
        }
        throw new AssertionError("undecided after " + ATTEMPTS + " attempts");
    }

    private static Map<String, JsonObject> latest(JsonObject record) {
        return entries(record)
                .collect(Collectors.toMap(
                        NightlyExportIT::name, entry -> plain(resource(entry)), (a, b) -> b, TreeMap::new));
    }

    /** Returns all resources that the second hospital has stored for the patient whom the given Bundle describes. */
    private static Map<String, JsonObject> stored(JsonObject record) throws Exception {
        String patient = entries(record)
                .filter(entry -> type(entry).equals("Patient"))
                .map(NightlyExportIT::name)
                .findFirst()
                .orElseThrow();
        Map<String, JsonObject> stored = new TreeMap<>();
        String next = "/fhir/" + patient + "/$everything?_count=500";
        while (next != null) {
            JsonObject page = read(READER, next);
            entries(page)
                    .map(NightlyExportIT::resource)
                    .forEach(found -> assertThat(stored.put(
                                    found.getString("resourceType") + "/" + found.getString("id"), plain(found)))
                            .as("nothing stands twice")
                            .isNull());
            next = objects(page, "/link").stream()
                    .filter(link -> link.getString("relation").equals("next"))
                    .map(link -> link.getString("url").replaceFirst("^https?://[^/]*", ""))
                    .findFirst()
                    .orElse(null);
        }
        return stored;
    }

    /**
     * Returns the resource without the parts that a server may rewrite. The id and {@code meta} are removed, and every
     * reference is replaced with a placeholder.
     */
    private static JsonObject plain(JsonObject resource) {
        JsonObject plain = (JsonObject) withoutReferences(resource);
        plain.remove("id");
        plain.remove("meta");
        return plain;
    }

    private static Object withoutReferences(Object value) {
        if (value instanceof JsonArray list) {
            return new JsonArray(
                    list.stream().map(NightlyExportIT::withoutReferences).toList());
        }
        if (!(value instanceof JsonObject node)) {
            return value;
        }
        if (node.containsKey("reference") || node.getValue("identifier") instanceof JsonObject) {
            return "a reference";
        }
        JsonObject plain = new JsonObject();
        node.forEach(field -> plain.put(field.getKey(), withoutReferences(field.getValue())));
        return plain;
    }

    private static int versionsOnAllCards() throws Exception {
        int versions = 0;
        JsonArray cards = read(HOSPITAL, "/v1/cards").getJsonArray("cards");
        for (Object card : cards) {
            for (Object change : history(HOSPITAL, (String) card).getJsonArray("changes")) {
                versions += ((JsonObject) change).getJsonArray("entries").size();
            }
        }
        return versions;
    }
}
