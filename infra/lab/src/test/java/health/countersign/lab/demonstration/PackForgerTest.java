package health.countersign.lab.demonstration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Base64Url;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackForgerTest {
    @TempDir
    private Path directory;

    @Test
    void altersOnlyTheFirstMatchInTheCopy() throws IOException {
        Path original = pack(line("other") + line("a severe reaction") + line("severe"));
        byte[] before = Files.readAllBytes(original);
        Path copy = directory.resolve("copy.zip");

        PackForger.forge(original, copy, "severe", "mild");

        assertThat(read(copy, "cards/c.jsonl")).isEqualTo(line("other") + line("a mild reaction") + line("severe"));
        assertThat(read(copy, "lanes/0.jsonl")).isEqualTo(line("severe"));
        assertThat(original).hasBinaryContent(before);
    }

    @Test
    void failsIfThereIsNothingToAlter() throws IOException {
        Path original = pack(line("other"));

        assertThatThrownBy(() -> PackForger.forge(original, directory.resolve("copy.zip"), "severe", "mild"))
                .hasMessage("no entry of the pack contains 'severe'");
    }

    /** Returns the content of a change that has a masked leaf and a disclosed leaf. */
    private static String line(String value) {
        return "{\"change\":\"c\",\"leaves\":[[\"hash\"],[\"salt\",\"%s\"]]}\n"
                .formatted(Base64Url.encode(value.getBytes(StandardCharsets.UTF_8)));
    }

    private Path pack(String card) throws IOException {
        Path pack = directory.resolve("original.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(pack))) {
            zip.putNextEntry(new ZipEntry("lanes/0.jsonl"));
            zip.write(line("severe").getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("cards/c.jsonl"));
            zip.write(card.getBytes(StandardCharsets.UTF_8));
        }
        return pack;
    }

    private static String read(Path pack, String name) throws IOException {
        try (ZipFile zip = new ZipFile(pack.toFile())) {
            return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
