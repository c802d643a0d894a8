package health.countersign.processes;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Finds executables on this machine. */
public final class ExecutableLocator {
    private ExecutableLocator() {}

    /** Returns the first executable with the given name on the {@code PATH}. */
    public static Optional<Path> onPath(String name) {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return Arrays.stream(path.split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /**
     * Returns the first executable with the given name on the {@code PATH}, and fails if there is none.
     *
     * @param installHint an installation hint, such as {@code apt-get install golang}
     * @throws MissingProgramException if there is no such executable
     */
    public static Path require(String name, String installHint) {
        return onPath(name)
                .orElseThrow(() -> new MissingProgramException(
                        "required program '%s' is not on the PATH: %s".formatted(name, installHint)));
    }
}
