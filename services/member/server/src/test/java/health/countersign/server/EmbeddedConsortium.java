package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.consortium.keys.LocalConsortiumCreator.FoundingResult;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.embedded.broker.BrokerDiskSnapshot;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.fhirapi.FhirSettings;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.Transaction;
import health.countersign.member.FeaturelessFounding;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.ProposalSigner;
import health.countersign.member.submit.SecurityLabelPolicy;
import health.countersign.member.submit.Submission;
import health.countersign.platform.ProcessSettings;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.auth.CdsHooksSettings;
import health.countersign.platform.auth.GatewayLocation;
import health.countersign.platform.auth.Guardianship;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.PeerServiceCallSettings.Local;
import health.countersign.platform.auth.SingleIssuerSettingsFactory;
import health.countersign.platform.auth.SiteScopes;
import health.countersign.platform.http.ContractCheckingClientFactory;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.Topics;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.operations.ManagementServer;
import health.countersign.platform.operations.ManagementSettings;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.FreePortAllocator;
import health.countersign.restapi.MemberApiRouter;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;
import health.countersign.store.Database;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.validator.ValidatorSettings;
import health.countersign.validator.ValidatorVerticle;
import health.countersign.validator.stream.BatchPacingSettings;
import health.countersign.validator.stream.StreamsSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/**
 * A complete consortium in this JVM: a real Kafka broker, a ledger node that enforces the real transaction rules, a
 * validator, and five members that serve HTTP.
 */
final class EmbeddedConsortium {
    private static final String ISSUER = "https://localhost/issuer";
    private static final String AUDIENCE = "countersign";
    private static final long TIMEOUT_SECONDS = 180;
    private static final ObjectNode API_DOCUMENT = MemberApiRouter.document();

    final Vertx vertx = Vertx.vertx();
    final FoundingResult foundingResult;
    EmbeddedBroker broker;
    final EmbeddedLedgerNode node;
    final BigchainDbLedger ledger;
    EventLog log;

    /** The CDS clients of the members that start from now on. */
    CdsHooksSettings cdsHooks = Settings.of(CdsHooksSettings.class, Map.of());

    private final Path directory;
    private final Function<OrganizationId, ReadModelDatabaseSettings> stores;
    private final LocalConsortiumCreator founding;
    private final LocalTokenIssuer issuer;
    private final WebClient client;
    private final Map<OrganizationId, MemberVerticle> members = new ConcurrentHashMap<>();
    private final Map<OrganizationId, Integer> ports = new ConcurrentHashMap<>();
    private final Map<OrganizationId, Integer> fixedPorts = new HashMap<>();
    private final Map<String, ManagementServer> endpoints = new HashMap<>();
    private Duration outcomeRetention = Duration.ofDays(30);
    private String validator;
    private final Map<String, String> tokens = new ConcurrentHashMap<>();

    /** Creates a consortium in which each member stores its read model in a file. */
    EmbeddedConsortium(Path directory) throws Exception {
        this(directory, inFiles(directory));
    }

    static Function<OrganizationId, ReadModelDatabaseSettings> inFiles(Path directory) {
        return id -> ReadModelDatabaseSettings.sqlite(file(directory, id), Durability.PROCESS);
    }

    EmbeddedConsortium(Path directory, Function<OrganizationId, ReadModelDatabaseSettings> stores) throws Exception {
        this(directory, stores, true, SampleTerms.DEFAULT);
    }

    /** Creates a consortium as release 0.5.0 founded it. It accepts no writes before an amendment. */
    static EmbeddedConsortium withoutFeatures(Path directory) throws Exception {
        return new EmbeddedConsortium(directory, inFiles(directory), false, SampleTerms.DEFAULT);
    }

