package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import health.countersign.store.engine.AttachmentLocationSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A store for files, in which each file's name is the SHA-256 of its bytes. The methods block and are thread-safe.
 * Callers must verify the bytes that they read.
 */
interface FileStore extends AutoCloseable {
    static FileStore open(AttachmentLocationSettings settings) {
        return settings.directory()
                .<FileStore>map(DirectoryFileStore::new)
                .orElseGet(() -> new S3Store(settings.s3().orElseThrow()));
    }

    /**
     * Creates an empty temporary file in which to collect bytes until their digest is known. The caller must delete it.
     */
    Path createScratchFile() throws IOException;

    /** Stores the content of a scratch file durably, replacing any file with the same name. */
    void put(Digest name, Path scratch) throws IOException;

    boolean has(Digest name) throws IOException;

    /** Opens a file for reading. Fails with {@link NoSuchFileException} if it does not exist. */
    InputStream read(Digest name) throws IOException;

    /**
     * Deletes the file and all of its earlier versions. Also succeeds if the file does not exist.
     *
     * @throws S3VersionDeletionException if the store does not allow deleting the versions
     */
    void delete(Digest name) throws IOException;

    @Override
    void close();
}
