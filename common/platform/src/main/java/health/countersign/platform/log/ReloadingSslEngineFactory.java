package health.countersign.platform.log;

import java.security.KeyStore;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An SSL engine factory that works like Kafka's default, except that new connections pick up a renewed certificate.
 * Kafka clients otherwise read their certificate only once. The class is public because Kafka instantiates it by name.
 */
public final class ReloadingSslEngineFactory implements SslEngineFactory {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingSslEngineFactory.class);

    private Map<String, ?> settings = Map.of();
    private DefaultSslEngineFactory current = new DefaultSslEngineFactory();

    @Override
    public synchronized void configure(Map<String, ?> configs) {
        settings = configs;
        current.configure(configs);
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String identification) {
        return refresh().createClientSslEngine(host, port, identification);
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
        return refresh().createServerSslEngine(host, port);
    }

    @Override
    public synchronized boolean shouldBeRebuilt(Map<String, Object> next) {
        return current.shouldBeRebuilt(next);
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return refresh().reconfigurableConfigs();
    }

    @Override
    public KeyStore keystore() {
        return refresh().keystore();
    }

    @Override
    public KeyStore truststore() {
        return refresh().truststore();
    }

    @Override
    public synchronized void close() {
        current.close();
    }

    /**
     * Reloads the certificates if their files have changed. Keeps the old certificates if a file is only partly
     * written, or if the key and certificate do not match.
     */
    private synchronized DefaultSslEngineFactory refresh() {
        if (current.shouldBeRebuilt(Collections.unmodifiableMap(settings))) {
            DefaultSslEngineFactory next = new DefaultSslEngineFactory();
            try {
                next.configure(settings);
                current = next;
                LOG.atInfo().log("reloaded the certificates for Kafka");
            } catch (KafkaException e) {
                LOG.atWarn()
                        .setCause(e)
                        .log("cannot read the changed certificates for Kafka; the old ones stay in use");
            }
        }
        return current;
    }
}
