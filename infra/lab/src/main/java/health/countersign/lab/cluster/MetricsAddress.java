package health.countersign.lab.cluster;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * The address at which a local process serves its metrics. It is stored beside the process's log, where {@code load}
 * finds it.
 */
public record MetricsAddress(long pid, URI uri) {

    private static final String SUFFIX = ".metrics";

    /** Stores this address under the name of its program, and returns the file. */
    public Path write(Path logs, String name) {
        return Uncheck.get(
                () -> Files.writeString(Files.createDirectories(logs).resolve(name + SUFFIX), pid + " " + uri));
    }

    /** Returns the addresses in a log directory. Their processes may have ended. */
    @SuppressWarnings("StreamResourceLeak") // The check does not follow the stream through Uncheck.
    public static List<MetricsAddress> readAll(Path logs) {
        if (Files.notExists(logs)) {
            return List.of();
        }
        try (Stream<Path> files = Uncheck.apply(Files::list, logs)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .map(file -> Uncheck.get(() -> Files.readString(file)).split(" ", 2))
                    .filter(fields -> fields.length == 2)
                    .map(fields -> new MetricsAddress(Long.parseLong(fields[0]), URI.create(fields[1])))
                    .toList();
        }
    }
}
