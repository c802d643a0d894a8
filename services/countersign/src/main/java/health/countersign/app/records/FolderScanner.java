package health.countersign.app.records;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lists the files of a folder and its subfolders in the order of their paths. The folder is scanned again for each page
 * of files, so that memory does not grow with the number of files.
 */
final class FolderScanner {
    private final Path root;
    private final int pageSize;
    private Optional<Path> last = Optional.empty();

    FolderScanner(Path root, int pageSize) {
        this.root = root;
        this.pageSize = pageSize;
    }

    /** Returns the next files, or an empty list after the last file. */
    List<Path> nextPage() throws IOException {
        TreeSet<Path> page = new TreeSet<>();
        try (Stream<Path> found = Files.walk(root)) {
            found.filter(file -> last.isEmpty() || file.compareTo(last.get()) > 0)
                    .filter(file -> page.size() < pageSize || file.compareTo(page.last()) < 0)
                    .filter(file -> !Files.isDirectory(file))
                    .forEach(file -> add(page, file));
        } catch (UncheckedIOException unreadable) {
            throw new IOException(unreadable);
        }
        if (!page.isEmpty()) {
            last = Optional.of(page.last());
        }
        return List.copyOf(page);
    }

    private void add(NavigableSet<Path> page, Path file) {
        page.add(file);
        if (page.size() > pageSize) {
            page.pollLast();
        }
    }
}
