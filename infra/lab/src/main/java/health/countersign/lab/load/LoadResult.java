package health.countersign.lab.load;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of a load test at one send rate.
 *
 * @param costs the CPU time and the work of each process during the run
 * @param signatures the CPU time needed to create and verify the signatures of one change
 * @param activity three counts for this process during the run: thread wake-ups, Kafka requests, and bytes written to
 *     Kafka
 * @param ledger the data written to the ledger during the run
 * @param organizations the number of organizations that share the work
 */
public record LoadResult(
        LoadStatisticsCollector measured,
        ProcessCosts costs,
        SignatureCpuTimePerChange signatures,
        WakeupAndKafkaCounters.Counts activity,
        LedgerUsageMeter.LedgerUsage ledger,
        int organizations) {
    /** Returns whether all changes were confirmed and the backlog did not grow. */
    public boolean isSustained() {
        return measured.isSustained();
    }

    /**
     * Returns an output line that compares this run's throughput with a baseline run. The baseline wrote each change in
     * its own ledger transaction, without batching.
     */
    public String comparedTo(LoadResult single) {
        double before = single.measured().middleRate();
        double now = measured().middleRate();
        return ("one by one           %.1f/s with one change per transaction, %.0f/s with batching:"
                        + " %.0f times as fast")
                .formatted(before, now, now / before);
    }

    /** Returns the result as human-readable lines. */
    public List<String> lines() {
        int confirmed = Math.max(1, measured.confirmed());
        List<String> lines = new ArrayList<>();
        lines.add("confirmed            %,d of %,d changes in %.1f s: %.0f/s of %.0f/s offered"
                .formatted(
                        measured.confirmed(),
                        measured.done(),
                        measured.seconds(),
                        measured.confirmedRate(),
                        measured.offered()));
        if (measured.refused() > 0) {
            lines.add("refused              %,d on submission, because too many changes were pending"
                    .formatted(measured.refused()));
        }
        lines.add("submit to accepted   " + measured.accepted());
        lines.add("submit to committed  " + measured.committed());
        lines.add("submit to delivered  " + measured.delivered());
        lines.add("queue                %s, %,.0f changes pending near the end of the run"
                .formatted(
                        measured.backlog().isSteady() ? "steady" : "GROWING",
                        measured.backlog().finalMean()));
        lines.addAll(costs.lines(confirmed, "change"));
        // Report thread wake-ups and broker requests only if the consortium and its Kafka broker run in this process,
        // because the counters do not cover other processes.
        if (activity.wakeUps() > 0 && activity.requests() > 0) {
            lines.addAll(inThisProcess(confirmed));
        }
        lines.add("ledger               %,d bytes per change, %.1f changes per transaction"
                .formatted(ledger.bytes() / confirmed, (double) confirmed / Math.max(1, ledger.transactions())));
        return lines;
    }

    private List<String> inThisProcess(int confirmed) {
        double each = costs.cpuSeconds().values().stream()
                        .mapToDouble(seconds -> 1_000 * seconds)
                        .sum()
                / confirmed;
        return List.of(
                "for each change      %,d thread wake-ups in this process, %,d requests to its Kafka broker"
                        .formatted(activity.wakeUps() / confirmed, activity.requests() / confirmed),
                ("signatures alone     need %.1f s of CPU per 1,000 changes;"
                                + " the measured total CPU time was %.0f times as much")
                        .formatted(signatures.milliseconds(), each / signatures.milliseconds()),
                "each organization    %.2f ms of CPU per change (%.0f ms in total, shared by %d organizations)"
                        .formatted(each / organizations, each, organizations),
                "event log            %,d bytes per change".formatted(activity.logBytes() / confirmed));
    }
}
