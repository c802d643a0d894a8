package health.countersign.member.attachment;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Contract tests that every {@link FileStore} must pass. */
abstract class FileStoreContract {
    static final byte[] BYTES = "not much of a file".repeat(30_000).getBytes(US_ASCII);
    static final Digest NAME = Digest.of(BYTES);

    abstract FileStore open();

    @Test
    void returnsStoredFileUntilDeleted() throws IOException {
        try (FileStore store = open()) {
            assertThat(store.has(NAME)).isFalse();
            put(store, BYTES);
            put(store, BYTES);

            assertThat(store.has(NAME)).isTrue();
            try (InputStream file = store.read(NAME)) {
                assertThat(file).hasBinaryContent(BYTES);
            }
            store.delete(NAME);
            store.delete(NAME);
            assertThatThrownBy(() -> store.read(NAME)).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void rejectsBytesWithUnexpectedDigest() throws IOException {
        try (FileStore store = open()) {
            assertThatThrownBy(() -> put(store, new byte[] {1})).isInstanceOf(DamagedFileException.class);

            assertThat(store.has(NAME)).isFalse();
            assertThat(store.has(Digest.of(new byte[] {1}))).isFalse();
        }
    }

    static void put(FileStore store, byte[] bytes) throws IOException {
        try (IncomingFile file = new IncomingFile(store)) {
            file.add(bytes);
            file.commit(Optional.of(NAME));
        }
    }
}
