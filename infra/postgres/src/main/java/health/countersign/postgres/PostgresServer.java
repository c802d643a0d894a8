package health.countersign.postgres;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.ProcessFailedException;
import health.countersign.processes.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * A locally started PostgreSQL server. It listens only on the loopback address, requires passwords (SCRAM), outlives
 * this JVM, and can be found again by its directory. Its data is retained until {@link #delete} is called.
 */
public final class PostgresServer {
    /** The address on which the server listens. */
    public static final String HOST = "127.0.0.1";

    private static final String NAME = "postgres";
    private static final String PORT_FILE = "port";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REAP_TIMEOUT = Duration.ofSeconds(5);

    private final Path directory;
    private final PostgresInstallation programs;
    private final int port;
    private final String superuserPassword;
    private DetachedProcess process;

    private PostgresServer(Path directory, PostgresInstallation programs, int port) throws IOException {
        this.directory = directory;
        this.programs = programs;
        this.port = port;
        this.superuserPassword = new DataDirectory(directory).superuserPassword();
    }

    /**
     * Starts the server in a directory, and initializes its data if necessary. The server reuses its previous port, or
     * else picks a free one. A server that is already running is returned unchanged.
     *
     * @throws health.countersign.processes.MissingProgramException if PostgreSQL is not installed
     * @throws ProcessFailedException if the server does not accept connections in time; the message includes the end of
     *     the log
     */
    public static PostgresServer start(Path directory) {
        Optional<PostgresServer> running = find(directory);
        if (running.isPresent()) {
            return running.get();
        }
        Path absolute = directory.toAbsolutePath().normalize();
        PostgresInstallation programs = PostgresInstallation.require();
        try {
            DataDirectory data = new DataDirectory(absolute);
            if (data.findInitialized().isEmpty()) {
                data.create(programs, PostgresOsAccount.choose(absolute));
            }
            int chosen = previousPort(absolute)
                    .orElseGet(() -> FreePortAllocator.take(1).get(0));
            Files.writeString(absolute.resolve(PORT_FILE), String.valueOf(chosen));
            PostgresServer server = new PostgresServer(absolute, programs, chosen);
            server.restart();
            return server;
        } catch (IOException e) {
            throw new ProcessFailedException("cannot start PostgreSQL in %s: %s".formatted(absolute, e), e);
        }
    }

    /**
     * Checks that a server can be started on this machine.
     *
     * @throws health.countersign.processes.MissingProgramException if PostgreSQL is not installed
     */
    public static void requireInstalled() {
        PostgresInstallation.require();
    }

    /** Returns the server that is running in the directory. */
    public static Optional<PostgresServer> find(Path directory) {
        Path absolute = directory.toAbsolutePath().normalize();
        return DetachedProcess.find(absolute, NAME).map(process -> {
            int port = previousPort(absolute).orElseThrow();
            PostgresServer server =
                    Uncheck.get(() -> new PostgresServer(absolute, PostgresInstallation.require(), port));
            server.process = process;
            return server;
        });
    }

    /**
     * Restarts the server on the same port after {@link #stop} or {@link #kill}, and waits until it accepts
     * connections.
     */
    public void restart() {
        try {
            Path data =
                    new DataDirectory(directory).findInitialized().orElseThrow().toRealPath();
            List<String> arguments = List.of(
                    programs.path("postgres"),
                    "-D",
                    data.toString(),
                    "-c",
                    "listen_addresses=" + HOST,
                    "-c",
                    "port=" + port,
                    "-c",
                    "unix_socket_directories=",
                    "-c",
                    "max_connections=200");
            List<String> command = PostgresOsAccount.choose(directory).command(arguments);
            process = DetachedProcess.start(new ProcessSpec(NAME, command, Map.of("LC_ALL", "C"), directory));
        } catch (IOException e) {
            throw new ProcessFailedException("cannot start PostgreSQL in %s: %s".formatted(directory, e), e);
        }
        process.await("accepted connections", TIMEOUT, this::acceptsQueries);
    }

    public int port() {
        return port;
    }

    /** Returns the JDBC URL of the given database. */
    public String url(String database) {
        return "jdbc:postgresql://%s:%d/%s".formatted(HOST, port, database);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Creates a role with only the login privilege. If the role exists, its password is updated. */
    public void createRole(String name, String password) {
        execute("postgres", """
                SELECT 'CREATE ROLE %1$s LOGIN' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = %2$s) \\gexec
                ALTER ROLE %1$s PASSWORD %3$s;
                """.formatted(identifier(name), literal(name), literal(password)));
    }

    /**
     * Creates an empty database unless it exists. Only the given roles and the superuser are allowed to connect to it.
     *
     * @param owner the role that is allowed to create tables
     * @param users further roles that are allowed to connect; they can create tables only if the owner grants that
     *     privilege
     */
    public void createDatabase(String name, String owner, List<String> users) {
        execute("postgres", """
                SELECT 'CREATE DATABASE %1$s OWNER %2$s'
                    WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = %3$s) \\gexec
                REVOKE ALL ON DATABASE %1$s FROM PUBLIC;
                """.formatted(identifier(name), identifier(owner), literal(name)));
        execute(name, "REVOKE CREATE ON SCHEMA public FROM PUBLIC;");
        users.forEach(user ->
                execute(name, "GRANT CONNECT ON DATABASE %s TO %s;".formatted(identifier(name), identifier(user))));
    }

    /**
     * Runs SQL statements as the superuser.
     *
     * @return the rows, with columns separated by {@code |}
     * @throws ProcessFailedException with PostgreSQL's error message if a statement fails; later statements are not run
     */
    public String execute(String database, String sql) {
        List<String> arguments = List.of(
                programs.path("psql"),
                "--no-psqlrc",
                "--quiet",
                "--no-align",
                "--tuples-only",
                "--set=ON_ERROR_STOP=1",
                "--host=" + HOST,
                "--port=" + port,
                "--username=postgres",
                "--dbname=" + database);
        return CommandRunner.run(
                PostgresInstallation.WORKING_DIRECTORY,
                Map.of("PGPASSWORD", superuserPassword, "PGCONNECT_TIMEOUT", "5"),
                arguments,
                sql);
    }

    /** Shuts the server down cleanly, disconnecting all clients. */
    public void stop() {
        if (!isAlive()) {
            return;
        }
        try {
            Path data =
                    new DataDirectory(directory).findInitialized().orElseThrow().toRealPath();
            List<String> arguments =
                    List.of(programs.path("pg_ctl"), "stop", "-D", data.toString(), "--mode=fast", "--wait");
            CommandRunner.run(
                    PostgresInstallation.WORKING_DIRECTORY,
                    PostgresOsAccount.choose(directory).command(arguments).toArray(String[]::new));
        } catch (IOException e) {
            throw new ProcessFailedException("cannot stop PostgreSQL in " + directory, e);
        } finally {
            process.terminate(TIMEOUT);
        }
    }

    /** Kills the server and all its processes immediately, as a power failure would. */
    public void kill() {
        pause();
        List<ProcessHandle> backends = backends();
        process.kill();
        backends.forEach(ProcessHandle::destroyForcibly);
        CompletableFuture<?>[] exits =
                backends.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(exits).get(REAP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException notReaped) {
            // Stop waiting. The killed processes are dead, even if their parent has not reaped them yet.
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Suspends the server. Connections stay open but get no response. */
    public void pause() {
        signal("-STOP", Stream.of(process.pid()));
        // Suspend the server before listing its child processes. Otherwise it could start a new child process that the
        // list would miss.
        signal("-STOP", backends().stream().map(ProcessHandle::pid));
    }

    /** Resumes the server after {@link #pause}. */
    public void resume() {
        signal("-CONT", Stream.concat(backends().stream().map(ProcessHandle::pid), Stream.of(process.pid())));
    }

    /** Kills the server if it is running, and deletes its data. */
    public void delete() {
        if (isAlive()) {
            kill();
        }
        Uncheck.run(new DataDirectory(directory)::delete);
    }

    private List<ProcessHandle> backends() {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
    }

    private static void signal(String signal, Stream<Long> processes) {
        List<String> arguments = new ArrayList<>(List.of("kill", signal));
        processes.map(String::valueOf).forEach(arguments::add);
        try {
            CommandRunner.run(PostgresInstallation.WORKING_DIRECTORY, arguments.toArray(String[]::new));
        } catch (ProcessFailedException alreadyExited) {
            // Ignore the error. The kill command fails if one of the processes has already exited, but it still signals
            // the others.
            return;
        }
    }

    private boolean acceptsQueries() {
        try {
            return execute("postgres", "SELECT 1;").equals("1");
        } catch (ProcessFailedException notYet) {
            return false;
        }
    }

    private static Optional<Integer> previousPort(Path directory) {
        return Optional.of(directory.resolve(PORT_FILE))
                .filter(Files::exists)
                .map(file -> Integer.valueOf(
                        Uncheck.get(() -> Files.readString(file)).strip()));
    }

    private static String identifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
