package health.countersign.embedded.broker;

import java.nio.file.Path;
import java.util.Objects;

/**
 * Settings for the embedded broker.
 *
 * @param directory the directory for all broker data; created if missing
 * @param port a port from 1 to 65535, or 0 to use the previous port if it is free and any free port otherwise
 * @param advertisedPort the port advertised to clients, from 1 to 65535, or 0 to advertise the listening port
 * @param durability the failures that acknowledged records survive
 */
public record BrokerSettings(Path directory, int port, int advertisedPort, BrokerDurability durability) {
    public BrokerSettings {
        Objects.requireNonNull(directory, "directory");
        Objects.requireNonNull(durability, "durability");
        requirePort(port);
        requirePort(advertisedPort);
    }

    private static void requirePort(int port) {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("port " + port + " must be between 0 and 65535");
        }
    }

    /** Returns settings with an automatically chosen port and durability against process crashes. */
    public static BrokerSettings in(Path directory) {
        return new BrokerSettings(directory, 0, 0, BrokerDurability.PROCESS_CRASH);
    }

    /** Returns a copy with a different port. */
    public BrokerSettings withPort(int otherPort) {
        return new BrokerSettings(directory, otherPort, advertisedPort, durability);
    }
}
