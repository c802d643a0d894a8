package health.countersign.postgres;

import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.MissingProgramException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * The executables of one PostgreSQL version.
 *
 * @param directory the directory that contains them
 */
record PostgresInstallation(Path directory) {
    /** The working directory for PostgreSQL's programs. Every account can access this directory. */
    static final Path WORKING_DIRECTORY = Path.of("/");

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final List<String> NEEDED = List.of("postgres", "initdb", "pg_ctl", "psql");
    private static final String MISSING_MESSAGE = "PostgreSQL is not installed; run: apt-get install postgresql";

    /**
     * Finds PostgreSQL's executables on the {@code PATH}. If they are not there, uses the newest version under {@code
     * /usr/lib/postgresql}, because Debian installs them in that directory without adding them to the {@code PATH}.
     *
     * @throws MissingProgramException if PostgreSQL is not installed
     */
    static PostgresInstallation require() {
        return onPath().or(PostgresInstallation::debian)
                .orElseThrow(() -> new MissingProgramException(MISSING_MESSAGE));
    }

    String path(String program) {
        return directory.resolve(program).toString();
    }

    /**
     * Finds the PostgreSQL installation through the {@code PATH}. Symbolic links are followed to the real installation
     * directory, because the directory on the {@code PATH} might contain a link to only one of PostgreSQL's programs.
     */
    private static Optional<PostgresInstallation> onPath() {
        return ExecutableLocator.onPath("postgres")
                .map(program -> Uncheck.get(program::toRealPath))
                .map(program -> new PostgresInstallation(program.getParent()))
                .filter(PostgresInstallation::isComplete);
    }

    @SuppressWarnings("StreamResourceLeak") // The check does not follow the stream through Uncheck.
    private static Optional<PostgresInstallation> debian() {
        if (!Files.isDirectory(DEBIAN)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Uncheck.apply(Files::list, DEBIAN)) {
            return versions.filter(version -> version.getFileName().toString().matches("\\d{1,4}"))
                    .sorted(Comparator.comparingInt(PostgresInstallation::number)
                            .reversed())
                    .map(version -> new PostgresInstallation(version.resolve("bin")))
                    .filter(PostgresInstallation::isComplete)
                    .findFirst();
        }
    }

    private static int number(Path version) {
        return Integer.parseInt(version.getFileName().toString());
    }

    private boolean isComplete() {
        return NEEDED.stream().allMatch(program -> Files.isExecutable(directory.resolve(program)));
    }
}
