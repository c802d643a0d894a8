package health.countersign.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.Alerts;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reconcile.Line;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.processes.SampleDataLocator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the Java reader and the record page read real records identically. */
@Tag("campaign")
class ReadingParityTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-12-26T17:00:00Z"), ZoneId.of("America/New_York"));
    private static final String SCRIPT = "read-records.mjs";
    private static final List<String> FOLDERS = List.of(
            "samples/fhir-r4",
            "samples/ips",
            "samples/us-core",
            "samples/synthea",
            "samples/bulk",
            "samples/records",
            "cases/record-page");

    /**
     * The resources of one file.
     *
     * @param targets the index of the resource that each reference points to
     */
    record Sample(String name, List<JsonNode> resources, Map<String, Integer> targets) {}

    @TempDir
    private Path directory;

    @Test
    void bothReadersUseTheSameTerms() throws IOException {
        Properties java = new Properties();
        try (InputStream stream = ResourceReader.class.getResourceAsStream("terms.properties")) {
            java.load(stream);
        }
        Map<String, String> page = new HashMap<>();
        readOnPage(List.of())
                .path("terms")
                .propertyStream()
                .filter(table -> !Set.of("boundaries", "elements").contains(table.getKey()))
                .forEach(table -> table.getValue()
                        .forEachEntry((code, term) -> page.put(
                                table.getKey() + "." + code, term.path(0).asText(term.asText()))));

        assertThat(java).containsExactlyInAnyOrderEntriesOf(page);
    }

    @Test
    void bothReadersAgreeOnEverySample() throws IOException {
        List<Sample> samples = new ArrayList<>();
        for (String folder : FOLDERS) {
            try (Stream<Path> files = Files.list(SampleDataLocator.sharedPath(folder))) {
                for (Path file : files.filter(each -> each.toString().matches(".*json(\\.gz)?"))
                        .toList()) {
                    samples.add(load(file));
                }
            }
        }
        JsonNode page = readOnPage(samples).path("records");

        assertThat(samples.stream()
                        .mapToInt(sample -> sample.resources().size())
                        .sum())
                .isGreaterThan(1000);
        SoftAssertions softly = new SoftAssertions();
        for (int i = 0; i < samples.size(); i++) {
            compare(softly, samples.get(i).name(), readInJava(samples.get(i)), page.get(i));
        }
        softly.assertAll();
    }

    private static void compare(SoftAssertions softly, String file, JsonNode java, JsonNode page) {
        java.forEachEntry((part, items) -> IntStream.range(
                        0, Math.max(items.size(), page.path(part).size()))
                .filter(index -> !items.path(index).equals(page.path(part).path(index)))
                .forEach(index -> softly.fail(
                        "%s, %s %d%nJava: %s%npage: %s",
                        file, part, index, items.path(index), page.path(part).path(index))));
    }

    private JsonNode readOnPage(List<Sample> samples) throws IOException {
        Path input = directory.resolve("records.json");
        JSON.writeValue(
                input.toFile(),
                Map.of("now", CLOCK.millis(), "timeZone", CLOCK.getZone().getId(), "records", samples));
        return JSON.readTree(NodeJsModuleRunner.withVerifier(directory, SCRIPT, "reconciled-record.mjs")
                .run(SCRIPT, List.of(input.toString())));
    }

    private static JsonNode readInJava(Sample sample) throws IOException {
        List<JsonNode> resources = sample.resources();
        ReadingContext context = ReadingContext.of(CLOCK)
                .withPatient(resources.stream()
                        .filter(each -> isOfType(each, "Patient"))
                        .findFirst()
                        .orElse(MissingNode.getInstance()))
                .withResolver(reference -> Optional.ofNullable(
                                sample.targets().get(reference.path("reference").asText()))
                        .map(resources::get));
        List<Integer> indexes = IntStream.range(0, resources.size()).boxed().toList();
        String json = JSON.writeValueAsString(Map.of(
                "readings",
                        resources.stream()
                                .map(each -> ResourceReader.read(each, context))
                                .toList(),
                "alerts",
                        resources.stream()
                                .map(each -> Alerts.isAlert(each, context))
                                .toList(),
                "order", ClinicalTime.newestFirst(indexes, resources::get, context.zone()),
                "lines", reconcile(resources, context)));
        return JSON.readTree(json.replace('\u00a0', ' ').replace('\u202f', ' '));
    }

    private static List<String> reconcile(List<JsonNode> resources, ReadingContext context) {
        Reconciler<String> record = new Reconciler<>(
                type -> resources.stream()
                        .filter(each -> isOfType(each, type))
                        .map(each -> new RecordEntry<>(each.path("id").asText(), "1", "v", "a", each, context))
                        .toList(),
                true,
                context.zone());
        Stream<Stream<List<?>>> lines = Stream.of(Reconciler.FactList.values())
                .flatMap(list -> record.lines(list).stream())
                .map(line -> Stream.of(
                        List.of(line.reading().title()),
                        line.reading().labels(),
                        line.reading().details(),
                        line.reading().notes(),
                        List.of(
                                line.members().size(),
                                line.variants().size(),
                                line.reading().group())));
        Stream<Stream<List<?>>> results = record.results().stream()
                .map(series -> Stream.of(
                        series.latest().stream().map(Line::lead).toList(),
                        List.of(series.latest().size() + series.others().size()),
                        series.latest().get(0).reading().labels()));
        return Stream.concat(lines, results)
                .map(parts -> parts.flatMap(List::stream).map(String::valueOf).collect(Collectors.joining(" · ")))
                .toList();
    }

    private static boolean isOfType(JsonNode resource, String type) {
        return resource.path("resourceType").asText().equals(type);
    }

    private static Sample load(Path file) throws IOException {
        Sample sample = new Sample(file.getFileName().toString(), new ArrayList<>(), new HashMap<>());
        try (InputStream raw = Files.newInputStream(file);
                InputStream stream = sample.name().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            JSON.readerFor(JsonNode.class)
                    .<JsonNode>readValues(stream)
                    .forEachRemaining(resource -> add(sample, resource, ""));
        }
        return sample;
    }

    private static void add(Sample sample, JsonNode resource, String fullUrl) {
        if (isOfType(resource, "Bundle")) {
            resource.path("entry")
                    .forEach(entry -> add(
                            sample,
                            entry.path("resource"),
                            entry.path("fullUrl").asText()));
        } else if (resource.has("resourceType")) {
            int index = sample.resources().size();
            sample.targets().put(fullUrl, index);
            sample.targets()
                    .put(
                            resource.path("resourceType").asText() + "/"
                                    + resource.path("id").asText(),
                            index);
            // The service gives each entry an id of its own.
            sample.resources().add(((ObjectNode) resource).put("id", "r" + index));
        }
    }
}
