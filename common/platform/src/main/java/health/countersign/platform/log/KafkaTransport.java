package health.countersign.platform.log;

import health.countersign.network.Loopback;
import health.countersign.platform.settings.Secret;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Determines whether connections to Kafka would cross the network without TLS. */
public final class KafkaTransport {
    private static final Set<String> TLS_PROTOCOLS = Set.of("SSL", "SASL_SSL");

    private KafkaTransport() {}

    /** Returns whether these Kafka client properties select TLS. Kafka's default protocol is {@code PLAINTEXT}. */
    public static boolean usesTls(Map<String, Secret> client) {
        Secret protocol = client.get("security.protocol");
        return protocol != null
                && TLS_PROTOCOLS.contains(protocol.reveal().strip().toUpperCase(Locale.ROOT));
    }

    /** Returns whether all brokers are on this machine. Each element is a comma-separated list of {@code host:port}. */
    public static boolean areOnLoopback(List<String> brokers) {
        return brokers.stream()
                .flatMap(addresses -> Stream.of(addresses.split(",", -1)))
                .allMatch(address -> Loopback.contains(Utils.getHost(address.strip())));
    }
}
