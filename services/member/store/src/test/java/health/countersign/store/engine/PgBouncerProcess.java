package health.countersign.store.engine;

import health.countersign.postgres.PostgresServer;
import health.countersign.processes.Eventually;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.TestPrerequisiteCheck;
import health.countersign.store.PostgresTestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** A real PgBouncer in front of the test database. Apart from the logins, it has its default configuration. */
final class PgBouncerProcess implements AutoCloseable {
    /** Debian installs PgBouncer here, which is not on an ordinary user's path. */
    private static final Path DEBIAN = Path.of("/usr/sbin/pgbouncer");

    private static final String CONFIGURATION = """
            [databases]
            * = host=127.0.0.1 port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = %s
            %s
            """;

    private final int port = FreePortAllocator.take(1).get(0);
    private final PostgresSettings direct;
    private final Path file;
    private final Path log;
    private final Process process;

    /**
     * Starts PgBouncer, and waits until it listens.
     *
     * @param lines further lines for the end of its configuration file, separated by semicolons
     */
    PgBouncerProcess(Path folder, PostgresServer server, PostgresSettings direct, String lines) throws IOException {
        this.direct = direct;
        List<String> command = new ArrayList<>(List.of(executable().toString()));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--user=postgres"); // PgBouncer refuses to run as root.
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        String logins = "\"%1$s\" \"%3$s\"%n\"%2$s\" \"%3$s\"%n"
                .formatted(direct.user(), direct.migrator().orElseThrow().user(), password());
        Path users = Files.writeString(folder.resolve("users.txt"), logins);
        String configuration = CONFIGURATION.formatted(server.port(), port, users, lines.replace(';', '\n'));
        file = Files.writeString(folder.resolve("pgbouncer.ini"), configuration);
        command.add(file.toString());
        log = folder.resolve("pgbouncer.log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Eventually.until(() -> Files.readString(log).contains("process up") || !process.isAlive());
    }

    private static Path executable() {
        return Files.isExecutable(DEBIAN)
                ? DEBIAN
                : TestPrerequisiteCheck.require(
                        () -> ExecutableLocator.require("pgbouncer", "apt-get install pgbouncer"));
    }

    /** Returns the settings of the same read model, reached through PgBouncer. */
    PostgresSettings settings() {
        return new PostgresSettings(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + PostgresTestServer.DATABASE,
                direct.user(),
                direct.password(),
                direct.schema(),
                direct.migrator(),
                direct.readers(),
                direct.timeouts());
    }

    /** Adds a line to the configuration file, and makes the running PgBouncer reload that file. */
    void reconfigure(String line) throws IOException, InterruptedException {
        Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
        new ProcessBuilder("sh", "-c", "kill -HUP " + process.pid()).start().waitFor();
        Eventually.until(() -> Files.readString(log).contains("got SIGHUP"));
    }

    private String password() {
        return direct.password().orElseThrow().reveal();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
