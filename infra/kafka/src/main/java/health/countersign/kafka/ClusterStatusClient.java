package health.countersign.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/**
 * Queries the state of a Kafka cluster with an admin client that has the operator's permissions. A check that times out
 * returns false.
 */
final class ClusterStatusClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 15_000;

    private final Admin admin;

    ClusterStatusClient(Map<String, Object> properties) {
        Map<String, Object> config = new HashMap<>(properties);
        config.put("request.timeout.ms", TIMEOUT_MILLIS / 2);
        config.put("default.api.timeout.ms", TIMEOUT_MILLIS);
        config.put("reconnect.backoff.max.ms", 500);
        admin = Admin.create(config);
    }

    /** Returns whether the controllers list this broker as active. */
    boolean hasBroker(int broker) {
        try {
            return await(admin.describeCluster().nodes()).stream().map(Node::id).anyMatch(id -> id == broker);
        } catch (TimeoutException | ExecutionException unavailable) {
            return false;
        }
    }

    /** Returns whether every partition, including those of internal topics, has at least this many in-sync replicas. */
    boolean isInSync(int replicas) {
        try {
            var names = await(
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
            return await(admin.describeTopics(names).allTopicNames()).values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(partition -> partition.isr().size() >= replicas);
        } catch (TimeoutException | ExecutionException unavailable) {
            return false;
        }
    }

    /** Returns the id of the active controller. */
    int controller() {
        try {
            return await(admin.describeMetadataQuorum().quorumInfo()).leaderId();
        } catch (TimeoutException | ExecutionException e) {
            throw new IllegalStateException("cannot determine the active Kafka controller", e);
        }
    }

    @Override
    public void close() {
        admin.close();
    }

    private static <T> T await(KafkaFuture<T> future) throws TimeoutException, ExecutionException {
        try {
            return future.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
