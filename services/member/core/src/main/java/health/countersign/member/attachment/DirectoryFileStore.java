package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Stores files in a directory, in subdirectories named after the first two hex digits of their digests. Several
 * processes can share the directory.
 */
record DirectoryFileStore(Path directory) implements FileStore {
    /** The age at which a temporary (scratch) file is assumed to have been left behind by a killed process. */
    private static final Duration MAX_SCRATCH_AGE = Duration.ofDays(1);

    @Override
    public Path createScratchFile() throws IOException {
        Path incoming = Files.createDirectories(directory.resolve("incoming"));
        Path scratch = Files.createTempFile(incoming, "", ".part");
        // The file system's own clock sets the modification times, and on a network volume it can differ from ours.
        long cutoff = Files.getLastModifiedTime(scratch).toMillis() - MAX_SCRATCH_AGE.toMillis();
        try (Stream<Path> files = Files.list(incoming)) {
            for (Path abandoned :
                    files.filter(file -> file.toFile().lastModified() < cutoff).toList()) {
                Files.deleteIfExists(abandoned);
            }
        }
        return scratch;
    }

    @Override
    public void put(Digest name, Path scratch) throws IOException {
        Path file = file(name);
        Files.createDirectories(file.getParent());
        try (FileChannel bytes = FileChannel.open(scratch, StandardOpenOption.WRITE)) {
            bytes.force(true);
        }
        Files.move(scratch, file, StandardCopyOption.ATOMIC_MOVE);
        flush(file.getParent());
        flush(directory);
    }

    private static void flush(Path folder) throws IOException {
        try (FileChannel names = FileChannel.open(folder)) {
            names.force(true);
        } catch (AccessDeniedException windows) {
            // Ignore the failure to flush the directory. On Windows a directory cannot be opened for flushing, and its
            // entries are persisted without a flush.
        }
    }

    @Override
    public boolean has(Digest name) {
        return Files.exists(file(name));
    }

    @Override
    public InputStream read(Digest name) throws IOException {
        return Files.newInputStream(file(name));
    }

    @Override
    public void delete(Digest name) throws IOException {
        Files.deleteIfExists(file(name));
    }

    private Path file(Digest name) {
        return directory.resolve(name.hex().substring(0, 2)).resolve(name.hex());
    }

    @Override
    public void close() {}
}
