package health.countersign.app.consortium;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * A settings file that a command can generate again without overwriting the operator's edits. Its first line holds a
 * checksum of the other lines. A file without a matching checksum counts as edited.
 */
public record GeneratedSettingsFile(Path file) {
    private static final String HEADER = "# Generated. Commands replace this file only if it is unedited. Checksum: ";

    /** Returns the file that receives the generated settings if {@link #file} was edited. */
    public Path replacement() {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    /** Returns whether the file exists and differs from the content that was last generated. */
    boolean isEdited() throws IOException {
        if (Files.notExists(file)) {
            return false;
        }
        // An editor may have saved the file in any encoding, and ISO 8859-1 preserves all bytes.
        String text = Files.readString(file, ISO_8859_1);
        return !text.startsWith(header(withoutHeader(text).getBytes(ISO_8859_1)));
    }

    void write(String yaml) throws IOException {
        Files.deleteIfExists(replacement());
        overwrite(target(), yaml);
    }

    /** Writes generated settings to a file, even if it was edited. */
    static void overwrite(Path file, String yaml) throws IOException {
        Files.writeString(file, header(yaml.getBytes(UTF_8)) + yaml);
    }

    /** Adds sections to the settings that {@link #write} has just generated. */
    void append(String yaml) throws IOException {
        write(withoutHeader(Files.readString(target())) + yaml);
    }

    private Path target() throws IOException {
        return isEdited() ? replacement() : file;
    }

    private static String header(byte[] yaml) {
        return HEADER + HexFormat.of().formatHex(Sha256.of(yaml), 0, 8) + "\n";
    }

    private static String withoutHeader(String text) {
        return text.substring(text.indexOf('\n') + 1);
    }
}
