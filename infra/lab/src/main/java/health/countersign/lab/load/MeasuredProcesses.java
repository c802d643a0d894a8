package health.countersign.lab.load;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.processes.DetachedProcess;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The local processes whose CPU time a load test reports, with their names. */
public record MeasuredProcesses(Map<ProcessHandle, String> names) {
    public MeasuredProcesses {
        names = Collections.unmodifiableMap(new LinkedHashMap<>(names));
    }

    /**
     * Returns this process, the running processes with the given ids, and each program that the consortium runs as a
     * separate process.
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
        return new MeasuredProcesses(names);
    }

    private static String name(ProcessHandle process) {
        String program = process.info()
                .command()
                .map(command -> Path.of(command).getFileName().toString())
                .orElse("process");
        return program + " " + process.pid();
    }
}
