package health.countersign.platform.operations;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the costly operations of this process. Unlike CPU time, the counts do not depend on the speed of the machine.
 * Like the JVM's own metrics, they cover all services that run in the process.
 */
@SuppressWarnings("ImmutableEnumChecker") // The constants are the thread-safe counters of the process.
public enum WorkCounter {
    DATABASE_TRANSACTIONS("Read and write transactions of the read model"),
    DATABASE_STATEMENTS("SQL statements of the read model; statements that are sent together count once"),
    DATABASE_SYNCS("Groups of writes that were made durable"),
    HTTP_REQUESTS("Requests that the API has received");

    private final String description;
    private final LongAdder count = new LongAdder();

    WorkCounter(String description) {
        this.description = description;
    }

    public void increment() {
        count.increment();
    }

    /** Returns the count since the process started. */
    public long total() {
        return count.sum();
    }

    void bindTo(MeterRegistry registry) {
        FunctionCounter.builder(
                        "countersign." + name().toLowerCase(Locale.ROOT).replace('_', '.'), this, WorkCounter::total)
                .description(description)
                .register(registry);
    }
}
