package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFileStoreTest extends FileStoreContract {
    @TempDir
    private Path directory;

    @Override
    FileStore open() {
        return new DirectoryFileStore(directory.resolve("not made yet"));
    }

    @Test
    void deletesOldScratchFilesOfKilledProcess() throws IOException {
        FileStore store = open();
        Path recent = store.createScratchFile();
        Path old = Files.setLastModifiedTime(store.createScratchFile(), FileTime.from(Instant.EPOCH));

        put(store, BYTES);

        assertThat(recent).exists();
        assertThat(old).doesNotExist();
    }
}
