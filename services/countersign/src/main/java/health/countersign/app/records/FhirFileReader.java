package health.countersign.app.records;

import health.countersign.app.records.FileDecoder.UndecodableFileException;
import health.countersign.domain.MalformedException;
import health.countersign.hapi.XmlToJsonConverter;
import health.countersign.hapi.XmlToJsonConverter.MalformedXmlException;
import health.countersign.rules.resource.FhirDocument;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;

/**
 * Reads FHIR R4 files, each of which contains single resources or Bundles of any type. Supports JSON, NDJSON and XML,
 * optionally gzipped. The bytes of JSON resources are preserved.
 *
 * <p>The encoding can be UTF-8, UTF-16 or Windows-1252. A file that appears to be Windows-1252 is rejected if its bytes
 * could mean different characters in another Windows code page.
 */
public final class FhirFileReader {
    /**
     * The file extensions that the reader accepts when it scans a folder, as a phrase for use in messages to the user.
     */
    public static final String EXTENSIONS = ".json, .ndjson, .jsonl or .xml (optionally followed by .gz)";

    private static final Pattern FHIR_FILE =
            Pattern.compile(".*\\.(json|ndjson|jsonl|xml)(\\.gz)?", Pattern.CASE_INSENSITIVE);

    private static final int MAX_MISTAKES = 20;

    private final List<SourceEntry> entries = new ArrayList<>();
    private final List<ReadFailure> failures = new ArrayList<>();
    private final List<String> ignored = new ArrayList<>();
    private final List<SourceDocument> documents = new ArrayList<>();
    private final ReasonCounts mistakes = new ReasonCounts();

    private FhirFileReader() {}

    /**
     * Reads the given files, and all FHIR files in the given folders and their subfolders. This method blocks.
     * Unreadable input is reported in {@link FhirFileContents#failures}.
     *
     * @param input the stream to read instead of a file if a path is {@code -}
     */
    public static FhirFileContents read(List<Path> paths, InputStream input) {
        FhirFileReader reader = new FhirFileReader();
        for (Path path : paths) {
            if (path.toString().equals("-")) {
                reader.add("standard input", () -> input);
            } else if (Files.isDirectory(path)) {
                reader.addFolder(path);
            } else {
                reader.add(path.toString(), () -> Files.newInputStream(path));
            }
        }
        return reader.records();
    }

    /**
     * Returns the entries of one file. This method blocks.
     *
     * @throws MalformedException if any part of the file cannot be read
     */
    public static List<SourceEntry> readFile(String name, InputStream file) throws IOException {
        byte[] raw = file.readAllBytes();
        FhirFileReader reader = new FhirFileReader();
        reader.add(name, () -> new ByteArrayInputStream(raw));
        FhirFileContents records = reader.records();
        if (!records.failures().isEmpty()) {
            throw new MalformedException("", records.failures().get(0).text());
        }
        return records.entries();
    }

    private FhirFileContents records() {
        return new FhirFileContents(
                FullUrlGenerator.complete(entries),
                failures,
                ignored,
                mistakes.lines().limit(MAX_MISTAKES).toList(),
                documents);
    }

    private void addFolder(Path folder) {
        Path root;
        List<Path> files;
        try (Stream<Path> found = Files.walk(folder.toRealPath())) {
            root = folder.toRealPath();
            files = found.filter(file -> !Files.isDirectory(file)).sorted().toList();
        } catch (IOException | java.io.UncheckedIOException unreadable) {
            failures.add(ReadFailure.ofFile(folder.toString(), "the folder cannot be read"));
            return;
        }
        for (Path file : files) {
            String name = root.relativize(file).toString().replace('\\', '/');
            boolean hidden = file.getFileName().toString().startsWith(".");
            if (!hidden && FHIR_FILE.matcher(name).matches()) {
                add(name, () -> Files.newInputStream(file));
            } else {
                ignored.add(name + ": "
                        + (hidden ? "hidden files are skipped" : "the file name does not end in " + EXTENSIONS));
            }
        }
    }

    private void add(String name, IOSupplier<InputStream> source) {
        try (InputStream file = source.get()) {
            byte[] raw = FileDecoder.readBytes(file);
            byte[] text = FileDecoder.decode(raw);
            byte[] json = isXml(text) ? XmlToJsonConverter.toJson(new String(text, StandardCharsets.UTF_8)) : text;
            List<SourceDocument> found = new ArrayList<>();
            FhirJsonFileParser parser = new FhirJsonFileParser(name, json, entries, failures, found, mistakes);
            parser.parse();
            String type = isXml(text) ? "application/fhir+xml" : FhirDocument.JSON_TYPE;
            found.forEach(each -> documents.add(parser.isWholeFile(each) ? each.withContent(raw, type) : each));
        } catch (MalformedXmlException malformed) {
            failures.add(new ReadFailure(name, malformed.line(), malformed.column(), malformed.getMessage()));
        } catch (UndecodableFileException undecodable) {
            failures.add(ReadFailure.ofFile(name, undecodable.getMessage()));
        } catch (IOException unreadable) {
            failures.add(ReadFailure.ofFile(name, "the file does not exist or cannot be opened"));
        }
    }

    private static boolean isXml(byte[] text) {
        int begin = 0;
        while (begin < text.length && text[begin] >= 0 && text[begin] <= ' ') {
            begin++;
        }
        return begin < text.length && text[begin] == '<';
    }
}
