package health.countersign.lab.load;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;

/** A quantity that {@code load} counts for each process, with its heading and the name of its Prometheus counter. */
public enum WorkKind {
    TRANSACTIONS("transactions", "database_transactions"),
    STATEMENTS("statements", "database_statements"),
    SYNCS("syncs", "database_syncs"),
    KAFKA_REQUESTS("Kafka-requests", "kafka_requests"),
    RECORDS_SENT("records-sent", "kafka_records_sent"),
    RECORDS_RECEIVED("records-received", "kafka_records_received"),
    HTTP_REQUESTS("HTTP-requests", "http_requests"),
    /** The only quantity that comes from the operating system. */
    CONTEXT_SWITCHES("context-switches", null),
    ALLOCATED_BYTES("allocated-bytes", "allocated_bytes");

    private final String heading;
    private final String counter;

    WorkKind(String heading, String counter) {
        this.heading = heading;
        this.counter = counter;
    }

    String heading() {
        return heading;
    }

    /** Returns the counts of a failed measurement, which are all NaN. */
    static Map<WorkKind, Double> unknown() {
        Map<WorkKind, Double> counts = new EnumMap<>(WorkKind.class);
        EnumSet.allOf(WorkKind.class).forEach(kind -> counts.put(kind, Double.NaN));
        return counts;
    }

    /** Returns the quantities that a response in the Prometheus text format contains. */
    static Map<WorkKind, Double> parse(String metrics) {
        Map<WorkKind, Double> counts = new EnumMap<>(WorkKind.class);
        for (WorkKind kind : EnumSet.complementOf(EnumSet.of(CONTEXT_SWITCHES))) {
            String prefix = "countersign_" + kind.counter + "_total ";
            metrics.lines()
                    .filter(line -> line.startsWith(prefix))
                    .forEach(line -> counts.put(kind, Double.valueOf(line.substring(prefix.length()))));
        }
        return counts;
    }
}
