package health.countersign.lab.load;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Counts the work that a consortium's processes have done since this instance was created. The methods block. */
public final class WorkMeter {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private record Baseline(Map<WorkKind, Double> counters, ContextSwitchCounter switches) {}

    private final MeasuredProcesses processes;
    private final Map<ProcessHandle, Baseline> baselines = new LinkedHashMap<>();

    /** Starts counting. This process counts only if the consortium runs in it. */
    public WorkMeter(MeasuredProcesses processes) {
        this.processes = processes;
        processes.names().keySet().stream()
                .filter(process -> !process.equals(ProcessHandle.current())
                        || processes.metrics().containsKey(process))
                .forEach(process ->
                        baselines.put(process, new Baseline(scrape(process), new ContextSwitchCounter(process))));
    }

    /** Returns the work so far. */
    public WorkCounts counts() {
        Map<String, Map<WorkKind, Double>> byProcess = new LinkedHashMap<>();
        baselines.forEach((process, baseline) -> {
            Map<WorkKind, Double> counts = scrape(process);
            counts.keySet().retainAll(baseline.counters().keySet());
            counts.replaceAll((kind, count) -> count - baseline.counters().get(kind));
            counts.put(
                    WorkKind.CONTEXT_SWITCHES,
                    baseline.switches().count().map(Long::doubleValue).orElse(Double.NaN));
            byProcess.put(processes.names().get(process), counts);
        });
        return new WorkCounts(byProcess);
    }

    /** A process that has ended has unknown counts, even if its successor serves metrics at the same address. */
    private Map<WorkKind, Double> scrape(ProcessHandle process) {
        URI uri = processes.metrics().get(process);
        if (uri == null) {
            return WorkKind.parse("");
        }
        return fetch(uri)
                .filter(metrics -> process.isAlive())
                .map(WorkKind::parse)
                .orElseGet(WorkKind::unknown);
    }

    private static Optional<String> fetch(URI uri) {
        try {
            HttpResponse<String> response =
                    HTTP.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
        } catch (IOException unavailable) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
