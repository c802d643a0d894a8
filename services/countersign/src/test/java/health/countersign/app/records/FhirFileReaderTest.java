package health.countersign.app.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FhirFileReaderTest {
    private static final String PATIENT =
            "{\"resourceType\":\"Patient\",\"id\":\"p\",\"name\":[{\"family\":\"Müller\"}]}";
    private static final String BUNDLE = "{\"resourceType\":\"Bundle\",\"type\":\"%s\",\"entry\":[\n{\"resource\":"
            + PATIENT + "},\n{\"resource\":{\"resourceType\":\"Flag\",\"id\":\"f\",\"x\":1.00}}]}\n";

    @TempDir
    private Path folder;

    static Stream<Arguments> forms() throws IOException {
        byte[] utf8 = PATIENT.getBytes(StandardCharsets.UTF_8);
        return Stream.of(
                Arguments.of("UTF-8", utf8),
                Arguments.of("marked UTF-8", ("\ufeff" + PATIENT).getBytes(StandardCharsets.UTF_8)),
                Arguments.of("marked UTF-16", PATIENT.getBytes(StandardCharsets.UTF_16)),
                Arguments.of("marked UTF-16 LE", ("\ufeff" + PATIENT).getBytes(StandardCharsets.UTF_16LE)),
                Arguments.of("UTF-16 LE", PATIENT.getBytes(StandardCharsets.UTF_16LE)),
                Arguments.of("UTF-16 BE", PATIENT.getBytes(StandardCharsets.UTF_16BE)),
                Arguments.of("Windows-1252", PATIENT.getBytes(Charset.forName("windows-1252"))),
                Arguments.of("gzip", gzip(utf8)),
                Arguments.of("gzip of UTF-16", gzip(PATIENT.getBytes(StandardCharsets.UTF_16))),
                Arguments.of("blank lines around", ("\r\n\n" + PATIENT + "\n\n \n").getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void readsSameTextFromEveryEncoding(String form, byte[] file) {
        FhirFileContents records = read(file);

        assertThat(records.failures()).isEmpty();
        assertThat(records.entries()).hasSize(1);
        assertThat(new String(records.entries().get(0).body().array(), StandardCharsets.UTF_8))
                .isEqualTo(PATIENT);
    }

    @ParameterizedTest
    @CsvSource({"transaction", "batch", "collection", "searchset", "document", "message"})
    void everyTypeOfBundleIsRead(String type) {
        assertThat(names(read(BUNDLE.formatted(type)))).containsExactly("Patient/p", "Flag/f");
    }

    @Test
    void readsHistoryBundleOldestFirst() {
        assertThat(names(read(BUNDLE.formatted("history")))).containsExactly("Flag/f", "Patient/p");
    }

    @Test
    void listResourceIsNotTreatedAsBundle() {
        assertThat(names(read("{\"resourceType\":\"List\",\"id\":\"l\",\"entry\":[{\"item\":{}}]}")))
                .containsExactly("List/l");
    }

    @Test
    void flattensNestedBundlesAndArrays() {
        String bundle = BUNDLE.formatted("searchset").strip();

        assertThat(names(read("{\"resourceType\":\"Bundle\",\"entry\":[{\"resource\":" + bundle + "}]}")))
                .containsExactly("Patient/p", "Flag/f");
        assertThat(names(read("[" + PATIENT + ",\n" + bundle + "]")))
                .containsExactly("Patient/p", "Patient/p", "Flag/f");
    }

    @Test
    void reportsUnreadableLineAndReadsTheOthers() {
        String bundle = BUNDLE.formatted("batch").replace("\n", "");

        FhirFileContents records =
                read(PATIENT + "\r\n{\"resourceType\":\"Flag\",\"id\":\"f\",}\r\n\r\n" + bundle + "\n");

        assertThat(names(records)).containsExactly("Patient/p", "Patient/p", "Flag/f");
        assertThat(records.failures())
                .containsExactly(new ReadFailure("standard input", 2, 33, "trailing comma before a closing bracket"));
    }

    @Test
    void readsSingleDocumentDespiteNdjsonExtension() throws Exception {
        Path list = Files.writeString(folder.resolve("list.ndjson"), "[\n  " + PATIENT.replace(",", ",\n  ") + "\n]\n");
        Path lines = Files.writeString(folder.resolve("lines.ndjson"), "{\"resourceType\":\n" + PATIENT + "\n");

        assertThat(names(FhirFileReader.read(List.of(list), InputStream.nullInputStream())))
                .containsExactly("Patient/p");
        FhirFileContents broken = FhirFileReader.read(List.of(lines), InputStream.nullInputStream());
        assertThat(names(broken)).containsExactly("Patient/p");
        assertThat(broken.failures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.line()).isEqualTo(1));
    }

    @Test
    void reportsUnreadableEntryAndReadsTheOthers() {
        FhirFileContents records = read(BUNDLE.formatted("batch").replace("\"x\":1.00", "\"x\":1,\"x\":2"));

        assertThat(names(records)).containsExactly("Patient/p");
        assertThat(records.failures()).singleElement().satisfies(failure -> {
            assertThat(failure.line()).isEqualTo(3);
            assertThat(failure.cause()).isEqualTo("duplicate field in an object");
        });
    }

    static Stream<Arguments> errors() {
        return Stream.of(
                Arguments.of("", "the file is empty"),
                Arguments.of(" \n", "the file is empty"),
                Arguments.of("{\"resourceType\":\"Patient\",}", "trailing comma before a closing bracket"),
                Arguments.of("{\"resourceType\":\"Patient\"", "the JSON is incomplete"),
                Arguments.of("// mine\n{}", "comments are not allowed"),
                Arguments.of("```json\n{}\n```", "unexpected Markdown code fence"),
                Arguments.of("{'resourceType':'Patient'}", "unexpected single quote"),
                Arguments.of("{“resourceType”:1}", "unexpected typographic quote"),
                Arguments.of("{\"x\":NaN}", "invalid value: expected a quoted string"),
                Arguments.of("{\"x\":1 \"y\":2}", "missing comma"),
                Arguments.of("{\"x\":1}", "resourceType is missing"),
                Arguments.of("[1]", "resourceType is missing"));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void reportsCauseOfUnreadableInput(String text, String cause) {
        FhirFileContents records = read(text);

        assertThat(records.entries()).isEmpty();
        assertThat(records.failures())
                .first()
                .satisfies(failure ->
                        assertThat(failure.text()).startsWith("standard input").contains(cause));
    }

    @Test
    void rejectsAmbiguousCodePage() {
        FhirFileContents records =
                read("{\"resourceType\":\"Patient\",\n\"x\":\"Dvořák\"}".getBytes(Charset.forName("windows-1250")));

        assertThat(records.entries()).isEmpty();
        assertThat(records.failures().get(0).text()).contains("line 2, column 9", "save the file as UTF-8");
    }

    @Test
    void readsFolderRecursivelyAndListsIgnoredFiles() throws Exception {
        Files.createDirectories(folder.resolve("more"));
        Files.write(
                folder.resolve("more/A.NDJSON.GZ"), gzip((PATIENT + "\n" + PATIENT).getBytes(StandardCharsets.UTF_8)));
        Files.writeString(folder.resolve("b.JSON"), PATIENT);
        Files.writeString(folder.resolve("c.json"), "");
        List<String> others = List.of(".d.json", "backup.zip", "notes.txt", "results.json.txt");
        for (String other : others) {
            Files.writeString(folder.resolve(other), PATIENT);
        }

        FhirFileContents records =
                FhirFileReader.read(List.of(folder, folder.resolve("gone.json")), InputStream.nullInputStream());

        assertThat(records.entries())
                .extracting(SourceEntry::file)
                .containsExactly("b.JSON", "more/A.NDJSON.GZ", "more/A.NDJSON.GZ");
        assertThat(records.ignored())
                .hasSameSizeAs(others)
                .zipSatisfy(others, (line, file) -> assertThat(line).startsWith(file + ": "));
        assertThat(records.failures())
                .extracting(ReadFailure::cause)
                .hasSize(2)
                .first()
                .isEqualTo("the file is empty");
    }

    @Test
    void xmlIsReadLikeJson() throws Exception {
        String bundle = "<?xml version='1.0'?>\n<Bundle xmlns='http://hl7.org/fhir'><type value='collection'/>"
                + "<entry><resource><Patient><id value='p'/></Patient></resource></entry>"
                + "<entry><resource><Flag><id value='f'/></Flag></resource></entry></Bundle>";
        Files.write(folder.resolve("a.XML.gz"), gzip(bundle.getBytes(StandardCharsets.UTF_8)));
        Files.writeString(folder.resolve("pom.xml"), "<project>\n<a></project>");

        FhirFileContents records = FhirFileReader.read(List.of(folder), InputStream.nullInputStream());

        assertThat(names(records)).containsExactly("Patient/p", "Flag/f");
        assertThat(records.failures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.file()).isEqualTo("pom.xml"));
        assertThat(names(read(bundle))).containsExactly("Patient/p", "Flag/f");
    }

    @Test
    void reportsAnUnreadableLineInTheMiddleOfAnExportLog() throws IOException {
        String event = "{\"exportId\":\"7\",\"eventId\":\"kickoff\"}\n";
        Files.writeString(folder.resolve("log.ndjson"), event + "{\"resourceType\":\"Patient\",\n" + event);

        assertThat(FhirFileReader.read(List.of(folder), InputStream.nullInputStream())
                        .failures())
                .hasSize(1);
    }

    @Test
    void namesTheErrorsAndDeletionsOfABulkExportWithoutFailing() throws IOException {
        String outcome = "{\"resourceType\":\"OperationOutcome\",\"issue\":[{\"diagnostics\":\"Timed out\"}]}\n";
        String deletion = "{\"resourceType\":\"Bundle\",\"type\":\"transaction\","
                + "\"entry\":[{\"request\":{\"method\":\"DELETE\",\"url\":\"Flag/7\"}}]}\n";
        Files.writeString(Files.createDirectory(folder.resolve("error")).resolve("1.ndjson"), outcome.repeat(2));
        Files.writeString(Files.createDirectory(folder.resolve("deleted")).resolve("1.ndjson"), deletion);
        Files.writeString(folder.resolve("transaction.json"), deletion);

        FhirFileContents records = FhirFileReader.read(List.of(folder), InputStream.nullInputStream());

        assertThat(records.entries()).isEmpty();
        assertThat(records.ignored()).hasSize(2).asString().contains("such as Flag/7", "the first is: Timed out");
        assertThat(records.failures()).singleElement().asString().contains("transaction.json", "cannot DELETE");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20_000})
    void skipsTheLogAndTheManifestOfABulkExport(int events) throws IOException {
        String event = "{\"exportId\":\"7\",\"eventId\":\"download_complete\",\"eventDetail\":{\"fileSize\":9}}\n";
        Files.writeString(folder.resolve("log.ndjson"), event.repeat(events) + event.substring(0, 20));
        Files.writeString(folder.resolve("Device.ndjson"), "");
        Files.writeString(folder.resolve("manifest.json"), "{\"transactionTime\":\"2026\",\n\"output\":[]}");
        Files.writeString(folder.resolve("Patient.ndjson"), PATIENT);

        FhirFileContents records = FhirFileReader.read(List.of(folder), InputStream.nullInputStream());

        assertThat(names(records)).containsExactly("Patient/p");
        assertThat(records.failures()).isEmpty();
        assertThat(records.ignored())
                .map(line -> line.split(":", 2)[0])
                .containsExactly("Device.ndjson", "log.ndjson", "manifest.json");
    }

    @Test
    void linesAfterALogEventAreStillReadAndChecked() {
        FhirFileContents records =
                read("{\"exportId\":\"7\",\"eventId\":\"kickoff\"}\n" + PATIENT + "\n{\"id\":\"x\"}");

        assertThat(names(records)).containsExactly("Patient/p");
        assertThat(records.failures()).singleElement().matches(failure -> failure.line() == 3);
    }

    @Test
    void splitsAProvenanceThatNoChangeCanHoldAndSaysSo() {
        List<String> targets = IntStream.rangeClosed(0, ProvenanceSplitter.MAX_TARGETS)
                .mapToObj(i -> "Observation/" + i)
                .toList();

        FhirFileContents records = read(provenance(targets, ""));

        assertThat(names(records)).hasSize(2).startsWith("Provenance/all").doesNotHaveDuplicates();
        assertThat(names(records)).isEqualTo(names(read(provenance(targets, ""))));
        assertThat(records.entries().stream().flatMap(entry -> entry.references().stream()))
                .isEqualTo(targets);
        assertThat(records.notes()).singleElement().asString().contains("22,001 targets", "as 2 Provenance");
        assertThat(names(read(provenance(targets.subList(1, targets.size()), ""))))
                .hasSize(1);
        assertThat(names(read(provenance(targets, ",\"signature\":[{}]")))).hasSize(1);
    }

    private static String provenance(List<String> targets, String moreFields) {
        return targets.stream()
                .map(target -> "{\"reference\":\"" + target + "\"}")
                .collect(Collectors.joining(
                        ",", "{\"resourceType\":\"Provenance\",\"id\":\"all\",\"target\":[", "]" + moreFields + "}"));
    }

    private static FhirFileContents read(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private static FhirFileContents read(byte[] file) {
        return FhirFileReader.read(List.of(Path.of("-")), new ByteArrayInputStream(file));
    }

    private static List<String> names(FhirFileContents records) {
        return records.entries().stream().map(SourceEntry::name).toList();
    }

    private static byte[] gzip(byte[] text) throws IOException {
        ByteArrayOutputStream zipped = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(zipped)) {
            gzip.write(text);
        }
        return zipped.toByteArray();
    }
}
