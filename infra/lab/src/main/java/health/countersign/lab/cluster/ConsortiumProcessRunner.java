package health.countersign.lab.cluster;

import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.GatewaySettingsWriter;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.cluster.ProgramProcess.Program;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.FreePortAllocator;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the programs of a consortium as separate processes: every organization's service, the notification services and
 * the validators. Each program can have several replicas. All processes use one settings directory.
 */
public final class ConsortiumProcessRunner implements AutoCloseable {
    private final Path logs;
    private final ReplicaCounts replicas;
    private final Function<String, Map<String, String>> environment;
    private final List<RunningProcess> running = new CopyOnWriteArrayList<>();

    /**
     * Creates a runner with one replica of each program.
     *
     * @param logs the directory for the programs' logs
     */
    public ConsortiumProcessRunner(Path logs) {
        this(logs, ReplicaCounts.ONE);
    }

    /** Creates a runner with the given replica counts. */
    public ConsortiumProcessRunner(Path logs, ReplicaCounts replicas) {
        this(logs, replicas, name -> Map.of());
    }

    /**
     * Creates a runner with the given replica counts and extra environment variables.
     *
     * @param environment takes the name of a process and returns the extra environment variables for that process
     */
    public ConsortiumProcessRunner(
            Path logs, ReplicaCounts replicas, Function<String, Map<String, String>> environment) {
        this.logs = logs;
        this.replicas = replicas;
        this.environment = environment;
    }

    /**
     * One running process.
     *
     * @param api the address of its API, which is unused for a validator
     */
    public record RunningProcess(ProgramKind kind, OrganizationId organization, URI api, ProgramProcess process) {}

    /**
     * Starts all processes in parallel and waits until they are ready. The first replica of a program uses the ports in
     * its settings file. Further replicas use free ports.
     *
     * @param ports the ports that the settings files specify
     * @param progress receives the name of each process that is ready
     * @throws health.countersign.processes.ProcessFailedException if a process does not become ready; the message
     *     includes the end of that process's log
     */
    public void start(ConsortiumSettingsWriter folder, ProgramPorts ports, Consumer<String> progress) {
        List<OrganizationSettingsWriter> organizations = folder.organizations();
        for (int replica = 0; replica < replicas.services(); replica++) {
            for (int n = 0; n < organizations.size(); n++) {
                start(
                        organizations.get(n),
                        ProgramKind.SERVICE,
                        replicaAddress(ports, ProgramKind.SERVICE, n, replica));
            }
        }
        for (int replica = 0; replica < replicas.validators(); replica++) {
            int n = replica % organizations.size();
            start(
                    organizations.get(n),
                    ProgramKind.VALIDATOR,
                    replicaAddress(ports, ProgramKind.VALIDATOR, n, replica - n));
        }
        for (int replica = 0; replica < replicas.notifications(); replica++) {
            start(
                    organizations.get(0),
                    ProgramKind.NOTIFICATION,
                    replicaAddress(ports, ProgramKind.NOTIFICATION, 0, replica));
        }
        awaitReady(progress);
    }

    /** The zero-based index of a replica, and its ports. */
    private record ReplicaAddress(int replica, int api, int management) {}

    private static ReplicaAddress replicaAddress(ProgramPorts ports, ProgramKind kind, int organization, int replica) {
        if (replica == 0) {
            return new ReplicaAddress(replica, ports.api(kind, organization), ports.management(kind, organization));
        }
        List<Integer> free = FreePortAllocator.take(2);
        return new ReplicaAddress(replica, free.get(0), free.get(1));
    }

    private void start(OrganizationSettingsWriter organization, ProgramKind kind, ReplicaAddress address) {
        OrganizationId id = organization.organization().id();
        String program = organization.program(kind);
        String name = id
                + (kind == ProgramKind.SERVICE ? "" : "-" + program)
                + (address.replica() == 0 ? "" : "-" + (address.replica() + 1));
        Map<String, String> overlay = new HashMap<>(environment.apply(name));
        overlay.putAll(overlay(organization, kind, address));
        if (kind == ProgramKind.SERVICE) {
            overlay.put("COUNTERSIGN_FHIR_BULK_EXPORT", "true");
            overlay.putAll(organization.files().rxNormEnvironment());
            overlay.putAll(new GatewaySettingsWriter(organization.files(), id).serviceEnvironment());
        }
        ProgramProcess process = ProgramProcess.start(
                LabProgramKind.valueOf(program.toUpperCase(Locale.ROOT)),
                new Program(name, organization.settings(kind), address.management(), overlay),
                logs);
        URI api = URI.create("http://127.0.0.1:" + address.api());
        running.add(new RunningProcess(kind, id, api, process));
    }

    private static Map<String, String> overlay(
            OrganizationSettingsWriter organization, ProgramKind kind, ReplicaAddress address) {
        if (address.replica() == 0) {
            return Map.of();
        }
        Map<String, String> overlay = new HashMap<>();
        overlay.put("COUNTERSIGN_MANAGEMENT_PORT", String.valueOf(address.management()));
        if (kind == ProgramKind.VALIDATOR) {
            Path state = organization.folder().resolve("validator-" + (address.replica() + 1));
            overlay.put("COUNTERSIGN_STREAMS_DIRECTORY", state.toAbsolutePath().toString());
        } else {
            overlay.put("COUNTERSIGN_HTTP_PORT", String.valueOf(address.api()));
        }
        return Collections.unmodifiableMap(overlay);
    }

    private void awaitReady(Consumer<String> progress) {
        for (RunningProcess each : running) {
            each.process().awaitReady();
            progress.accept(each.process().name());
        }
    }

    /** Returns all processes in the order in which they were started. */
    public List<ProgramProcess> running() {
        return running.stream().map(RunningProcess::process).toList();
    }

    /** Returns the processes of the given kind. */
    public List<RunningProcess> of(ProgramKind kind) {
        return running.stream().filter(each -> each.kind() == kind).toList();
    }

    /** Stops all processes gracefully and in parallel. */
    @Override
    public void close() {
        running.parallelStream().forEach(each -> each.process().stop());
        running.clear();
    }
}
