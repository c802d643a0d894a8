package health.countersign.lab.load;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.lab.cluster.MetricsAddress;
import health.countersign.processes.DetachedProcess;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The local processes whose CPU time and work a load test reports, with their names.
 *
 * @param metrics the metrics endpoints of the processes that have one
 */
public record MeasuredProcesses(Map<ProcessHandle, String> names, Map<ProcessHandle, URI> metrics) {
    public MeasuredProcesses {
        names = Collections.unmodifiableMap(new LinkedHashMap<>(names));
        metrics = Map.copyOf(metrics);
    }

    /**
     * Returns this process, the running processes with the given ids, and the consortium's own processes.
     */
    public static MeasuredProcesses of(List<Long> ids, ConsortiumDirectoryLayout files) {
        Map<ProcessHandle, String> names = new LinkedHashMap<>();
        Stream.concat(Stream.of(ProcessHandle.current().pid()), ids.stream())
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .forEach(process -> names.put(process, name(process)));
        DetachedProcess.findAll(files.log().getParent()).stream()
                .sorted(Comparator.comparing(DetachedProcess::name))
                .forEach(program ->
                        ProcessHandle.of(program.pid()).ifPresent(process -> names.put(process, program.name())));
        Map<ProcessHandle, URI> metrics = new HashMap<>();
        MetricsAddress.readAll(files.log().getParent())
                .forEach(address ->
                        ProcessHandle.of(address.pid()).ifPresent(process -> metrics.put(process, address.uri())));
        metrics.keySet().forEach(process -> names.computeIfAbsent(process, MeasuredProcesses::name));
        return new MeasuredProcesses(names, metrics);
    }

    private static String name(ProcessHandle process) {
        String program = process.info()
                .command()
                .map(command -> Path.of(command).getFileName().toString())
                .orElse("process");
        return program + " " + process.pid();
    }
}
