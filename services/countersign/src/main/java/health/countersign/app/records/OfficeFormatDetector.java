package health.countersign.app.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Distinguishes the Microsoft Office and OpenDocument formats, which share two container formats. */
final class OfficeFormatDetector {
    private static final FileFormat ZIP = new FileFormat("application/zip", "ZIP archive");
    private static final FileFormat COMPOUND_FILE = new FileFormat("application/x-ole-storage", "OLE compound file");
    private static final String OPEN_XML = "application/vnd.openxmlformats-officedocument.";
    private static final String OPEN_DOCUMENT = "application/vnd.oasis.opendocument.";
    private static final int MAX_MEDIA_TYPE_BYTES = 100;

    /** The Office Open XML formats, by the name of their main part. */
    private static final Map<String, FileFormat> BY_PART = Map.of(
            "word/document.xml", new FileFormat(OPEN_XML + "wordprocessingml.document", "Word document"),
            "xl/workbook.xml", new FileFormat(OPEN_XML + "spreadsheetml.sheet", "Excel workbook"),
            "ppt/presentation.xml",
                    new FileFormat(OPEN_XML + "presentationml.presentation", "PowerPoint presentation"));

    private static final List<FileFormat> OPEN_DOCUMENT_FORMATS = List.of(
            new FileFormat(OPEN_DOCUMENT + "text", "OpenDocument text"),
            new FileFormat(OPEN_DOCUMENT + "spreadsheet", "OpenDocument spreadsheet"),
            new FileFormat(OPEN_DOCUMENT + "presentation", "OpenDocument presentation"),
            new FileFormat(OPEN_DOCUMENT + "graphics", "OpenDocument drawing"));

    /** The binary formats of Office 97 to 2003, by the name of their main stream. */
    private static final Map<String, FileFormat> BY_STREAM = Map.of(
            "WordDocument", new FileFormat("application/msword", "Word document"),
            "Workbook", new FileFormat("application/vnd.ms-excel", "Excel workbook"),
            "PowerPoint Document", new FileFormat("application/vnd.ms-powerpoint", "PowerPoint presentation"));

    // The layout of a compound file is defined in [MS-CFB], sections 2.2 and 2.6.
    private static final int HEADER_BYTES = 512;
    private static final int SECTOR_SHIFT_OFFSET = 30;
    private static final int DIRECTORY_SECTOR_OFFSET = 48;
    private static final int DIRECTORY_ENTRY_BYTES = 128;
    private static final int NAME_BYTES = 64;
    private static final int EXAMINED_DIRECTORY_BYTES = 4096;

    private OfficeFormatDetector() {}

    /** Returns the format of a file that starts like a ZIP archive. */
    static FileFormat ofZip(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile(), ISO_8859_1)) {
            String declared = declaredMediaType(zip);
            return OPEN_DOCUMENT_FORMATS.stream()
                    .filter(format -> format.mediaType().equals(declared))
                    .findFirst()
                    .or(() -> zip.stream()
                            .map(ZipEntry::getName)
                            .filter(BY_PART::containsKey)
                            .map(BY_PART::get)
                            .findFirst())
                    .orElse(ZIP);
        } catch (IOException damaged) {
            return FileFormat.UNKNOWN;
        }
    }

    private static String declaredMediaType(ZipFile zip) throws IOException {
        ZipEntry entry = zip.getEntry("mimetype");
        if (entry == null) {
            return "";
        }
        try (InputStream bytes = zip.getInputStream(entry)) {
            return new String(bytes.readNBytes(MAX_MEDIA_TYPE_BYTES), ISO_8859_1).strip();
        }
    }

    /** Returns the format of a compound file, based on the first entries of its directory. */
    static FileFormat ofCompoundFile(Path file, byte[] head) throws IOException {
        if (head.length < HEADER_BYTES) {
            return FileFormat.UNKNOWN;
        }
        ByteBuffer header = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        long sectorBytes = header.getShort(SECTOR_SHIFT_OFFSET) == 12 ? 4096 : 512;
        long directorySector = Integer.toUnsignedLong(header.getInt(DIRECTORY_SECTOR_OFFSET));
        ByteBuffer directory = ByteBuffer.allocate(EXAMINED_DIRECTORY_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            int length = channel.read(directory, (directorySector + 1) * sectorBytes);
            for (int offset = 0; offset + NAME_BYTES <= length; offset += DIRECTORY_ENTRY_BYTES) {
                String name = new String(directory.array(), offset, NAME_BYTES, UTF_16LE).split("\0", 2)[0];
                if (BY_STREAM.containsKey(name)) {
                    return BY_STREAM.get(name);
                }
            }
        }
        return COMPOUND_FILE;
    }
}
