package health.countersign.faults.harness;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.bigchaindb.BigchainDbNode;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.faults.plan.DataLossKind;
import health.countersign.faults.proxy.LedgerProxy;
import health.countersign.faults.proxy.TcpProxy;
import health.countersign.kafka.KafkaCluster;
import health.countersign.lab.cluster.ClusterConsortiumProvisioner;
import health.countersign.lab.cluster.ClusterSize;
import health.countersign.lab.cluster.LocalInfrastructureCluster;
import health.countersign.processes.FreePortAllocator;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The infrastructure for fault tests on a cluster: three real Kafka brokers, four real ledger nodes and a database
 * server. The tests stop at most one broker and one ledger node at a time. Connections to ledger nodes go through
 * fault-injecting proxies. The brokers have no proxies, because clients must connect to the host names in the brokers'
 * TLS certificates.
 */
final class RealClusterLauncher {
    private RealClusterLauncher() {}

    /**
     * Starts the cluster, provisions everything that the programs need, and writes the settings of all organizations.
     */
    static InfrastructureFaultTargets start(
            Vertx vertx, Path directory, ConsortiumDirectoryLayout files, ProgramPorts ports, Consumer<String> progress)
            throws IOException {
        LocalInfrastructureCluster cluster =
                LocalInfrastructureCluster.up(directory, new ClusterSize(4, 3, true), progress);
        try {
            return proxied(
                    vertx,
                    cluster,
                    ClusterConsortiumProvisioner.prepare(
                            cluster, files, FoundingTerms.localExample().withLanes(4), ports, progress),
                    ports);
        } catch (IOException | TimeoutException | RuntimeException e) {
            cluster.down();
            throw new IOException("failed to prepare the cluster", e);
        }
    }

    private static InfrastructureFaultTargets proxied(
            Vertx vertx,
            LocalInfrastructureCluster cluster,
            ClusterConsortiumProvisioner consortium,
            ProgramPorts ports)
            throws IOException {
        List<BigchainDbNode> nodes = cluster.ledger().nodes();
        List<LedgerProxy> apis = new ArrayList<>();
        List<TcpProxy> streams = new ArrayList<>();
        List<LedgerAddress> proxied = new ArrayList<>();
        for (BigchainDbNode node : nodes) {
            List<Integer> free = FreePortAllocator.take(2);
            apis.add(LedgerProxy.start(vertx, free.get(0), node.api().getPort()).await());
            streams.add(
                    TcpProxy.start(vertx, free.get(1), node.stream().getPort()).await());
            proxied.add(new LedgerAddress(
                    URI.create("http://127.0.0.1:" + free.get(0)),
                    URI.create("ws://127.0.0.1:%d%s"
                            .formatted(free.get(1), node.stream().getPath()))));
        }
        consortium.folder().write(consortium.endpoints().withLedger(proxied), ports);
        KafkaCluster kafka = cluster.kafka();
        return new InfrastructureFaultTargets(
                consortium.folder(),
                new KafkaAdminClient(kafka.properties(KafkaCluster.OPERATOR)),
                nodes.stream().map(BigchainDbNode::api).toList(),
                Optional.of(nodes.get(0).rpc()),
                kafka.brokers().stream()
                        .map(broker -> FaultTarget.of(kafka, broker))
                        .toList(),
                kafka.brokers().stream().map(kafka::data).toList(),
                nodes.stream().map(FaultTarget::of).toList(),
                apis,
                streams,
                List.of(),
                EnumSet.of(DataLossKind.LONG_ABSENCE, DataLossKind.LOSE_VALIDATOR_STATE),
                cluster::down);
    }
}
