package health.countersign.lab.local;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;

/**
 * The ports of a local consortium; 0 selects any free port. The organizations' services use consecutive ports, starting
 * right after the dashboard's port. These ports follow the order of the organizations in the consortium document.
 *
 * @param ledger the port of the ledger's API; its event stream uses the next port
 * @param automatic returns the port of a server that has no configured port, and the same port for the same name
 */
public record LocalPorts(int dashboard, int kafka, int ledger, ToIntFunction<String> automatic) {
    public static final int DASHBOARD = 8080;
    public static final int KAFKA = 9092;
    public static final int LEDGER = 9984;

    private static final int MAX_PORT = 65_535;
    /**
     * The maximum number of organizations that fit into the default port layout. With more organizations, one
     * management port would collide with Kafka's default port. Larger consortiums therefore use a wider port range.
     */
    private static final int MAX_ORGANIZATIONS_BELOW_KAFKA = 11;

    /** Creates ports whose automatic choices last for one start. */
    public LocalPorts(int dashboard, int kafka, int ledger) {
        this(dashboard, kafka, ledger, chooseInMemory());
    }

    private static ToIntFunction<String> chooseInMemory() {
        Map<String, Integer> taken = new ConcurrentHashMap<>();
        return server ->
                taken.computeIfAbsent(server, _ -> FreePortAllocator.take(1).getFirst());
    }

    public static LocalPorts free() {
        return new LocalPorts(0, 0, 0);
    }

    public int ledgerStream() {
        return ledger == 0 ? 0 : ledger + 1;
    }

    /** Returns the port of the nth organization's service, counting from 0. */
    public int service(int n) {
        return dashboard == 0 ? 0 : dashboard + 1 + n;
    }

    /** Returns the ports for services that share one JVM. These services have no management ports. */
    ProgramPorts services() {
        return dashboard == 0
                ? automaticPorts()
                : new ProgramPorts(
                        (program, n) -> program == ProgramKind.NOTIFICATION ? dashboard : service(n),
                        (program, n) -> 0,
                        part -> 0);
    }

    /**
     * Returns the ports to use when each program runs as a separate process. This mode needs extra ports, such as
     * management ports. The extra ports come after the services' API ports.
     */
    public ProgramPorts programs(int organizations) {
        if (dashboard == 0) {
            return automaticPorts();
        }
        ProgramPorts above = organizations > MAX_ORGANIZATIONS_BELOW_KAFKA
                ? ProgramPorts.wide(dashboard + 1, organizations)
                : ProgramPorts.from(dashboard + 1);
        return new ProgramPorts(
                (program, n) -> program == ProgramKind.NOTIFICATION && n == 0 ? dashboard : above.api(program, n),
                above.management(),
                above.sharedManagement());
    }

    /**
     * Returns a port assignment that picks a free port for each program on first use. Later lookups for that program
     * return the same port.
     */
    public static ProgramPorts anyFree() {
        return free().automaticPorts();
    }

    private ProgramPorts automaticPorts() {
        return new ProgramPorts(
                (program, n) -> automatic.applyAsInt(program + " " + n),
                (program, n) -> automatic.applyAsInt(program + " " + n + " management"),
                part -> automatic.applyAsInt("shared " + part));
    }

    /**
     * Returns the endpoints of a Kafka broker and a ledger node that listen on the configured ports. A port of 0 is
     * replaced with a free port.
     */
    public InfrastructureEndpoints infrastructure() {
        int api = ledger == 0 ? automatic.applyAsInt("ledger") : ledger;
        int stream = ledger == 0 ? automatic.applyAsInt("ledger events") : ledgerStream();
        return InfrastructureEndpoints.plain(
                List.of("127.0.0.1:" + (kafka == 0 ? automatic.applyAsInt("kafka") : kafka)),
                List.of(new InfrastructureEndpoints.LedgerAddress(
                        URI.create("http://127.0.0.1:" + api), URI.create("ws://127.0.0.1:" + stream))));
    }

    /** Fails if any port is unusable. The error lists all ports that are in use. */
    public void requireUsable(int services) {
        List<String> taken = new ArrayList<>();
        check(taken, dashboard, "the dashboard");
        for (int n = 0; n < services; n++) {
            check(taken, service(n), "a service");
        }
        check(taken, kafka, "Kafka");
        check(taken, ledger, "the ledger's API");
        check(taken, ledgerStream(), "the ledger's event stream");
        if (!taken.isEmpty()) {
            throw CommandFailure.unreachable(
                    "these ports are in use: %s; free them, or choose other ports with --port, --kafka-port, "
                                    .formatted(String.join(", ", taken))
                            + "--ledger-port, or --free-ports",
                    null);
        }
    }

    private static void check(List<String> taken, int port, String use) {
        if (port < 0 || port > MAX_PORT) {
            throw CommandFailure.usage("%d is not a valid port for %s".formatted(port, use));
        }
        if (!isFree(port)) {
            taken.add("%d (%s)".formatted(port, use));
        }
    }

    static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
