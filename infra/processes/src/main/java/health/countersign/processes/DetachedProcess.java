package health.countersign.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * A process that outlives this JVM and leads its own process group. Another JVM can find the process through a PID file
 * next to its log. The PID file holds both the process id and the start time, because the operating system reuses
 * process ids.
 */
public final class DetachedProcess {
    private static final long POLL_MILLIS = 50;
    private static final Duration START_TOLERANCE = Duration.ofSeconds(2);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);
    private static final int TAIL_LINES = 20;
    private static final String PID_SUFFIX = ".process";

    private final String name;
    private final Path directory;
    private final ProcessHandle process;

    private DetachedProcess(String name, Path directory, ProcessHandle process) {
        this.name = name;
        this.directory = directory;
        this.process = process;
    }

    /**
     * Starts a process and appends its output to its log.
     *
     * @throws ProcessFailedException if the program does not exist
     */
    public static DetachedProcess start(ProcessSpec spec) {
        List<String> command = new ArrayList<>();
        // Start the process in its own Unix session, so that Ctrl-C in our terminal does not reach it.
        ExecutableLocator.onPath("setsid").ifPresent(setsid -> command.add(setsid.toString()));
        command.addAll(spec.command());
        Path log = log(spec.directory(), spec.name());
        try {
            Files.createDirectories(spec.directory());
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(spec.directory().toFile())
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().putAll(spec.environment());
            DetachedProcess started = new DetachedProcess(
                    spec.name(), spec.directory(), builder.start().toHandle());
            started.writePidFile();
            return started;
        } catch (IOException e) {
            throw new ProcessFailedException("%s could not be started: %s".formatted(spec.name(), e.getMessage()), e);
        }
    }

    /** Returns the named process that was started in the directory, if it is still running. */
    public static Optional<DetachedProcess> find(Path directory, String name) {
        Path absolute = directory.toAbsolutePath().normalize();
        try {
            String[] stored = Files.readString(pidFile(absolute, name)).strip().split(" ", 2);
            Instant started = Instant.parse(stored[1]);
            return ProcessHandle.of(Long.parseLong(stored[0]))
                    .filter(ProcessHandle::isAlive)
                    .filter(process -> process.info()
                            .startInstant()
                            .filter(start ->
                                    Duration.between(start, started).abs().compareTo(START_TOLERANCE) < 0)
                            .isPresent())
                    .map(process -> new DetachedProcess(name, absolute, process));
        } catch (NoSuchFileException neverStarted) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the process id file in " + absolute, e);
        }
    }

    /** Returns all processes that were started in the directory and are still running. */
    @SuppressWarnings("StreamResourceLeak") // The check does not follow the stream through Uncheck.
    public static List<DetachedProcess> findAll(Path directory) {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Uncheck.apply(Files::list, directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(PID_SUFFIX))
                    .flatMap(file -> find(directory, file.substring(0, file.length() - PID_SUFFIX.length())).stream())
                    .toList();
        }
    }

    public String name() {
        return name;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Runs the action when the process exits, or immediately if it has already exited. */
    // the future returned by onExit() never fails, so it is safe to ignore
    @SuppressWarnings("FutureReturnValueIgnored")
    public void onExit(Runnable action) {
        process.onExit().thenRun(action);
    }

    /** Returns the file that receives the process's output. */
    public Path log() {
        return log(directory, name);
    }

    /** Returns the last lines of the log. */
    public String logTail(int lines) {
        try {
            List<String> all = new String(Files.readAllBytes(log()), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
        } catch (IOException unreadable) {
            return "(cannot read the log file: " + unreadable.getMessage() + ")";
        }
    }

    /**
     * Waits until the process is ready.
     *
     * @param condition a description of the awaited condition, such as {@code "listens on port 9092"}; it is used in
     *     the error message
     * @param ready the readiness check, which is polled on the calling thread
     * @throws ProcessFailedException if the process exits or is not ready in time; the exception includes the end of
     *     the process's log
     */
    public void await(String condition, Duration timeout, BooleanSupplier ready) {
        long startNanos = System.nanoTime();
        while (!ready.getAsBoolean()) {
            if (awaitExit(POLL_MILLIS)) {
                throw failure("exited before it " + condition);
            }
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                throw failure(
                        "timed out after %d s while waiting until it %s".formatted(timeout.toSeconds(), condition));
            }
        }
    }

    /**
     * Stops the process gracefully. If it does not exit within the timeout, it is killed together with its children.
     */
    public void terminate(Duration timeout) {
        process.destroy();
        awaitExit(timeout.toMillis());
        kill();
    }

    /** Kills the process and its children immediately, as a power failure would. */
    public void kill() {
        signal("KILL", "-" + pid());
        process.destroyForcibly();
        if (!awaitExit(KILL_TIMEOUT.toMillis())) {
            throw failure("could not be killed");
        }
    }

    /** Suspends the process. It retains its resources but does not respond. */
    public void pause() {
        signal("STOP", "-" + pid());
    }

    public void resume() {
        signal("CONT", "-" + pid());
    }

    private void signal(String signal, String target) {
        try {
            new ProcessBuilder("kill", "-" + signal, "--", target)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new ProcessFailedException("cannot send a signal to process " + name, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean awaitExit(long milliseconds) {
        try {
            process.onExit().get(milliseconds, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException stillRunning) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return !process.isAlive();
        } catch (ExecutionException e) {
            throw new IllegalStateException("unexpected failure while waiting for a process to exit", e);
        }
    }

    private ProcessFailedException failure(String reason) {
        return new ProcessFailedException(
                "%s %s; last lines of %s:%n%s".formatted(name, reason, log(), logTail(TAIL_LINES)));
    }

    private void writePidFile() throws IOException {
        Path pidFile = pidFile(directory, name);
        Path draft = pidFile.resolveSibling(pidFile.getFileName() + ".new");
        Files.writeString(draft, pid() + " " + process.info().startInstant().orElse(Instant.EPOCH) + "\n");
        Files.move(draft, pidFile, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static Path log(Path directory, String name) {
        return directory.resolve(name + ".log");
    }

    private static Path pidFile(Path directory, String name) {
        return directory.resolve(name + PID_SUFFIX);
    }
}
