package health.countersign.lab.cluster;

import health.countersign.app.client.FutureAwaiter;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.GenesisWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.PostgresProvisioning;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.kafka.KafkaCluster;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import health.countersign.platform.access.AccessPlan;
import health.countersign.platform.access.AccessRights;
import health.countersign.platform.access.Principal;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topics;
import health.countersign.validator.stream.BatchPacingSettings;
import health.countersign.validator.stream.StreamsSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Provisions a consortium on a local cluster: its folders, databases, Kafka topics, ACLs and lanes. Provisioning is
 * idempotent.
 */
public final class ClusterConsortiumProvisioner {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final LocalInfrastructureCluster cluster;
    private final ConsortiumSettingsWriter folder;

    private ClusterConsortiumProvisioner(LocalInfrastructureCluster cluster, ConsortiumSettingsWriter folder) {
        this.cluster = cluster;
        this.folder = folder;
    }

    /**
     * Creates the consortium in its directory unless it exists, then provisions its databases, Kafka topics, ACLs and
     * lanes.
     *
     * @param progress receives the name of each completed step
     * @throws TimeoutException if Kafka takes longer than three minutes
     */
    public static ClusterConsortiumProvisioner prepare(
            LocalInfrastructureCluster cluster,
            ConsortiumDirectoryLayout files,
            FoundingTerms agreement,
            ProgramPorts ports,
            Consumer<String> progress)
            throws IOException, TimeoutException {
        BlockchainTrustAnchor chain = TendermintRpcClient.chain(cluster.ledger().genesis());
        ConsortiumSettingsWriter folder = ConsortiumSettingsWriter.openOrCreate(files, agreement, Optional.of(chain));
        ClusterConsortiumProvisioner consortium = new ClusterConsortiumProvisioner(cluster, folder);
        progress.accept("folders");

        for (OrganizationSettingsWriter organization : folder.organizations()) {
            if (cluster.postgres().isPresent()) {
                PostgresDatabaseCreator.create(
                        cluster.postgres().get(),
                        files,
                        organization.organization().id());
            }
        }
        folder.write(consortium.endpoints(), ports);
        progress.accept("databases");
        FutureAwaiter.run(consortium::createTopicsAndAcls);
        progress.accept("topics and ACLs");
        GenesisWriter.open(
                consortium.endpoints().ledger(), LocalConsortiumCreator.readGenesis(files.genesis()), TIMEOUT);
        progress.accept("lanes");
        return consortium;
    }

    /** Returns the consortium's directory, with the organizations' folders. */
    public ConsortiumSettingsWriter folder() {
        return folder;
    }

    /**
     * Returns the addresses of Kafka, the ledger and the databases, together with the credentials that each program
     * uses for them.
     */
    public InfrastructureEndpoints endpoints() {
        return new InfrastructureEndpoints(
                List.of(cluster.kafka().bootstrapServers().split(",")),
                cluster.ledger().nodes().stream()
                        .map(node -> new InfrastructureEndpoints.LedgerAddress(node.api(), node.stream()))
                        .toList(),
                BatchPacingSettings.REAL_LEDGER,
                (id, program) -> cluster.kafka().clientSettings(program.principal(id)),
                false,
                id -> cluster.postgres()
                        .map(server -> PostgresProvisioning.settings(id, server.url(id.value())))
                        .orElse(InfrastructureEndpoints.SQLITE_STORE),
                false);
    }

    /** Returns the Kafka settings of the operator, who has unrestricted access to the brokers. */
    public KafkaSettings operator() {
        return KafkaSettings.at(cluster.kafka().bootstrapServers())
                .as(cluster.kafka().clientSettings(KafkaCluster.OPERATOR));
    }

    private Future<AccessRights.Difference> createTopicsAndAcls(Vertx vertx) {
        List<Principal> principals = folder.organizations().stream()
                .flatMap(organization -> AccessPlan.ofOrganization(
                        organization.organization().id().value()))
                .toList();
        AccessPlan plan = AccessPlan.of(principals, StreamsSettings.APPLICATION);
        return Topics.create(vertx, operator(), folder.consortium().document().lanes())
                .compose(created -> AccessRights.apply(vertx, operator(), plan, Set.of()))
                .timeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
