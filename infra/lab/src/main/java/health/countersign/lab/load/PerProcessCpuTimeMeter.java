package health.countersign.lab.load;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Measures the CPU time that local processes have used since this instance was created. */
final class PerProcessCpuTimeMeter {
    private final Map<ProcessHandle, String> names;
    private final Map<ProcessHandle, Duration> baseline = new LinkedHashMap<>();

    PerProcessCpuTimeMeter(MeasuredProcesses processes) {
        names = processes.names();
        names.keySet().forEach(process -> baseline.put(process, cpuTime(process)));
    }

    /** Returns the CPU seconds that each process has used so far, by name. An exited process counts as zero. */
    Map<String, Double> seconds() {
        Map<String, Double> seconds = new LinkedHashMap<>();
        baseline.forEach((process, before) -> seconds.put(
                names.get(process), Math.max(0, cpuTime(process).minus(before).toMillis()) / 1e3));
        return seconds;
    }

    /** Includes the children of another process, unless they are measured separately. */
    private Duration cpuTime(ProcessHandle process) {
        Stream<ProcessHandle> children = process.equals(ProcessHandle.current())
                ? Stream.empty()
                : process.descendants().filter(child -> !names.containsKey(child));
        return Stream.concat(Stream.of(process), children)
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
