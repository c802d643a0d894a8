package health.countersign.app.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Determines the format of a file from its content. The file name is ignored, because it is often wrong. */
public final class FileFormatDetector {
    /** The number of bytes that are examined. It leaves room for long comments before an XML root element. */
    private static final int HEAD_BYTES = 1024 * 1024;

    /** DICOM comes first, because the 128-byte preamble of a DICOM file can be a valid TIFF header. */
    private static final List<Signature> SIGNATURES = List.of(
            Signature.of(".{128}DICM[\\x00\\x02\\x08]\\x00", "application/dicom", "DICOM file"),
            Signature.of("(?:\\xef\\xbb\\xbf)?\\s{0,1024}%PDF-", "application/pdf", "PDF document"),
            Signature.of("\\x89PNG\\r\\n\\x1a\\n", "image/png", "PNG image"),
            Signature.of("\\xff\\xd8\\xff", "image/jpeg", "JPEG image"),
            Signature.of("\\x00{3}\\x0cjP  ", "image/jp2", "JPEG 2000 image"),
            Signature.of("GIF8[79]a", "image/gif", "GIF image"),
            Signature.of("II[*+]\\x00|MM\\x00[*+]", "image/tiff", "TIFF image"),
            Signature.of("BM.{4}\\x00{4}", "image/bmp", "BMP image"),
            Signature.of("RIFF.{4}WEBP", "image/webp", "WebP image"),
            Signature.of("\\x00.{3}ftyphei[cx]", "image/heic", "HEIC image"),
            Signature.of("\\x00.{3}ftypavif", "image/avif", "AVIF image"),
            Signature.of("\\x00.{3}ftyp(?:isom|mp4[12])", "video/mp4", "MP4 video"),
            Signature.of("RIFF.{4}WAVE", "audio/wav", "WAV recording"),
            Signature.of("\\{\\\\rtf", "application/rtf", "RTF document"));

    private FileFormatDetector() {}

    /** The bytes with which every file of a format starts, as a regex over ISO 8859-1 text. */
    private record Signature(Pattern start, FileFormat format) {
        static Signature of(String regex, String mediaType, String description) {
            return new Signature(Pattern.compile(regex, Pattern.DOTALL), new FileFormat(mediaType, description));
        }
    }

    /**
     * Returns the format of a regular file, or {@link FileFormat#UNKNOWN}. This method blocks.
     *
     * @throws IOException if the file cannot be read
     */
    public static FileFormat detect(Path file) throws IOException {
        byte[] head;
        try (InputStream bytes = Files.newInputStream(file)) {
            head = bytes.readNBytes(HEAD_BYTES);
        }
        String start = new String(head, ISO_8859_1);
        Optional<FileFormat> bySignature = SIGNATURES.stream()
                .filter(signature -> signature.start().matcher(start).lookingAt())
                .map(Signature::format)
                .findFirst();
        if (bySignature.isPresent()) {
            return bySignature.get();
        } else if (FileDecoder.startsWith(head, 'P', 'K', 3, 4)) {
            return OfficeFormatDetector.ofZip(file);
        } else if (FileDecoder.startsWith(head, 0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1)) {
            return OfficeFormatDetector.ofCompoundFile(file, head);
        }
        return FileDecoder.isGzip(head) ? ofGzip(file) : TextFormatDetector.detect(head);
    }

    /** Looks into a gzip file, because FHIR files can be imported without unpacking them. */
    private static FileFormat ofGzip(Path file) {
        try (InputStream zipped = Files.newInputStream(file);
                InputStream bytes = new GZIPInputStream(zipped)) {
            FileFormat content = TextFormatDetector.detect(bytes.readNBytes(HEAD_BYTES));
            return content.isFhir() ? content : FileFormat.GZIP;
        } catch (IOException damaged) {
            return FileFormat.GZIP;
        }
    }
}
