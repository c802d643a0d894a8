package health.countersign.gateway.hl7v2.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a file reads the same however an editor has saved it. */
class FileFormsTest {
    private static final String MESSAGE = "MSH|^~\\&|KIS||||||ADT^A31|1|P|2.5||||||8859/1\rPID|1||7||M\u00FCller\r";

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-8", "UTF-16", "UTF-16LE", "x-UTF-16LE-BOM"})
    void readsAFileThatWasSavedInAnotherEncoding(String charset) {
        assertThat(read(MESSAGE.repeat(2), charset))
                .map(message -> message.segments().get(1).text(5))
                .containsExactly("M\u00FCller", "M\u00FCller");
    }

    @Test
    void splitsConcatenatedFilesThatEachHaveAByteOrderMark() {
        assertThat(read(("\uFEFF" + MESSAGE).repeat(2) + "BTS \r", "UTF-8"))
                .map(message -> message.segments().size())
                .containsExactly(2, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"IAM", "ARV", "RXA", "RXE", "RXR", "RXC", "PRB"})
    void findsASegmentAfterAnotherKindOfLineEnd(String name) {
        assertThat(read(MESSAGE + "NTE|1||Text\n" + name + "|1", "UTF-8").get(0).segments())
                .map(Segment::name)
                .containsExactly("MSH", "PID", "NTE", name);
    }

    @ParameterizedTest
    @CsvSource({
        "M M, ''",
        "FHS| BHS| M M BTS|002 BHS| BTS|0 BHS| M BTS FTS|3, ''",
        "FHS| M M FTS|1, ''",
        "BHS| M BTS||comment, ''",
        "BHS| M BTS|2, 'BTS: Expected 2 messages, found 1.'",
        "BHS| BTS|2, 'BTS: Expected 2 messages, found 0.'",
        "FHS| BHS| M BTS|1 FTS|2, 'FTS: Expected 2 batches, found 1.'",
        "FHS| BHS| M, 'BTS: The trailer is missing.'",
        "BHS| M BHS| M BTS|1, 'BTS: The trailer is missing.'",
        "FHS| BHS| M BTS|1, 'FTS: The trailer is missing.'"
    })
    void comparesTrailersWithContent(String layout, String expected) {
        String file = layout.replace("HS|", "HS|^~\\&").replace(" ", "\r").replace("M", MESSAGE);

        assertThat(Hl7Batch.of(Buffer.buffer(file))
                        .incomplete()
                        .map(Hl7Error::describe)
                        .orElse(""))
                .isEqualTo(expected.isEmpty() ? "" : expected + " Send the whole batch again.");
    }

    private static List<Hl7Message> read(String file, String charset) {
        return Hl7Batch.of(Buffer.buffer(file, charset)).messages().stream()
                .map(message -> Hl7Message.read(message.getBytes(), ISO_8859_1))
                .toList();
    }
}
