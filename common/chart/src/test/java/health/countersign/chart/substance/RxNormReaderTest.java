package health.countersign.chart.substance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RxNormReaderTest {
    @TempDir
    Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(
                directory.resolve("RXNCONSO.RRF"), concept(1, "IN", "amoxicillin") + concept(2, "BN", "Clavulin"));
        Files.writeString(directory.resolve("RXNREL.RRF"), "1||CUI|RO|2||CUI|tradename_of|9||RXNORM|||||4096|\n");
    }

    @Test
    void namesMissingFile() throws IOException {
        Files.delete(directory.resolve("RXNREL.RRF"));

        assertRejected("RXNREL.RRF does not exist");
    }

    @Test
    void namesMalformedLine() throws IOException {
        Files.writeString(directory.resolve("RXNCONSO.RRF"), concept(1, "IN", "amoxicillin") + "2|ENG|");

        assertRejected("2 columns instead of 18 in line 2");
    }

    @Test
    void rejectsFileWithoutLineBreaks() throws IOException {
        Files.writeString(directory.resolve("RXNCONSO.RRF"), "x".repeat(100_000));

        assertRejected("characters in line 1");
    }

    @Test
    void rejectsEmptyFile() throws IOException {
        Files.writeString(directory.resolve("RXNREL.RRF"), "");

        assertRejected("has no ingredient relation");
    }

    private void assertRejected(String message) {
        assertThatThrownBy(() -> SubstanceCatalog.withRxNorm(directory))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(directory.toString(), message, "install-rxnorm");
    }

    private static String concept(int id, String type, String name) {
        return id + "|ENG||||||9|9|" + id + "||RXNORM|" + type + "|" + id + "|" + name + "||N|4096|\n";
    }
}
