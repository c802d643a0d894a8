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
    /** The working directory for the programs, which every account can access. */
    static final Path WORKING_DIRECTORY = Path.of("/");

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final List<String> NEEDED = List.of("postgres", "initdb", "pg_ctl", "psql");
    private static final String MISSING_MESSAGE = "PostgreSQL is not installed; run: apt-get install postgresql";

    /**
     * Finds PostgreSQL's executables on the {@code PATH}. Falls back to the newest version under {@code
     * /usr/lib/postgresql}, which Debian does not put on the {@code PATH}.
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
     * Finds the PostgreSQL installation through the {@code PATH}. Symbolic links are followed, because the directory on
     * the {@code PATH} might link to only one of PostgreSQL's programs.
     */
    private static Optional<PostgresInstallation> onPath() {
        return ExecutableLocator.onPath("postgres")
                .map(program -> Uncheck.get(program::toRealPath))
                .map(program -> new PostgresInstallation(program.getParent()))
                .filter(PostgresInstallation::isComplete);
    }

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
