package health.countersign.member.amendment;

import health.countersign.domain.AgreedKafkaCluster;
import health.countersign.domain.Epoch;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that this service is connected to the Kafka cluster that an amendment names. A service learns of a move from
 * the ledger, so the check also alerts a member that the old cluster has shut out. Thread-safe.
 */
public final class KafkaClusterCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(KafkaClusterCheck.class);

    private final Supplier<Future<String>> clusterId;
    private Optional<Future<String>> connected = Optional.empty();
    private Optional<AgreedKafkaCluster> reported = Optional.empty();

    /**
     * Creates the check.
     *
     * @param clusterId asks the brokers for their cluster id. A response is reused, because a move needs a restart.
     */
    public KafkaClusterCheck(Supplier<Future<String>> clusterId) {
        this.clusterId = clusterId;
    }

    /** Returns a future that fails with a {@link ProblemException} unless the service is connected to this cluster. */
    public Future<Void> require(AgreedKafkaCluster agreed) {
        return compare(connectedId().timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS), agreed);
    }

    /** Checks the cluster of the epoch's latest move, if there is one. Logs the first failure for each cluster. */
    public Future<Void> verify(Epoch epoch) {
        return epoch.kafkaCluster()
                .map(agreed -> compare(connectedId(), agreed).onFailure(failure -> report(agreed)))
                .orElseGet(Future::succeededFuture);
    }

    private static Future<Void> compare(Future<String> connectedId, AgreedKafkaCluster agreed) {
        return connectedId.compose(
                id -> id.equals(agreed.id())
                        ? Future.succeededFuture()
                        : Future.failedFuture(new ProblemException(
                                409,
                                "wrong-kafka-cluster",
                                "Connected to another Kafka cluster",
                                "This service is connected to the Kafka cluster %s. %s".formatted(id, advice(agreed)))),
                unavailable -> Future.failedFuture(Problems.unavailable("Kafka is unavailable. " + advice(agreed))));
    }

    private static String advice(AgreedKafkaCluster agreed) {
        return "The amendment names the cluster %s. Check 'kafka' in the settings, and restart the service."
                .formatted(agreed.describe());
    }

    private synchronized Future<String> connectedId() {
        Future<String> id = connected.filter(known -> !known.failed()).orElseGet(clusterId);
        connected = Optional.of(id);
        return id;
    }

    private synchronized void report(AgreedKafkaCluster agreed) {
        if (!reported.equals(Optional.of(agreed))) {
            reported = Optional.of(agreed);
            LOG.atError()
                    .addKeyValue("cluster", agreed.id())
                    .addKeyValue("servers", agreed.servers())
                    .log("this service is not connected to the Kafka cluster that the members have agreed on;"
                            + " check 'kafka' in its settings");
        }
    }
}
