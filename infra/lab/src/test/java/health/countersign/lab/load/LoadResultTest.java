package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadResultTest {
    @Test
    void reportsSignatureShareOnlyForEmbeddedConsortium() {
        assertThat(lines(new WakeupAndKafkaCounters.Counts(10, 10, 9_000)))
                .anyMatch(line -> line.startsWith("signatures alone"));
        assertThat(lines(new WakeupAndKafkaCounters.Counts(10, 0, 0)))
                .noneMatch(line -> line.startsWith("signatures alone"));
    }

    @Test
    void eachOrganizationHasItsShareOfTheProcessorTime() {
        assertThat(lines(new WakeupAndKafkaCounters.Counts(10, 10, 900)))
                .anyMatch(line -> line.matches(
                        "each organization +2[.,]00 ms .* \\(100 ms in total, shared by 50 organizations\\)"))
                .anyMatch(line -> line.matches("event log +900 bytes .*"));
    }

    @Test
    void refusalsDoNotCountAsGrowingQueue() {
        LoadStatisticsCollector measured = new LoadStatisticsCollector(1, 1);

        measured.countRefusal();

        assertThat(lines(measured, new WakeupAndKafkaCounters.Counts(10, 10, 9_000)))
                .anyMatch(line -> line.startsWith("refused"))
                .anyMatch(line -> line.matches("queue +steady, .*"));
    }

    private static Iterable<String> lines(WakeupAndKafkaCounters.Counts activity) {
        return lines(new LoadStatisticsCollector(1, 1), activity);
    }

    private static Iterable<String> lines(LoadStatisticsCollector measured, WakeupAndKafkaCounters.Counts activity) {
        return new LoadResult(
                        measured,
                        new ProcessCosts(Map.of("java 1", 0.1), new WorkCounts(Map.of())),
                        new SignatureCpuTimePerChange(2),
                        activity,
                        new LedgerUsageMeter.LedgerUsage(1, 1),
                        50)
                .lines();
    }
}
