package health.countersign.lab.load;

import java.lang.management.ManagementFactory;
import java.util.function.Predicate;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Counts three kinds of costly events in this process: thread wake-ups, requests to the embedded Kafka broker, and
 * bytes written to Kafka. Counting starts when this instance is created. The wake-up count is read from {@code /proc},
 * so it is available only on Linux. That count covers only threads that are still alive.
 */
final class WakeupAndKafkaCounters {
    private static final String REQUESTS = "kafka.network:type=RequestMetrics,name=RequestsPerSec,*";
    private static final String LOG_BYTES =
            "kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=countersign*";

    private final ContextSwitchCounter wakeUps = new ContextSwitchCounter(ProcessHandle.current());
    private final long earlierRequests = countRequests();
    private final long earlierLogBytes = countLogBytes();

    /** The counts of one measurement. */
    record Counts(long wakeUps, long requests, long logBytes) {}

    Counts sinceStart() {
        return new Counts(
                wakeUps.count().orElse(0L), countRequests() - earlierRequests, countLogBytes() - earlierLogBytes);
    }

    /**
     * Returns the number of requests that the Kafka broker has received. The {@code FetchConsumer} metric is skipped,
     * because Kafka also counts those requests under {@code Fetch}.
     */
    private static long countRequests() {
        return count(REQUESTS, type -> !type.getKeyProperty("request").equals("FetchConsumer"));
    }

    /**
     * Counts the bytes written to Countersign's Kafka topics. Changelog topics are excluded: they hold validator state,
     * which no organization reads.
     */
    private static long countLogBytes() {
        return count(LOG_BYTES, type -> !type.getKeyProperty("topic").endsWith("-changelog"));
    }

    private static long count(String meters, Predicate<ObjectName> filter) {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            long sum = 0;
            for (ObjectName type : server.queryNames(new ObjectName(meters), null)) {
                if (filter.test(type)) {
                    sum += (Long) server.getAttribute(type, "Count");
                }
            }
            return sum;
        } catch (JMException e) {
            throw new IllegalStateException("cannot read the Kafka broker's JMX metrics", e);
        }
    }
}