    EmbeddedConsortium(
            Path directory,
            Function<OrganizationId, ReadModelDatabaseSettings> stores,
            boolean hasFeatures,
            FoundingTerms terms)
            throws Exception {
        this.directory = directory;
        this.stores = stores;
        Ed25519 ed25519 = Ed25519.preferred();
        this.founding = new LocalConsortiumCreator(directory.resolve("consortium"), ed25519);

        this.foundingResult = hasFeatures ? founding.found(terms) : FeaturelessFounding.found(founding, terms);
        this.issuer = LocalTokenIssuer.loadOrCreate(directory.resolve("issuer.key"), ISSUER, WallClock.system());
        issuer.publish(directory.resolve("jwks.json"));
        this.node = await(EmbeddedLedgerNode.start(vertx, LedgerSettings.in(directory.resolve("ledger")), ed25519));
        this.ledger = new BigchainDbLedger(
                vertx, BigchainDbSettings.of(new BigchainDbSettings.Node(node.uri(), node.eventsUri())));
        this.client =
                ContractCheckingClientFactory.create(vertx, new PoolOptions().setHttp1MaxSize(4_000), API_DOCUMENT);
        startBroker("broker");
        for (Transaction genesis : foundingResult.genesis()) {
            await(ledger.post(genesis));
            until(() -> await(ledger.find(genesis.id())).isPresent());
        }
    }

    private void startBroker(String name) throws Exception {
        broker = EmbeddedBroker.start(BrokerSettings.in(directory.resolve(name)));
        KafkaSettings kafka = KafkaSettings.at(broker.bootstrapServers());
        await(Topics.create(vertx, kafka, foundingResult.consortium().document().lanes()));
        log = EventLog.open(vertx, kafka, new SimpleMeterRegistry());
    }

    /** Reserves the port of every member, so that each member knows the addresses of all others when it starts. */
    void reservePorts() {
        memberIds().forEach(id -> fixedPorts.put(id, freePort()));
    }

    static List<OrganizationId> founders() {
        return FoundingTerms.localExample().founders().stream()
                .map(PlannedFoundingMember::id)
                .toList();
    }

    List<OrganizationId> memberIds() {
        return Epoch.first(foundingResult.consortium().document()).members();
    }

    private static int freePort() {
        return FreePortAllocator.take(1).get(0);
    }

    /**
     * Starts the validator and every member. Unless the ports were {@linkplain #reservePorts reserved}, a member knows
     * only the addresses of the founders that precede it.
     */
    EmbeddedConsortium start() throws Exception {
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        VerticleDependencies platform =
                new VerticleDependencies(WallClock.system(), metrics, new HealthCheckRegistry(metrics));
        validator = await(vertx.deployVerticle(new ValidatorVerticle(validator(), platform)));
        await(Future.join(memberIds().stream().map(this::deploy).toList()));
        return this;
    }

    private ValidatorSettings validator() {
        return new ValidatorSettings(
                Settings.of(ProcessSettings.class, Map.of("management", Map.of("port", 0))),
                KafkaSettings.at(broker.bootstrapServers()),
                Settings.of(
                        StreamsSettings.class,
                        Map.of("directory", directory.resolve("streams").toString())),
                new ValidatorSettings.LedgerNodes(
                        List.of(node.uri()), List.of(node.eventsUri()), Duration.ofSeconds(10), Duration.ofSeconds(2)),
                Settings.of(BatchPacingSettings.class, Map.of()),
                founding.file());
    }

    void start(String organization) {
        await(deploy(new OrganizationId(organization)));
    }

    private Future<String> deploy(OrganizationId id) {
        PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        HealthCheckRegistry health = new HealthCheckRegistry(metrics);
        VerticleDependencies platform = new VerticleDependencies(WallClock.system(), metrics, health);
        ManagementSettings endpoint = new ManagementSettings("127.0.0.1", 0);
        endpoints.put(id.value(), await(ManagementServer.start(vertx, endpoint, health, metrics)));
        ports.put(id, fixedPorts.containsKey(id) ? fixedPorts.get(id) : freePort());
        MemberVerticle member = new MemberVerticle(settings(id), platform, rules());
        members.put(id, member);
        return vertx.deployVerticle(member);
    }

    /** Sends a GET to a service that may still be starting. Returns empty if it is not listening yet. */
    Optional<HttpResponse<Buffer>> getIfListening(String organization, String path) throws Exception {
        MemberVerticle member = members.get(new OrganizationId(organization));
        return member != null && member.isListening()
                ? Optional.of(await(get(organization, organization, path)))
                : Optional.empty();
    }

    /** Makes a service restart on its current port, so that the other services can still call it. */
    void keepPort(String organization) {
        fixedPorts.put(new OrganizationId(organization), port(organization));
    }

    void stop(String organization) {
        await(undeploy(new OrganizationId(organization)));
    }

    private Future<Void> undeploy(OrganizationId id) {
        ports.remove(id);
        return vertx.undeploy(members.remove(id).deploymentID());
    }

