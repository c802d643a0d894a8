package health.countersign.network;

import java.util.List;

/** The hosts to which traffic never leaves this machine, and therefore needs no TLS. */
public final class Loopback {
    private static final List<HostPattern> ADDRESSES = List.of(new HostPattern("127.0.0.0/8"), new HostPattern("::1"));

    private Loopback() {}

    /**
     * Returns whether the host is {@code localhost} or a loopback address. An IPv6 address may be in brackets. Never
     * resolves a name, so any other name counts as another machine.
     *
     * @param host null if an address has no valid host
     */
    public static boolean contains(String host) {
        return host != null
                && ("localhost".equalsIgnoreCase(host) || ADDRESSES.stream().anyMatch(block -> block.matches(host)));
    }
}
