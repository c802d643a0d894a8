package health.countersign.app.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads files that are longer than one chunk, and folders that are longer than one page. */
class LargeFileReadingTest {
    private static final String LINE =
            "{\"resourceType\":\"Basic\",\"id\":\"b\",\"code\":{\"text\":\"%s\"}}".formatted("x".repeat(10_000));
    private static final String LINES = (LINE + "\r\n").repeat(250);

    @TempDir
    private Path folder;

    @Test
    void countsLinesAndPositionsAcrossChunks() throws IOException {
        FhirFileContents contents = read(("broken\n" + LINES + "  {]\n" + LINE).getBytes(UTF_8));

        assertThat(contents.entries())
                .hasSize(251)
                .last()
                .extracting(SourceEntry::position)
                .isEqualTo(250);
        assertThat(contents.failures()).extracting(ReadFailure::line).containsExactly(1, 252);
    }

    @Test
    void readsLargeBundleWithNdjsonExtensionAsOneDocument() throws IOException {
        String entry = "{\"resource\":\n" + LINE + "\n}";
        String bundle = "{\"resourceType\":\"Bundle\",\"entry\":[\n" + (entry + ",\n").repeat(250) + entry + "]}";

        FhirFileContents contents = read(bundle.getBytes(UTF_8));

        assertThat(contents.failures()).isEmpty();
        assertThat(contents.entries()).hasSize(251);
    }

    @Test
    void readsAllMembersOfConcatenatedGzipFile() throws IOException {
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        members.writeBytes(gzip(LINES));
        members.writeBytes(gzip(LINES));

        assertThat(read(members.toByteArray()).entries()).hasSize(500);
    }

    @Test
    void reportsFirstUnreadLineOfTruncatedGzipFile() throws IOException {
        byte[] zipped = gzip(LINES);

        FhirFileContents contents = read(Arrays.copyOf(zipped, zipped.length - 20));

        assertThat(contents.failures())
                .extracting(ReadFailure::cause)
                .containsExactly("line %d and all later lines were not read: the gzip file is damaged or incomplete"
                        .formatted(contents.entries().size() + 1));
    }

    @Test
    void doesNotGuessEncodingOfLaterChunkInUtf8File() throws IOException {
        String umlaut = LINE.replace("xx", "xü") + "\n";
        Files.writeString(folder.resolve("a.ndjson"), umlaut + LINES);
        Files.writeString(folder.resolve("a.ndjson"), umlaut, ISO_8859_1, StandardOpenOption.APPEND);

        assertThat(FhirFileReader.read(List.of(folder), InputStream.nullInputStream())
                        .failures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.cause()).contains("mixes UTF-8 with another encoding"));
    }

    @Test
    void listsFolderInOrderAcrossPages() throws IOException {
        Files.createDirectory(folder.resolve("b"));
        for (String name : List.of("c", "b/2", "a", "b/1", "d")) {
            Files.createFile(folder.resolve(name));
        }
        FolderScanner scanner = new FolderScanner(folder, 2);

        assertThat(scanner.nextPage()).containsExactly(folder.resolve("a"), folder.resolve("b/1"));
        assertThat(scanner.nextPage()).containsExactly(folder.resolve("b/2"), folder.resolve("c"));
        assertThat(scanner.nextPage()).containsExactly(folder.resolve("d"));
        assertThat(scanner.nextPage()).isEmpty();
    }

    private FhirFileContents read(byte[] bytes) throws IOException {
        Files.write(folder.resolve("a.ndjson"), bytes);
        return FhirFileReader.read(List.of(folder), InputStream.nullInputStream());
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream zipped = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(zipped)) {
            gzip.write(text.getBytes(UTF_8));
        }
        return zipped.toByteArray();
    }
}
