package health.countersign.lab.cluster;

import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.JavaCommandBuilder;
import health.countersign.processes.ProcessSpec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.function.Uncheck;

/** One Countersign program that runs as a child process. */
public final class ProgramProcess {
    private static final String MAIN = "health.countersign.lab.LabMain";

    /**
     * The JVM options of each child process. The heap equals the Helm chart's default for a member service, so that a
     * record that fits here also fits there. The C2 JIT compiler is disabled, because it costs more time than it saves
     * when many short-lived processes share a few cores. The metaspace threshold is high, because each step of its
     * growth costs a full garbage collection.
     */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xmx384m",
            "-XX:MetaspaceSize=256m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1");

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(PROBE_TIMEOUT).build();

    private final ProcessSpec spec;
    private final URI management;
    private volatile DetachedProcess process;
    private boolean stopped;
    private Path metricsFile;

    private ProgramProcess(ProcessSpec spec, URI management) {
        this.spec = spec;
        this.management = management;
    }

    /**
     * Starts a program without waiting until it is ready; see {@link #awaitReady}.
     *
     * @param logs the directory for the program's log file, {@code NAME.log}
     * @param settings the program's name and configuration
     */
    public static ProgramProcess start(LabProgramKind program, Program settings, Path logs) {
        ProcessSpec spec = new ProcessSpec(
                settings.name(),
                JavaCommandBuilder.command(
                        MAIN,
                        JVM_OPTIONS,
                        List.of(
                                "run",
                                program.toString(),
                                "--settings",
                                settings.file().toString())),
                settings.overlay(),
                logs);
        // Kill any process that an aborted run left behind. Such a process would occupy this program's ports, and
        // nothing else would stop it.
        DetachedProcess.find(logs, settings.name()).ifPresent(DetachedProcess::kill);
        ProgramProcess started = new ProgramProcess(spec, URI.create("http://127.0.0.1:" + settings.management()));
        started.restart();
        return started;
    }

    /**
     * The launch configuration of a program.
     *
     * @param name a name that is unique within the log directory
     * @param file its settings file
     * @param management its management port
     * @param overlay environment variables that override the settings
     */
    public record Program(String name, Path file, int management, Map<String, String> overlay) {
        public Program {
            overlay = Map.copyOf(overlay);
        }

        /** Creates a configuration without overrides of the settings file. */
        public Program(String name, Path file, int management) {
            this(name, file, management, Map.of());
        }
    }

    public String name() {
        return spec.name();
    }

    /** Returns the address of the program's management port. */
    public URI management() {
        return management;
    }

    /** Returns the current process, which changes with each restart. */
    public DetachedProcess process() {
        return process;
    }

    /**
     * Starts the program again after its process has exited or been killed.
     *
     * @throws IllegalStateException if {@link #stop} was already called, because nothing would stop the new process
     */
    public synchronized void restart() {
        if (stopped) {
            throw new IllegalStateException("cannot restart " + name() + ": it was stopped permanently");
        }
        process = DetachedProcess.start(spec);
        metricsFile = new MetricsAddress(process.pid(), management.resolve("/metrics")).write(spec.directory(), name());
    }

    /** Waits until the program reports that it is ready. */
    public void awaitReady() {
        process.await("was ready", START_TIMEOUT, this::isReady);
    }

    public boolean isReady() {
        return isReady(management);
    }

    /** Returns whether the program with the given management address reports that it is ready. */
    public static boolean isReady(URI management) {
        try {
            HttpRequest request = HttpRequest.newBuilder(management.resolve("/readyz"))
                    .timeout(PROBE_TIMEOUT)
                    .build();
            return HTTP.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Stops the program gracefully. It cannot be restarted afterward. */
    public void stop() {
        synchronized (this) {
            stopped = true;
            Uncheck.run(() -> Files.deleteIfExists(metricsFile));
        }
        process.terminate(STOP_TIMEOUT);
    }
}
