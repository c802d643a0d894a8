package health.countersign.lab.local;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;

/**
 * Stores the automatically chosen ports of a consortium, so that open pages, bookmarks and senders keep working after a
 * restart. The file is read on first use, when the caller must hold the lock of the consortium's directory.
 */
public final class PortFile {
    private final Path file;
    private Properties ports;

    public PortFile(ConsortiumDirectoryLayout files) {
        this.file = files.directory().resolve("ports.properties");
    }

    /**
     * Returns the port that a server had at the last start if that port is free, and otherwise another free port.
     *
     * @throws UncheckedIOException if the file cannot be read or written
     */
    public synchronized int portOf(String server) {
        try {
            if (ports == null) {
                ports = reclaim();
            }
            String key = server.replace(' ', '.');
            if (!ports.containsKey(key)) {
                ports.setProperty(key, FreePortAllocator.take(1).getFirst().toString());
                write();
            }
            return Integer.parseInt(ports.getProperty(key));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read or write the ports in " + file, e);
        }
    }

    /** Takes all stored ports at once, so that a new server cannot get the port of one that starts later. */
    private Properties reclaim() throws IOException {
        Properties stored = new Properties();
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                stored.load(reader);
            }
        }
        stored.values().removeIf(port -> !isAvailable(port.toString()));
        return stored;
    }

    private static boolean isAvailable(String port) {
        return port.matches("\\d{1,5}") && FreePortAllocator.takeAgain(Integer.parseInt(port));
    }

    private void write() throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try (Writer writer = Files.newBufferedWriter(temporary)) {
            ports.store(writer, "The ports that 'countersign up' has chosen");
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
