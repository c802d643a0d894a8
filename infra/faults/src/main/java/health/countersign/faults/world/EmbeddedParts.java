package health.countersign.faults.world;

import health.countersign.app.cluster.EmbeddedProcesses;
import health.countersign.app.consortium.Backbone;
import health.countersign.app.consortium.Backbone.LedgerAddress;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.consortium.ConsortiumFolder;
import health.countersign.app.consortium.LaneOpening;
import health.countersign.app.consortium.OrganizationFolder;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.faults.plan.FaultKind;
import health.countersign.faults.plan.Loss;
import health.countersign.faults.proxy.LedgerProxy;
import health.countersign.faults.proxy.TcpProxy;
import health.countersign.lab.run.AnyProgram;
import health.countersign.member.keys.Agreement;
import health.countersign.member.keys.ConsortiumFounding;
import health.countersign.processes.FreePorts;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** One broker and one ledger node of our own, each a process, reached through proxies only. */
final class EmbeddedParts implements SharedParts {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Vertx vertx;
    private final ConsortiumFiles files;
    private final ProgramPorts programPorts;
    private final ConsortiumFolder folder;
    private final EmbeddedProcesses processes;
    private final List<Integer> ports = FreePorts.take(6);
    private TcpProxy log;
    private TcpProxy ledgerStream;
    private LedgerProxy ledgerApi;

    private EmbeddedParts(
            Vertx vertx,
            ConsortiumFiles files,
            ProgramPorts programPorts,
            Function<String, Map<String, String>> environment)
            throws IOException {
        this.vertx = vertx;
        this.files = files;
        this.programPorts = programPorts;
        this.folder = ConsortiumFolder.make(files, Agreement.laptop());
        this.processes = new EmbeddedProcesses(files.log().getParent(), name -> {
            Map<String, String> variables = new HashMap<>(environment.apply(name));
            if (name.equals(AnyProgram.BROKER.toString())) {
                variables.put("COUNTERSIGN_ADVERTISED_PORT", String.valueOf(ports.get(3)));
            }
            return variables;
        });
    }

    /**
     * Founds a consortium, writes everybody's settings, starts broker and ledger, and opens the lanes.
     *
     * @param environment variables of the process of a name
     */
    static EmbeddedParts start(
            Vertx vertx,
            ConsortiumFiles files,
            ProgramPorts programPorts,
            Function<String, Map<String, String>> environment)
            throws IOException {
        EmbeddedParts parts = new EmbeddedParts(vertx, files, programPorts, environment);
        try {
            parts.start();
            return parts;
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private void start() throws IOException {
        // The broker's and the ledger's own settings first, then those of everybody who comes through the proxies.
        Backbone direct = backbone(brokerPort(), ledgerPort(), ledgerStreamPort());
        folder.write(direct, programPorts);
        Backbone proxied = backbone(ports.get(3), ports.get(4), ports.get(5));
        for (OrganizationFolder organization : folder.organizations()) {
            organization.write(proxied, programPorts);
        }
        log = TcpProxy.start(vertx, ports.get(3), brokerPort()).await();
        ledgerApi = LedgerProxy.start(vertx, ports.get(4), ledgerPort()).await();
        ledgerStream = TcpProxy.start(vertx, ports.get(5), ledgerStreamPort()).await();
        processes.start(folder, programPorts);
        LaneOpening.open(direct.ledger(), ConsortiumFounding.readGenesis(files.genesis()), PATIENCE);
    }

    private static Backbone backbone(int kafka, int api, int stream) {
        return new Backbone.Plain(
                List.of("127.0.0.1:" + kafka),
                List.of(new LedgerAddress(
                        URI.create("http://127.0.0.1:" + api), URI.create("ws://127.0.0.1:" + stream))));
    }

    private int brokerPort() {
        return ports.get(0);
    }

    private int ledgerPort() {
        return ports.get(1);
    }

    private int ledgerStreamPort() {
        return ports.get(2);
    }

    @Override
    public ConsortiumFolder folder() {
        return folder;
    }

    /** Its address leads through the proxy. */
    @Override
    public Map<String, Object> operator() {
        return Map.of("bootstrap.servers", "127.0.0.1:" + ports.get(3));
    }

    @Override
    public List<URI> ledgerNodes() {
        return List.of(URI.create("http://127.0.0.1:" + ledgerPort()));
    }

    @Override
    public Optional<URI> tendermint() {
        return Optional.empty();
    }

    @Override
    public List<Victim> brokers() {
        return List.of(Victim.of(processes.running().get(0)));
    }

    @Override
    public List<Path> brokerDisks() {
        return List.of(files.kafka().resolve("data"));
    }

    @Override
    public List<Victim> ledgers() {
        return List.of(Victim.of(processes.running().get(1)));
    }

    @Override
    public List<LedgerProxy> ledgerApis() {
        return List.of(ledgerApi);
    }

    @Override
    public List<TcpProxy> ledgerStreams() {
        return List.of(ledgerStream);
    }

    @Override
    public List<TcpProxy> logs() {
        return List.of(log);
    }

    @Override
    public Set<FaultKind> kinds() {
        return EnumSet.allOf(FaultKind.class);
    }

    @Override
    public Set<Loss> losses() {
        return EnumSet.allOf(Loss.class);
    }

    @Override
    public void close() {
        processes.close();
    }
}
