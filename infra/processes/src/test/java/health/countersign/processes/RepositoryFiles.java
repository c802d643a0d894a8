package health.countersign.processes;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates files of this repository for a test, whichever module's directory is the working directory. */
public final class RepositoryFiles {
    private RepositoryFiles() {}

    /** Returns the absolute path of a file that is named relative to the repository's root. */
    public static Path resolve(String path) {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(root.resolve(".mvn"))) {
            root = root.getParent();
        }
        return root.resolve(path);
    }
}