    void stop(MemberVerticle member) {
        await(vertx.undeploy(member.deploymentID()));
    }

    /** Stops the validator, so that no more changes are decided. */
    void stopValidator() throws Exception {
        await(vertx.undeploy(validator));
    }

    void stopMembers() {
        await(Future.join(
                List.copyOf(members.keySet()).stream().map(this::undeploy).toList()));
    }

    /** Stops the running members, replaces the broker with an empty one, and starts the validator and all members. */
    void loseKafka() throws Exception {
        stopMembers();
        await(log.close());
        broker.close();
        startBroker("another-broker");
        start();
    }

    /** Returns a snapshot of the broker's current data directory. */
    BrokerDiskSnapshot brokerDisk() {
        return BrokerDiskSnapshot.of(directory.resolve("broker").resolve("data"));
    }

    /** Restarts the broker from a snapshot of its disk. All other services keep running. */
    void restartBroker(BrokerDiskSnapshot disk) {
        broker.close();
        disk.restore();
        broker = EmbeddedBroker.start(BrokerSettings.in(directory.resolve("broker")));
    }

    /** Returns the most recently started replica of a member. */
    MemberVerticle member(String organization) {
        return members.get(new OrganizationId(organization));
    }

    /** Returns the most recently started replica of each running member. */
    Set<MemberVerticle> runningMembers() {
        return Set.copyOf(members.values());
    }

    /** Signs and stores a change without sending it, as if the member had been killed just after signing. */
    ProposalOutbox.OutboxRecord signWithoutSending(String organization, Submission submission) throws Exception {
        OrganizationId id = new OrganizationId(organization);
        LocalMember self =
                new LocalMember(id, founding.keys(id).ring(), foundingResult.consortium(), Ed25519.preferred());
        try (Database database = Database.open(stores.apply(id))) {
            ProposalSigner signer = new ProposalSigner(
                    self,
                    new ParsedEntryCache(),
                    new SecurityLabelPolicy(rules()),
                    WallClock.system(),
                    () -> Instant.EPOCH);
            return database.write(session ->
                            signer.sign(session, List.of(submission), true).get(0))
                    .get();
        }
    }

    /** Returns the path of an organization's file-based read model. */
    static Path file(Path directory, OrganizationId id) {
        return directory.resolve("views").resolve(id.value()).resolve("view").resolve("view.db");
    }

    private static RuleSet rules() {
        RuleSettings settings = RuleSettings.defaults();
        return RuleSet.of(settings, SharedRuleCatalog.all(settings));
    }

    private MemberSettings settings(OrganizationId id) {
        return new MemberSettings(
                Settings.of(ProcessSettings.class, Map.of("management", Map.of("port", 0))),
                id,
                founding.file(),
                new MemberSettings.KeySource(
                        directory
                                .resolve("consortium/organizations")
                                .resolve(id.value())
                                .resolve("keys"),
                        Optional.empty()),
                stores.apply(id),
                Settings.of(HttpSettings.class, Map.of("port", ports.get(id))),
                new AuthSettings(
                        AUDIENCE,
                        Map.of("local", issuer()),
                        Optional.of(PeerServiceCallSettingsBuilder.of(
                                peerPorts(id), new Local(ISSUER, directory.resolve("issuer.key")))),
                        Optional.empty(),
                        GatewayLocation.NONE),
                kafka(),
                new MemberSettings.LedgerNodes(List.of(node.uri()), List.of(node.eventsUri()), Duration.ofSeconds(10)),
                Settings.of(FhirSettings.class, Map.of()),
                cdsHooks,
                Map.of());
    }

    private Map<OrganizationId, Integer> peerPorts(OrganizationId self) {
        Map<OrganizationId, Integer> peers = new HashMap<>(fixedPorts);
        peers.putAll(ports);
        peers.remove(self);
        return peers;
    }

    private AuthSettings.Issuer issuer() {
        return SingleIssuerSettingsFactory.auth(AUDIENCE, ISSUER, directory.resolve("jwks.json"))
                .issuers()
                .get("local");
    }

    private KafkaSettings kafka() {
        KafkaSettings defaults = KafkaSettings.at(broker.bootstrapServers());
        return new KafkaSettings(
                defaults.bootstrapServers(),
                defaults.replication(),
                outcomeRetention,
                defaults.linger(),
                defaults.fetchWait(),
                defaults.gather(),
                defaults.commitInterval(),
                defaults.deliveryTimeout(),
                defaults.client(),
                defaults.allowPlaintext());
    }

