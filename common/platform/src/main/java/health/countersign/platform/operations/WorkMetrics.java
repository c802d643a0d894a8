package health.countersign.platform.operations;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;

/** Publishes the counts of this process's database, Kafka and HTTP operations, and of its allocated bytes. */
public final class WorkMetrics implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Stream.of(WorkCounter.values()).forEach(counter -> counter.bindTo(registry));
        KafkaWorkReporter.bindTo(registry);
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        if (allocatedBytes(server) >= 0) {
            FunctionCounter.builder("countersign.allocated.bytes", server, WorkMetrics::allocatedBytes)
                    .description("Bytes that this process has allocated on the heap")
                    .register(registry);
        }
    }

    /** Returns -1 if the JVM does not count the bytes, as early updates of Java 17 do not. */
    private static double allocatedBytes(MBeanServer server) {
        try {
            return (Long) server.getAttribute(
                    ManagementFactory.getThreadMXBean().getObjectName(), "TotalThreadAllocatedBytes");
        } catch (JMException unsupported) {
            return -1;
        }
    }
}
