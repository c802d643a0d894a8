package health.countersign.consortium.keys;

import health.countersign.consortium.vault.TransitClient;
import health.countersign.consortium.vault.TransitKey;
import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.StrictObjectReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;

/**
 * The file with the data key that encrypts the section, index and restricted keys in the read model. The key service
 * protects the data key. It is not stored in the database, so that a rebuilt or restored read model is protected too.
 */
public record DatabaseKeyFile(KeyDirectory keys) {
    private static final String USE = "database";
    private static final String ALGORITHM = "AES-256-GCM";
    private static final byte[] ASSOCIATED_DATA = USE.getBytes(StandardCharsets.US_ASCII);

    private record Content(TransitKey key, String ciphertext) {}

    Path path() {
        return keys.directory().resolve(USE + ".key");
    }

    /** Returns the 32 bytes of the data key, or empty if the organization has none. */
    public Optional<Bytes> read() throws IOException {
        if (Files.notExists(path())) {
            return Optional.empty();
        }
        Content content = KeyDirectory.parse(path(), tree -> StrictObjectReader.read(tree, DatabaseKeyFile::content));
        return Optional.of(
                Bytes.of(keys.requireTransit().decrypt(content.key(), content.ciphertext(), ASSOCIATED_DATA)));
    }

    private static Content content(StrictObjectReader fields) {
        fields.constant("v", 2L);
        fields.constant("use", USE);
        fields.constant("algorithm", ALGORITHM);
        return new Content(fields.object("vault", TransitKey::of), fields.string("ciphertext"));
    }

    /** Returns the content of a file with a new data key. */
    byte[] generate() {
        TransitClient transit = keys.requireTransit();
        TransitKey key = transit.createEncryptionKey(USE);
        String ciphertext = transit.encrypt(key, Bytes.random(32).array(), ASSOCIATED_DATA);
        return CanonicalJson.bytes(
                Map.of("v", 2L, "use", USE, "algorithm", ALGORITHM, "vault", key.tree(), "ciphertext", ciphertext));
    }

    /** Creates the file atomically and durably, because the database is unreadable without it. Never overwrites. */
    void write(byte[] content) throws IOException {
        Path temporary = path().resolveSibling(path().getFileName() + SecureFileEraser.TEMP_SUFFIX);
        Files.deleteIfExists(temporary);
        OwnerOnlyFileWriter.write(temporary, content);
        Files.setOwner(temporary, Files.getOwner(keys.directory()));
        Files.move(temporary, path());
        try (FileChannel directory = FileChannel.open(keys.directory(), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }
}
