package health.countersign.app.cluster;

import health.countersign.app.cluster.ProgramProcess.Program;
import health.countersign.app.consortium.ConsortiumFolder;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.lab.run.AnyProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** The broker and the ledger node of one machine, each a process of its own. */
public final class EmbeddedProcesses implements AutoCloseable {
    private final Path logs;
    private final Function<String, Map<String, String>> environment;
    private final List<ProgramProcess> running = new CopyOnWriteArrayList<>();

    /** @param logs where each program's log goes */
    public EmbeddedProcesses(Path logs) {
        this(logs, name -> Map.of());
    }

    /**
     * The same, in environments of their own.
     *
     * @param environment variables for {@code broker} and for {@code ledger}, besides those that it has anyway
     */
    public EmbeddedProcesses(Path logs, Function<String, Map<String, String>> environment) {
        this.logs = logs;
        this.environment = environment;
    }

    /**
     * Starts both at once, and waits until they are ready.
     *
     * @param ports those with which the folder was written
     * @throws health.countersign.processes.ProcessFailedException with the end of its log, if one is not
     */
    public void start(ConsortiumFolder folder, ProgramPorts ports) {
        start(AnyProgram.BROKER, folder.broker(), ports.sharedManagement().applyAsInt(0));
        start(AnyProgram.LEDGER, folder.ledger(), ports.sharedManagement().applyAsInt(1));
        running.forEach(ProgramProcess::awaitReady);
    }

    private void start(AnyProgram program, Path settings, int management) {
        String name = program.toString();
        Program what = new Program(name, settings, management, environment.apply(name));
        running.add(ProgramProcess.start(program, what, logs));
    }

    /** The broker, then the ledger node. */
    public List<ProgramProcess> running() {
        return List.copyOf(running);
    }

    /** Stops the ledger node, then the broker; a start that fails and the end of the JVM may both ask for it. */
    @Override
    public synchronized void close() {
        for (int last = running.size() - 1; last >= 0; last--) {
            running.remove(last).stop();
        }
    }
}
