package health.countersign.lab.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the context switches of a process from {@code /proc}, which only Linux has. */
final class ContextSwitchCounter {

    /** Involuntary switches are not counted, because they depend on the other processes of the machine. */
    private static final String FIELD = "voluntary_ctxt_switches:";

    private final Path threads;
    private final Map<Path, Long> baseline;

    /** Starts counting. */
    ContextSwitchCounter(ProcessHandle process) {
        threads = Path.of("/proc", String.valueOf(process.pid()), "task");
        baseline = read();
    }

    /** Returns how often the threads that are still alive have waited since counting started, or empty if unknown. */
    Optional<Long> count() {
        return read().entrySet().stream()
                .map(thread -> Math.max(0, thread.getValue() - baseline.getOrDefault(thread.getKey(), 0L)))
                .reduce(Long::sum);
    }

    private Map<Path, Long> read() {
        try (Stream<Path> all = Files.list(threads)) {
            return all.collect(Collectors.toMap(thread -> thread, ContextSwitchCounter::read, Math::max));
        } catch (IOException | UncheckedIOException unavailable) {
            return Map.of();
        }
    }

    private static long read(Path thread) {
        try {
            return Files.readAllLines(thread.resolve("status")).stream()
                    .filter(line -> line.startsWith(FIELD))
                    .mapToLong(line ->
                            Long.parseLong(line.substring(FIELD.length()).strip()))
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }
}
