package health.countersign.platform.log;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;

/**
 * Opens the event log of a service. The default is {@link EventLog#open}. A program that runs several services in one
 * process can supply a factory whose logs share their Kafka clients.
 */
@FunctionalInterface
public interface EventLogFactory {
    EventLog open(Vertx vertx, KafkaSettings settings, MeterRegistry registry);
}
