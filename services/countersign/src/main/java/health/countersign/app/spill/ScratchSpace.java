package health.countersign.app.spill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates data structures in temporary files, and releases all of them when it is closed.
 *
 * <p>The files can contain patient data. Only their owner can open them, and the operating system deletes them even if
 * the process is killed: on Unix, each file is unlinked before anything is written to it.
 */
public final class ScratchSpace implements AutoCloseable {
    private final Path directory;
    private final List<FileChannel> files = new ArrayList<>();

    /** Creates a space in an existing directory. */
    public ScratchSpace(Path directory) {
        this.directory = directory;
    }

    /** Returns the JVM's directory for temporary files. */
    public static Path defaultDirectory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    public MappedLongArray newArray() {
        return new MappedLongArray(newFile());
    }

    public MappedHashTable newTable() {
        return new MappedHashTable(this);
    }

    public MappedListTable newLists() {
        return new MappedListTable(this);
    }

    public RecordFile newRecords() {
        return new RecordFile(newFile(), newArray());
    }

    private synchronized FileChannel newFile() {
        try {
            FileChannel file = FileChannel.open(
                    Files.createTempFile(directory, "countersign-", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            files.add(file);
            return file;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public synchronized void close() {
        try {
            for (FileChannel file : files) {
                file.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
