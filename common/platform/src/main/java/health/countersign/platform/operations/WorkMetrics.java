package health.countersign.platform.operations;

import com.sun.management.ThreadMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;

/** Publishes the counts of this process's database, Kafka and HTTP operations, and of its allocated bytes. */
public final class WorkMetrics implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Stream.of(WorkCounter.values()).forEach(counter -> counter.bindTo(registry));
        KafkaWorkReporter.bindTo(registry);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        FunctionCounter.builder("countersign.allocated.bytes", threads, ThreadMXBean::getTotalThreadAllocatedBytes)
                .description("Bytes that this process has allocated on the heap")
                .register(registry);
    }
}
