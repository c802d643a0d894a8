package health.countersign.lab.sharedlog;

import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventLogFactory;
import health.countersign.platform.log.EventProducer;
import health.countersign.platform.log.KafkaSettings;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Opens event logs for the services that run in one process. Services with the same Kafka settings share one producer
 * and one reader. Sharing combines many small requests into fewer large ones. This reduces the load on the brokers,
 * because a large request costs them little more than a small one.
 */
public final class SharedEventLogFactory implements EventLogFactory {
    private record ClientKey(Vertx vertx, KafkaSettings settings) {}

    private static final class SharedClients {
        private final EventProducer producer;
        private final SharedFetchCache fetchCache;
        private int logs;

        SharedClients(ClientKey clientKey) {
            producer = new EventProducer(clientKey.vertx(), clientKey.settings());
            fetchCache = new SharedFetchCache(clientKey.settings());
        }
    }

    private final Map<ClientKey, SharedClients> open = new HashMap<>();

    @Override
    public EventLog open(Vertx vertx, KafkaSettings settings, MeterRegistry registry) {
        ClientKey clientKey = new ClientKey(vertx, settings);
        SharedClients clients = acquire(clientKey);
        AtomicBoolean closed = new AtomicBoolean();
        return EventLog.withClients(
                vertx,
                settings,
                registry,
                clients.producer,
                config -> new SharedCacheConsumer(config, settings.gather(), clients.fetchCache),
                () -> closed.getAndSet(true) ? Future.succeededFuture() : release(clientKey));
    }

    private synchronized SharedClients acquire(ClientKey clientKey) {
        SharedClients clients = open.computeIfAbsent(clientKey, SharedClients::new);
        clients.logs++;
        return clients;
    }

    /**
     * Decrements the reference count of the shared Kafka clients when an event log closes. The clients are closed when
     * the count reaches zero. As long as other logs keep the clients open, the clients still deliver the closed log's
     * pending writes.
     */
    private synchronized Future<Void> release(ClientKey clientKey) {
        SharedClients clients = open.get(clientKey);
        clients.logs--;
        if (clients.logs > 0) {
            return Future.succeededFuture();
        }
        open.remove(clientKey);
        return clients.producer.close();
    }
}
