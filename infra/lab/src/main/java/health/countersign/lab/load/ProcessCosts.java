package health.countersign.lab.load;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The cost of a measurement in each process.
 *
 * @param cpuSeconds the CPU time by process name
 */
public record ProcessCosts(Map<String, Double> cpuSeconds, WorkCounts work) {

    /** Starts a measurement, and returns a supplier of the costs since then. */
    static Supplier<ProcessCosts> measure(MeasuredProcesses processes) {
        WorkMeter work = new WorkMeter(processes);
        PerProcessCpuTimeMeter cpuTime = new PerProcessCpuTimeMeter(processes);
        return () -> new ProcessCosts(cpuTime.seconds(), work.counts());
    }

    /**
     * Returns the output lines for the costs per item.
     *
     * @param item the name of one item, such as {@code change}
     */
    List<String> lines(int items, String item) {
        Stream<String> cpuTimes = cpuSeconds.entrySet().stream()
                .map(process -> "CPU %-16s %.1f s, %.2f s per 1,000 %ss"
                        .formatted(process.getKey(), process.getValue(), 1_000 * process.getValue() / items, item));
        return Stream.concat(cpuTimes, work.lines(items, item).stream()).toList();
    }
}
