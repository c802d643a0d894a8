package health.countersign.gateway.hl7v2.feed;

import health.countersign.platform.settings.Default;

/**
 * The address of a system to which the gateway sends HL7 v2 messages over MLLP.
 *
 * @param tls whether to use TLS, and to verify the receiver against the JVM's trust store
 */
public record ReceiverAddress(
        String host, int port, @Default("false") boolean tls) {
    public ReceiverAddress {
        requirePort(port);
    }

    static void requirePort(int port) {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("'port' must be between 1 and 65535");
        }
    }
}
