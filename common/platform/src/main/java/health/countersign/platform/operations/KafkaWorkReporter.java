package health.countersign.platform.operations;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/**
 * Adds up the requests and records of all Kafka clients in this process, including clients that have been closed. Each
 * client creates its own instance, because the class is named in the client's {@code metric.reporters}.
 */
public final class KafkaWorkReporter implements MetricsReporter {

    /** The names of our counters by the names of Kafka's metrics. */
    private static final Map<String, String> COUNTERS = Map.of(
            "request-total", "countersign.kafka.requests",
            "record-send-total", "countersign.kafka.records.sent",
            "records-consumed-total", "countersign.kafka.records.received");

    private static final Set<KafkaMetric> OPEN = ConcurrentHashMap.newKeySet();
    private static final Map<String, Double> CLOSED = new HashMap<>();

    private final Set<KafkaMetric> own = ConcurrentHashMap.newKeySet();

    static void bindTo(MeterRegistry registry) {
        COUNTERS.forEach((metric, counter) -> FunctionCounter.builder(counter, metric, KafkaWorkReporter::total)
                .description("Sum of '" + metric + "' over all Kafka clients of this process")
                .register(registry));
    }

    private static double total(String name) {
        synchronized (CLOSED) {
            return CLOSED.getOrDefault(name, 0.0)
                    + OPEN.stream()
                            .filter(metric -> metric.metricName().name().equals(name))
                            .mapToDouble(metric -> (Double) metric.metricValue())
                            .sum();
        }
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
        metrics.forEach(this::metricChange);
    }

    /** Skips the metrics of single topics and brokers, which repeat parts of the client's total. */
    @Override
    public void metricChange(KafkaMetric metric) {
        MetricName name = metric.metricName();
        if (COUNTERS.containsKey(name.name()) && name.tags().size() == 1) {
            own.add(metric);
            OPEN.add(metric);
        }
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        // A client removes its totals only while it closes, and close() adds them up.
    }

    @Override
    public void close() {
        synchronized (CLOSED) {
            for (KafkaMetric metric : own) {
                if (OPEN.remove(metric)) {
                    CLOSED.merge(metric.metricName().name(), (Double) metric.metricValue(), Double::sum);
                }
            }
        }
    }

    @Override
    public void configure(Map<String, ?> config) {
        // The reporter has no settings.
    }
}
