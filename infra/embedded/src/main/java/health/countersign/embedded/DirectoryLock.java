package health.countersign.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * A file lock that prevents a second node, in this process or another, from using a data directory. The operating
 * system releases it when the process ends.
 */
public final class DirectoryLock implements AutoCloseable {
    private static final String FILE = "in-use.lock";

    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Creates the directory if it is missing, and locks it.
     *
     * @throws EmbeddedStartException if the directory is already locked or is not writable
     */
    public static DirectoryLock of(Path directory) {
        FileChannel channel = open(directory);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return new DirectoryLock(channel);
            }
            channel.close();
        } catch (OverlappingFileLockException e) {
            IOUtils.closeQuietly(channel, e::addSuppressed);
        } catch (IOException e) {
            IOUtils.closeQuietly(channel, e::addSuppressed);
            throw new EmbeddedStartException("cannot lock " + directory + ": " + e.getMessage(), e);
        }
        throw new EmbeddedStartException(
                directory + " is in use by another program; stop that program or choose another directory");
    }

    private static FileChannel open(Path directory) {
        try {
            Files.createDirectories(directory);
            return FileChannel.open(directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new EmbeddedStartException("cannot write to " + directory + ": " + e, e);
        }
    }

    @Override
    public void close() {
        Uncheck.run(channel::close);
    }
}
