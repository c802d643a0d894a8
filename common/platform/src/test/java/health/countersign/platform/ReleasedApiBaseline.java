package health.countersign.platform;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.RepositoryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The public interface of the previous release, which the current code must still support. It is stored as text files
 * with one item per line, in the release's folder under {@code infra/released}. At release time, run the tests with
 * {@code -DwriteReleased} to write the files.
 */
public final class ReleasedApiBaseline {
    private static final Path RELEASED = RepositoryFiles.resolve("infra/released");
    private static final Path REMOVED = RELEASED.resolve("removed");

    private ReleasedApiBaseline() {}

    /** Returns the version of the previous release. */
    public static String version() throws IOException {
        try (Stream<Path> files = Files.list(RELEASED)) {
            List<Path> folders = files.filter(file -> Files.isDirectory(file) && !file.equals(REMOVED))
                    .toList();
            assertThat(folders).as("the recorded releases").hasSize(1);
            return folders.get(0).getFileName().toString();
        }
    }

    /** Returns the path of a file in the release's folder. */
    public static Path file(String name) throws IOException {
        return RELEASED.resolve(version()).resolve(name);
    }

    /** Returns the lines of the named baseline file, except those that were removed on purpose since the release. */
    public static List<String> items(String list) throws IOException {
        List<String> items = new ArrayList<>(Files.readAllLines(file(list)));
        if (Files.exists(REMOVED.resolve(list))) {
            items.removeAll(Files.readAllLines(REMOVED.resolve(list)));
        }
        return items;
    }

    /** Asserts that {@code current} has all {@link #items} of the named baseline file. */
    public static void check(String list, Collection<String> current) throws IOException {
        assertThat(items(list))
                .as("missing today, in %s of %s", list, version())
                .filteredOn(item -> !current.contains(item))
                .isEmpty();
        write(list, current);
    }

    /**
     * Replaces the named baseline file with the current API items. Does nothing unless {@code -DwriteReleased} is set.
     * Call this method only after checking that the API still has the items of the previous release.
     */
    public static void write(String list, Collection<String> current) throws IOException {
        if (Boolean.getBoolean("writeReleased")) {
            Files.write(file(list), new TreeSet<>(current));
        }
    }
}