    /**
     * Deletes all records from the {@code outcomes} topic, as if their retention period in Kafka had expired.
     *
     * @param retention the retention period to configure in member services that start after this call
     */
    void deleteOutcomes(Duration retention) throws Exception {
        outcomeRetention = retention;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            Map<TopicPartition, RecordsToDelete> all = new HashMap<>();
            for (int lane = 0; lane < foundingResult.consortium().document().lanes(); lane++) {
                all.put(new TopicPartition(Topic.OUTCOMES.wire(), lane), RecordsToDelete.beforeOffset(-1));
            }
            admin.deleteRecords(all).all().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Returns the HTTP status of a member's {@code /readyz}. */
    int readiness(String organization) {
        return health(organization).statusCode();
    }

    /** Returns the response of a member's {@code /readyz}. */
    HttpResponse<Buffer> health(String organization) {
        return await(
                client.get(managementPort(organization), "127.0.0.1", "/readyz").send());
    }

    int managementPort(String organization) {
        return endpoints.get(organization).port();
    }

    /** Sends a GET to a service as a caller from the given organization. */
    Future<HttpResponse<Buffer>> get(String service, String caller, String path) {
        return request(client.get(port(service), "127.0.0.1", path), caller).send();
    }

    Future<HttpResponse<Buffer>> post(String service, String path, JsonObject body) {
        return request(client.post(port(service), "127.0.0.1", path), service).sendJsonObject(body);
    }

    /** Returns a request without a token. */
    HttpRequest<Buffer> anonymous(String service, HttpMethod method, String path) {
        return client.request(method, port(service), "127.0.0.1", path);
    }

    HttpRequest<Buffer> request(HttpRequest<Buffer> request, String caller) {
        return request.putHeader("prefer", "wait=20")
                .bearerTokenAuthentication(tokens.computeIfAbsent(caller, this::token));
    }

    String token(String caller) {
        return issuer.issue(
                AUDIENCE,
                new OrganizationId(caller),
                "test",
                Set.of(
                        ApiScopes.READ,
                        ApiScopes.WRITE,
                        ApiScopes.CITE,
                        ApiScopes.READS,
                        ApiScopes.ERASE,
                        ApiScopes.REQUEST_EMERGENCY,
                        ApiScopes.AUDIT));
    }

    /** Returns a token that lets a patient read their own record. */
    String siteToken(String host, String site, String... scopes) {
        return issuer.withUserClaims(Map.of(SiteScopes.CLAIM, site))
                .issue(AUDIENCE, new OrganizationId(host), "nurse", Set.of(scopes));
    }

    String patientToken(String organization, String patient) {
        return issuer.issueToPatient(AUDIENCE, new OrganizationId(organization), patient);
    }

    /** Returns a token with which a guardian reads a patient's record for the next hour. */
    String guardianToken(String organization, String guardian, String patient) {
        Guardianship guardianship =
                new Guardianship(patient, WallClock.system().instant().plus(Duration.ofHours(1)));
        return guardianToken(organization, guardian, List.of(guardianship));
    }

    /** Returns a token with which a guardian acts for the given patients. */
    String guardianToken(String organization, String subject, List<Guardianship> guardianships) {
        return issuer.issueToGuardian(
                AUDIENCE, new OrganizationId(organization), subject, guardianships, LocalTokenIssuer.PATIENT_SCOPES);
    }

    /** Returns a token that has only the given scopes. */
    String tokenWithScopes(String organization, String... scopes) {
        return personalToken(organization, "test", scopes);
    }

    /** Returns a token that has the given subject and only the given scopes. */
    String personalToken(String organization, String subject, String... scopes) {
        return issuer.issue(AUDIENCE, new OrganizationId(organization), subject, Set.of(scopes));
    }

    int port(String service) {
        return members.get(new OrganizationId(service)).port();
    }

    /**
     * Closes the consortium. The broker is closed even if other steps fail, because Kafka halts the JVM if a running
     * broker's data directory is deleted.
     */
    void close() {
        EmbeddedBroker last = broker;
        try (last) {
            stopMembers();
            await(vertx.close());
        }
    }
}
