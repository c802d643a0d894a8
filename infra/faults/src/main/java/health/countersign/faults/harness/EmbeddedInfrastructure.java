package health.countersign.faults.harness;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.GenesisWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.faults.plan.DataLossKind;
import health.countersign.faults.proxy.LedgerProxy;
import health.countersign.faults.proxy.TcpProxy;
import health.countersign.lab.cluster.EmbeddedInfrastructureRunner;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.FreePortAllocator;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Infrastructure with one embedded broker and one embedded ledger node. Each runs in its own process, and the programs
 * reach it only through proxies.
 */
final class EmbeddedInfrastructure {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Vertx vertx;
    private final ConsortiumDirectoryLayout files;
    private final ProgramPorts programPorts;
    private final ConsortiumSettingsWriter folder;
    private final EmbeddedInfrastructureRunner processes;

    /**
     * Six ports. The first three are for the Kafka broker, the ledger's HTTP API and the ledger's event stream. The
     * other three are for the proxies in front of them.
     */
    private final List<Integer> ports = FreePortAllocator.take(6);

    private EmbeddedInfrastructure(
            Vertx vertx,
            ConsortiumDirectoryLayout files,
            ProgramPorts programPorts,
            Function<String, Map<String, String>> environment)
            throws IOException {
        this.vertx = vertx;
        this.files = files;
        this.programPorts = programPorts;
        this.folder = ConsortiumSettingsWriter.openOrCreate(
                files, FoundingTerms.localExample().withLanes(4));
        this.processes = new EmbeddedInfrastructureRunner(files.log().getParent(), name -> {
            Map<String, String> variables = new HashMap<>(environment.apply(name));
            if (name.equals(LabProgramKind.BROKER.toString())) {
                variables.put("COUNTERSIGN_ADVERTISED_PORT", String.valueOf(ports.get(3)));
            }
            return variables;
        });
    }

    /**
     * Creates a consortium, writes all settings, starts the broker and the ledger, and writes the first transaction of
     * each lane.
     *
     * @param environment returns the environment variables for a process name
     */
    static InfrastructureFaultTargets start(
            Vertx vertx,
            ConsortiumDirectoryLayout files,
            ProgramPorts programPorts,
            Function<String, Map<String, String>> environment)
            throws IOException {
        EmbeddedInfrastructure parts = new EmbeddedInfrastructure(vertx, files, programPorts, environment);
        try {
            return parts.start();
        } catch (IOException | RuntimeException e) {
            parts.processes.close();
            throw e;
        }
    }

    private InfrastructureFaultTargets start() throws IOException {
        // Write all settings files with the direct addresses of the broker and the ledger. Then overwrite the
        // organizations' files with the addresses of the fault-injecting proxies.
        InfrastructureEndpoints direct = endpoints(ports.get(0), ports.get(1), ports.get(2));
        folder.write(direct, programPorts);
        InfrastructureEndpoints proxied = endpoints(ports.get(3), ports.get(4), ports.get(5));
        for (OrganizationSettingsWriter organization : folder.organizations()) {
            organization.write(proxied, programPorts);
        }
        TcpProxy log = TcpProxy.start(vertx, ports.get(3), ports.get(0)).await();
        LedgerProxy api = LedgerProxy.start(vertx, ports.get(4), ports.get(1)).await();
        TcpProxy stream = TcpProxy.start(vertx, ports.get(5), ports.get(2)).await();
        processes.start(folder, programPorts);
        GenesisWriter.open(direct.ledger(), LocalConsortiumCreator.readGenesis(files.genesis()), TIMEOUT);
        return new InfrastructureFaultTargets(
                folder,
                new KafkaAdminClient(
                        Map.of("bootstrap.servers", proxied.brokers().get(0))),
                List.of(direct.ledger().get(0).api()),
                Optional.empty(),
                List.of(FaultTarget.of(processes.running().get(0))),
                List.of(files.kafka().resolve("data")),
                List.of(FaultTarget.of(processes.running().get(1))),
                List.of(api),
                List.of(stream),
                List.of(log),
                EnumSet.allOf(DataLossKind.class),
                processes::close);
    }

    private static InfrastructureEndpoints endpoints(int kafka, int api, int stream) {
        return InfrastructureEndpoints.plain(
                List.of("127.0.0.1:" + kafka),
                List.of(new LedgerAddress(
                        URI.create("http://127.0.0.1:" + api), URI.create("ws://127.0.0.1:" + stream))));
    }
}
