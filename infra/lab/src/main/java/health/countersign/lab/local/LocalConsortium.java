package health.countersign.lab.local;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.GenesisWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalSignInSettings;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.app.consortium.RandomSecretFile;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.domain.Consortium;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topics;
import health.countersign.platform.operations.WorkCounter;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;

/**
 * Runs a whole consortium in one JVM: broker, ledger, members, validator and notification service. The methods block,
 * so do not call them on an event loop.
 */
public final class LocalConsortium implements AutoCloseable {
    private final LifecycleStack lifecycleStack;
    private final ConsortiumDirectoryLayout files;
    private Consortium consortium;
    private ProgramAddresses addresses;
    private LocalIdentityProvider identityProvider;
    private List<OrganizationSettingsWriter> organizations;
    private LocalServiceFactory services;
    private ConcurrentVerticleDeployer deployments;

    private LocalConsortium(ConsortiumDirectoryLayout files, LifecycleStack lifecycleStack) {
        this.files = files;
        this.lifecycleStack = lifecycleStack;
    }

    /**
     * Starts all components in order. If one fails, those already started are stopped.
     *
     * @param onStarted receives each component's name and startup time in milliseconds
     */
    public static LocalConsortium start(LocalConsortiumSettings settings, BiConsumer<String, Long> onStarted) {
        LocalConsortium local = new LocalConsortium(settings.files(), new LifecycleStack(onStarted));
        try {
            local.startComponents(settings);
            return local;
        } catch (Exception e) { // catch every kind of exception, so that the user gets a one-sentence error
            local.close();
            Throwable cause = e instanceof ExecutionException wrapper ? wrapper.getCause() : e;
            throw cause instanceof CommandFailure failure
                    ? failure
                    : CommandFailure.unreachable("could not start: " + cause.getMessage(), cause);
        }
    }

    private void startComponents(LocalConsortiumSettings settings) throws Exception {
        LocalPorts ports = settings.ports();
        ports.requireUsable(ConsortiumSettingsWriter.size(files, settings.agreement()));

        // Start the Kafka broker first, because it takes longest to start.
        BrokerSettings brokerSettings = BrokerSettings.in(files.kafka()).withPort(ports.kafka());
        CompletableFuture<EmbeddedBroker> starting =
                lifecycleStack.startAsync("kafka", () -> EmbeddedBroker.start(brokerSettings), EmbeddedBroker::close);
        ConsortiumSettingsWriter folder = lifecycleStack.start(
                "consortium", () -> ConsortiumSettingsWriter.openOrCreate(files, settings.agreement()), none -> {});
        consortium = folder.consortium();
        Vertx vertx = lifecycleStack.start(
                "event loops", Vertx::vertx, running -> running.close().await());
        BigchainDbSettings.Node ledger =
                settings.ledger().isPresent() ? settings.ledger().get() : ledger(vertx, ports);
        lifecycleStack.start("lanes", () -> openLanes(vertx, ledger), none -> {});
        lifecycleStack.start("metrics", () -> WorkMetricsServer.start(vertx, files), WorkMetricsServer::close);
        String kafka = starting.get().bootstrapServers();
        int lanes = consortium.document().lanes();
        lifecycleStack.start(
                "topics",
                () -> Topics.create(vertx, KafkaSettings.at(kafka), lanes).await(),
                none -> {});

        InfrastructureEndpoints infrastructureEndpoints = startDatabases(folder, kafka, ledger);
        ProgramPorts servicePorts = ports.services();
        startIdentityProvider(vertx, settings, folder.addresses(infrastructureEndpoints, servicePorts));
        LocalSignInSettings signIn = new LocalSignInSettings(
                identityProvider.address(), settings.smartClients().capabilities());
        organizations = folder.organizations().stream()
                .map(each -> each.withLogin(signIn))
                .toList();
        services = new LocalServiceFactory(files, infrastructureEndpoints, servicePorts);
        deployments = new ConcurrentVerticleDeployer(vertx, lifecycleStack);
        services.createAll(vertx, organizations, settings.validator()).forEach(deployments::deploy);
        deployments.await();
        addresses = folder.writeAddresses(infrastructureEndpoints, servicePorts);
    }

