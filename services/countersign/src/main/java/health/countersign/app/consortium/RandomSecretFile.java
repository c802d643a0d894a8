package health.countersign.app.consortium;

import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.domain.Bytes;
import health.countersign.platform.settings.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A random secret that is generated once and stored in a file that only its owner can read. */
public final class RandomSecretFile {
    private static final int BYTES = 32;

    private RandomSecretFile() {}

    /**
     * Returns the secret in the given file, which is 32 random bytes in base64url. Creates the file and its directory
     * if they do not exist.
     */
    public static Secret loadOrCreate(Path file) throws IOException {
        if (!Files.exists(file)) {

            OwnerOnlyFileWriter.createDirectory(file.getParent());
            OwnerOnlyFileWriter.write(file, Bytes.random(BYTES).base64().getBytes(StandardCharsets.US_ASCII));
        }
        return new Secret(Files.readString(file, StandardCharsets.US_ASCII));
    }
}
