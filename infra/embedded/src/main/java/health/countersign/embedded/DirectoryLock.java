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

/** Keeps a second node, in this process or another, off a data directory; the operating system frees it. */
public final class DirectoryLock implements AutoCloseable {
    private static final String FILE = "in-use.lock";

    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Makes the directory if it is missing and locks it.
     *
     * @throws EmbeddedStartException if somebody else holds it, or it cannot be written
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
                directory + " is in use by another program: stop that one, or choose another directory");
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