    /** Starts PostgreSQL if the consortium uses it, and returns the endpoints of all infrastructure. */
    private InfrastructureEndpoints startDatabases(
            ConsortiumSettingsWriter folder, String kafka, BigchainDbSettings.Node ledger) throws Exception {
        InfrastructureEndpoints withSqlite = InfrastructureEndpoints.plain(
                List.of(kafka), List.of(new InfrastructureEndpoints.LedgerAddress(ledger.api(), ledger.stream())));
        LocalPostgresServer postgres = new LocalPostgresServer(files);
        return postgres.isEnabled() ? postgres.start(lifecycleStack, folder.organizations(), withSqlite) : withSqlite;
    }

    private BigchainDbSettings.Node ledger(Vertx vertx, LocalPorts ports) throws Exception {
        LedgerSettings settings = new LedgerSettings(files.ledger(), ports.ledger(), ports.ledgerStream());
        EmbeddedLedgerNode node = lifecycleStack.start(
                "ledger",
                () -> EmbeddedLedgerNode.start(vertx, settings, Ed25519.preferred())
                        .await(),
                running -> running.close().await());
        node.onRequest(WorkCounter.HTTP_REQUESTS::increment);
        return new BigchainDbSettings.Node(node.uri(), node.eventsUri());
    }

    /** An open page renews its token as soon as its service responds, so the provider must know the pages by then. */
    private void startIdentityProvider(Vertx vertx, LocalConsortiumSettings settings, ProgramAddresses pages)
            throws Exception {
        identityProvider = lifecycleStack.start(
                "sign-in",
                () -> LocalIdentityProvider.start(
                                vertx,
                                LocalKeyTokenIssuer.of(files),
                                RandomSecretFile.loadOrCreate(files.signInKey()),
                                settings.smartClients(),
                                settings.ports().automatic().applyAsInt("sign-in"))
                        .await(),
                running -> running.stop().await());
        identityProvider.registerPages(pages.services(), pages.notification());
    }

    private Void openLanes(Vertx vertx, BigchainDbSettings.Node address) throws Exception {
        BigchainDbLedger ledger = new BigchainDbLedger(vertx, BigchainDbSettings.of(address));
        try {
            return new GenesisWriter(vertx, ledger)
                    .open(LocalConsortiumCreator.readGenesis(files.genesis()))
                    .await();
        } finally {
            ledger.close();
        }
    }

    public ConsortiumDirectoryLayout files() {
        return files;
    }

    /** Returns the files, addresses and Kafka settings that a client needs to use this consortium. */
    public ConsortiumConnectionInfo running() {
        return new ConsortiumConnectionInfo(files, consortium, addresses, KafkaSettings.at(addresses.kafka()));
    }

    public ProgramAddresses addresses() {
        return addresses;
    }

    /** Returns a link that signs in the browser and redirects to an organization's records. */
    public URI page(OrganizationId organization) {
        return identityProvider.link(organization);
    }

    /**
     * Returns a link that signs in the browser and redirects to a view of an organization's record page.
     *
     * @param query the view's URL-encoded query, such as {@code card=ID&tab=results}
     */
    public URI page(OrganizationId organization, String query) {
        return identityProvider.link(organization, query);
    }

    /** Returns a link that signs in the browser as a patient, and redirects to a view of the patient's own record. */
    public URI patientPage(OrganizationId organization, String patient, String query) {
        return identityProvider.patientLink(organization, patient, query);
    }

    /** Returns a link that signs in the browser as a site's staff, and redirects to the record page. */
    public URI sitePage(SiteId site) {
        return identityProvider.siteLink(site);
    }

    /** Returns a link that signs in the browser and redirects to the dashboard. */
    public URI dashboard(OrganizationId organization) {
        return identityProvider.dashboardLink(organization);
    }

    /** Stops one organization's service, to simulate an outage. */
    void stopMember(OrganizationId organization) {
        deployments.undeploy(organization.value());
    }

    /** Starts a service that {@link #stopMember} has stopped. */
    void startMember(OrganizationId organization) throws IOException {
        OrganizationSettingsWriter settings = organizations.stream()
                .filter(each -> each.organization().id().equals(organization))
                .findFirst()
                .orElseThrow();
        deployments.redeploy(organization.value(), services.member(settings));
    }

    /** Stops all components in reverse start order. */
    @Override
    public void close() {
        lifecycleStack.stop();
    }
}
