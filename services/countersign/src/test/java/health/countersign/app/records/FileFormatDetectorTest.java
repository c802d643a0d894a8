package health.countersign.app.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that formats are detected from the content of a file whose name is misleading. */
class FileFormatDetectorTest {
    @TempDir
    private Path directory;

    private String detect(byte[] content) throws IOException {
        return FileFormatDetector.detect(Files.write(directory.resolve("file.json"), content))
                .mediaType();
    }

    static Stream<Arguments> contents() {
        return Stream.of(
                Arguments.of("application/pdf", "%PDF-1.7\n"),
                Arguments.of("application/dicom", "II*" + "\0".repeat(125) + "DICM\2\0"),
                Arguments.of("image/tiff", "II*\0\10\0"),
                Arguments.of("image/png", "\211PNG\r\n\32\n"),
                Arguments.of("image/jpeg", "\377\330\377\340"),
                Arguments.of("image/heic", "\0\0\0\30ftypheic"),
                Arguments.of("application/rtf", "{\\rtf1 Dear colleague}"),
                Arguments.of("image/svg+xml", "<?xml version='1.0'?><!-- <html> --><svg/>"),
                Arguments.of("text/html", "<!doctype html>\n<HTML>"),
                Arguments.of("application/xml", "<!DOCTYPE ecg [<!ENTITY a 'b'>]><ecg/>"),
                Arguments.of("application/fhir+xml", "<Patient xmlns='http://hl7.org/fhir'/>"),
                Arguments.of("application/fhir+json", "\357\273\277 {\"resourceType\":\"Patient\"}"),
                Arguments.of("application/json", "[{\"steps\":9000}]"),
                Arguments.of("application/edi-x12", "ISA*00*~GS*HC~ST*837*1~"),
                Arguments.of("x-application/hl7-v2+er7", "MSH|^~\\&|LAB"),
                Arguments.of("text/csv", "ISABEL,note\r\n1,\"a, b\nc\"\r\n"),
                Arguments.of("text/csv", "Tag;Wert\n1;5,4\n"),
                Arguments.of("text/tab-separated-values", "day\tvalue\n1\t5\n"),
                Arguments.of("text/plain", "BMI is normal, M\374ller says.\nNo change.\n"),
                Arguments.of("text/plain", "[2026-01-01] Seen today."),
                Arguments.of("application/octet-stream", "PK\3\4 truncated"),
                Arguments.of("application/octet-stream", "\10\0\5\0CS\n\0"));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("contents")
    void detectsFormatFromFirstBytes(String mediaType, String content) throws IOException {
        assertThat(detect(content.getBytes(ISO_8859_1))).isEqualTo(mediaType);
    }

    @Test
    void detectsTableInUtf16() throws IOException {
        assertThat(detect("day,value\n1,5\n".getBytes(UTF_16))).isEqualTo("text/csv");
    }

    @ParameterizedTest
    @CsvSource({
        "word/document.xml, x, application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        "xl/workbook.xml, x, application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "mimetype, application/vnd.oasis.opendocument.text, application/vnd.oasis.opendocument.text",
        "mimetype, text/html, application/zip"
    })
    void detectsZipBasedFormatFromItsParts(String part, String content, String mediaType) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(part));
            zip.write(content.getBytes(UTF_8));
        }

        assertThat(detect(bytes.toByteArray())).isEqualTo(mediaType);
    }

    @ParameterizedTest
    @CsvSource({
        "WordDocument, application/msword",
        "Workbook, application/vnd.ms-excel",
        "Other, application/x-ole-storage"
    })
    void detectsBinaryOfficeFormatFromItsMainStream(String stream, String mediaType) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(1536)
                .put(0, HexFormat.of().parseHex("d0cf11e0a1b11ae1"))
                .put(30, (byte) 9)
                .put(48, (byte) 1)
                .put(1024 + 128, stream.getBytes(UTF_16LE));

        assertThat(detect(file.array())).isEqualTo(mediaType);
    }

    @ParameterizedTest
    @CsvSource({"{\"resourceType\":\"Patient\"}, application/fhir+json", "notes, application/gzip"})
    void looksForFhirInsideGzip(String content, String mediaType) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(content.getBytes(UTF_8));
        }

        assertThat(detect(bytes.toByteArray())).isEqualTo(mediaType);
    }
}
