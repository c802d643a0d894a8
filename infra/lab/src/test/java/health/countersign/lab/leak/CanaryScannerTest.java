package health.countersign.lab.leak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CanaryScannerTest {
    private final CanaryScanner scanner = new CanaryScanner(List.of("Kanarie00001qzj", "Kanarie00002qzj"));

    @Test
    void findsRawAndEncodedKeys() {
        byte[] key = {-1, 0, -128, 7, -61, 40, -2, 9, 100, -99, 0, 1};
        CanaryScanner keys = CanaryScanner.ofBytes(List.of(key));

        assertThat(keys.find(key)).contains("ff008007c328fe09649d0001");
        assertThat(keys.find(Base64.getUrlEncoder().encode(key))).isPresent();
        assertThat(keys.find(new byte[64])).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "ab", "abc", "abcd"})
    void findsCanaryAtAnyOffsetInAnyEncoding(String prefix) throws Exception {
        byte[] text = (prefix + "Kanarie00002qzj and more").getBytes(StandardCharsets.UTF_8);

        assertThat(scanner.find(text)).contains("Kanarie00002qzj");
        assertThat(scanner.find(Base64.getEncoder().encode(text))).contains("Kanarie00002qzj");
        assertThat(scanner.find(Base64.getUrlEncoder().encode(text))).contains("Kanarie00002qzj");
        assertThat(scanner.find(Base64.getEncoder()
                        .encode((prefix + Base64.getEncoder().encodeToString(text))
                                .getBytes(StandardCharsets.US_ASCII))))
                .as("a content as it is before it is encrypted, in an event that says so in JSON")
                .contains("Kanarie00002qzj");
        assertThat(scanner.find(HexFormat.of().formatHex(text).getBytes(StandardCharsets.US_ASCII)))
                .contains("Kanarie00002qzj");
        assertThat(scanner.find((prefix + "Kanarie00002qzj").getBytes(StandardCharsets.UTF_16)))
                .contains("Kanarie00002qzj");
        assertThat(scanner.find(compressed(prefix, text, GZIPOutputStream::new)))
                .contains("Kanarie00002qzj");
        assertThat(scanner.find(compressed(prefix, text, DeflaterOutputStream::new)))
                .contains("Kanarie00002qzj");
    }

    @Test
    void findsAllCanariesInNestedEncodings() throws IOException {
        String noise = new Random(1).ints(100).boxed().toList().toString();
        String attachment =
                Base64.getEncoder().encodeToString((noise + "Kanarie00002qzj").getBytes(StandardCharsets.UTF_8));
        byte[] content = compressed("", attachment.getBytes(StandardCharsets.UTF_8), DeflaterOutputStream::new);
        String response = "{\"name\":\"Kanarie00001qzj\",\"content\":\"%s\"}"
                .formatted(Base64.getUrlEncoder().encodeToString(content));

        assertThat(scanner.findAll(response.getBytes(StandardCharsets.UTF_8)))
                .containsExactly("Kanarie00001qzj", "Kanarie00002qzj");
    }

    @Test
    void reportsNoFalseMatches() {
        assertThat(scanner.find("Kanarie00003qzj".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
        assertThat(scanner.find(new byte[3])).isEmpty();
    }

    @Test
    void aPlantedFileIsFoundAndTheOthersAreNot(@TempDir Path directory) throws Exception {
        Path planted = Files.createDirectories(directory.resolve("deep/within")).resolve("view.db");
        Files.write(
                planted,
                compressed("SQLite", "Kanarie00001qzj".getBytes(StandardCharsets.UTF_8), GZIPOutputStream::new));
        Files.writeString(directory.resolve("other"), "Kanarie00003qzj");

        assertThat(scanner.findInFiles(directory)).containsExactly(planted);
    }

    private interface Compression {
        OutputStream into(OutputStream out) throws IOException;
    }

    private static byte[] compressed(String prefix, byte[] text, Compression compression) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(prefix.getBytes(StandardCharsets.UTF_8));
        try (OutputStream compressed = compression.into(bytes)) {
            compressed.write(text);
        }
        return bytes.toByteArray();
    }
}
