package health.countersign.lab.demonstration;

import health.countersign.domain.Base64Url;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Alters a fact in a copy of a pack. The copy stays well-formed, so that only its hashes can reveal the forgery. */
final class PackForger {
    private final String genuine;
    private final String forged;
    private boolean altered;

    private PackForger(String genuine, String forged) {
        this.genuine = genuine;
        this.forged = forged;
    }

    /**
     * Copies a pack, and replaces a string in the first entry that contains it.
     *
     * @throws IOException if no entry contains the string, or if a file cannot be read or written
     */
    static void forge(Path original, Path copy, String genuine, String forged) throws IOException {
        PackForger forger = new PackForger(genuine, forged);
        try (ZipFile source = new ZipFile(original.toFile());
                ZipOutputStream target = new ZipOutputStream(Files.newOutputStream(copy))) {
            for (ZipEntry file : source.stream().toList()) {
                target.putNextEntry(new ZipEntry(file.getName()));
                forger.copy(source, file, target);
            }
        }
        if (!forger.altered) {
            throw new IOException("no entry of the pack contains '%s'".formatted(genuine));
        }
    }

    private void copy(ZipFile source, ZipEntry file, OutputStream target) throws IOException {
        try (InputStream content = source.getInputStream(file)) {
            if (!file.getName().startsWith("cards/")) {
                content.transferTo(target);
                return;
            }
            for (String line : new String(content.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                target.write(((altered ? line : alter(line)) + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Alters the content of one change. A leaf has a salt and a value, or only a hash if its entry is masked. */
    private String alter(String line) {
        JsonObject change = new JsonObject(line);
        for (Object each : change.getJsonArray("leaves")) {
            JsonArray leaf = (JsonArray) each;
            String value =
                    leaf.size() == 2 ? new String(Base64Url.decode(leaf.getString(1)), StandardCharsets.UTF_8) : "";
            if (value.contains(genuine)) {
                leaf.set(1, Base64Url.encode(value.replace(genuine, forged).getBytes(StandardCharsets.UTF_8)));
                altered = true;
                return change.encode();
            }
        }
        return line;
    }
}
