package health.countersign.containers;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.GenesisWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.PostgresProvisioning;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** A consortium in which each component is a container, all on one network. */
final class ContainerConsortium implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 300;

    private final ConsortiumDirectoryLayout files;
    private final ConsortiumSettingsWriter folder;
    private final Network network = Network.newNetwork();
    private final LedgerContainer ledger = new LedgerContainer();
    private final KafkaContainer kafka = new KafkaContainer(
                    DockerImageName.parse(DockerEngine.KAFKA).asCompatibleSubstituteFor("apache/kafka"))
            .withStartupTimeout(DockerEngine.STARTUP_TIMEOUT);
    private final GenericContainer<?> postgres =
            new GenericContainer<>(DockerEngine.POSTGRES).withStartupTimeout(DockerEngine.STARTUP_TIMEOUT);
    private final List<Startable> started = new ArrayList<>();
    private ProgramContainer validator;

    private ContainerConsortium(Path directory) throws IOException {
        files = new ConsortiumDirectoryLayout(directory);
        folder = ConsortiumSettingsWriter.openOrCreate(
                files, FoundingTerms.localExample().withLanes(4));
    }

    /** Starts all containers and waits until they are ready. */
    static ContainerConsortium start(Path directory) throws Exception {
        ContainerConsortium consortium = new ContainerConsortium(directory);
        try {
            consortium.startContainers();
            return consortium;
        } catch (Exception e) { // Stop the containers, because they would otherwise keep running after this JVM exits.
            consortium.close();
            throw e;
        }
    }

    private void startContainers() throws Exception {
        InfrastructureEndpoints endpoints = InfrastructureEndpoints.plain(
                        List.of("kafka:19092"),
                        List.of(new LedgerAddress(URI.create("http://ledger:9984"), URI.create("ws://ledger:9985"))))
                .withKafkaPlaintext()
                .onPostgres("jdbc:postgresql://postgres:5432?sslmode=disable");
        folder.write(
                endpoints,
                ProgramPorts.from(ProgramPorts.DEFAULT_PORT)
                        .servicesAt("http://{organization}:" + ProgramContainer.API));
        Path script = files.directory().resolve("postgres.sql");
        PostgresProvisioning.writeScript(folder, script);
        postgres.withEnv("POSTGRES_PASSWORD", "only-for-this-test")
                .withCopyFileToContainer(
                        MountableFile.forHostPath(script, 0444), "/docker-entrypoint-initdb.d/views.sql")
                .withNetwork(network)
                .withNetworkAliases("postgres");
        start(List.of(
                ledger.withNetwork(network).withNetworkAliases("ledger"),
                kafka.withListener("kafka:19092").withNetwork(network),
                postgres));
        openLanes();
        startPrograms();
    }

    private void openLanes() throws Exception {
        Vertx vertx = Vertx.vertx();
        BigchainDbLedger client = new BigchainDbLedger(vertx, BigchainDbSettings.of(ledger.node()));
        try {
            new GenesisWriter(vertx, client)
                    .open(LocalConsortiumCreator.readGenesis(files.genesis()))
                    .await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } finally {
            client.close();
            vertx.close().await();
        }
    }

    private void startPrograms() throws IOException {
        OrganizationSettingsWriter first = folder.organizations().get(0);
        Map<OrganizationId, ProgramContainer> services = new TreeMap<>();
        for (OrganizationSettingsWriter organization : folder.organizations()) {
            services.put(
                    organization.organization().id(), new ProgramContainer(organization, ProgramKind.SERVICE, network));
        }
        ProgramContainer notification = new ProgramContainer(first, ProgramKind.NOTIFICATION, network);
        validator = new ProgramContainer(first, ProgramKind.VALIDATOR, network);
        List<Startable> programs = new ArrayList<>(services.values());
        programs.add(notification);
        programs.add(validator);
        start(programs);
        Map<OrganizationId, URI> addresses = new TreeMap<>();
        services.forEach((organization, service) -> addresses.put(organization, service.api()));
        new ProgramAddresses(
                        kafka.getBootstrapServers(),
                        ledger.node().api(),
                        ledger.node().stream(),
                        notification.api(),
                        addresses)
                .write(files.addresses());
    }

    private void start(List<Startable> parts) {
        started.addAll(parts);
        Startables.deepStart(parts).join();
    }

    ConsortiumDirectoryLayout files() {
        return files;
    }

    /** Pauses or resumes the ledger container. */
    void pauseLedger(boolean paused) {
        if (paused) {
            DockerEngine.client().pauseContainerCmd(ledger.getContainerId()).exec();
        } else {
            DockerEngine.client().unpauseContainerCmd(ledger.getContainerId()).exec();
        }
    }

    void killValidator() {
        DockerEngine.client().killContainerCmd(validator.getContainerId()).exec();
    }

    /** Starts a new validator container with the settings of the previous one. */
    void replaceValidator() throws IOException {
        validator = new ProgramContainer(folder.organizations().get(0), ProgramKind.VALIDATOR, network);
        start(List.of(validator));
    }

    @Override
    public void close() {
        started.parallelStream().forEach(Startable::stop);
        network.close();
    }
}
