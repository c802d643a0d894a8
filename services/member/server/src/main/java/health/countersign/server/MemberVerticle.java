package health.countersign.server;

import health.countersign.consortium.keys.KeyRing;
import health.countersign.fhirapi.FhirApi;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.NativeCryptoProviderLoader;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.keyrecovery.MissingDataMonitor;
import health.countersign.member.readmodel.ReadModelReadiness;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.auth.CdsClientAuthenticator;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.RequestSpan;
import health.countersign.platform.http.SamePatientHandler;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topics;
import health.countersign.platform.tracing.Tracer;
import health.countersign.restapi.CertificateExpiryReporter;
import health.countersign.restapi.InstallationReporters;
import health.countersign.rules.RuleSet;
import health.countersign.store.Database;
import health.countersign.store.InitialSyncTracker;
import io.micrometer.core.instrument.Gauge;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds and runs one organization's service from its settings and its review rules. */
public final class MemberVerticle extends VerticleBase {
    private static final String STORE = "store";
    private static final String VIEW = "view";
    /**
     * The time allowed for stopping the background work, in seconds. This timeout is short because the whole shutdown
     * must finish within 30 seconds. During a Kafka outage, most of those 30 seconds are spent waiting for pending
     * requests and closing the Kafka clients.
     */
    private static final long STOP_TIMEOUT_SECONDS = 5;
    /**
     * How long the service waits for Kafka at startup before it starts with only its local data. The timeout applies
     * only if the local database has caught up with Kafka and the ledger at least once in the past.
     */
    private static final long BROKER_TIMEOUT_SECONDS = 10;

    private static final long RETRY_MILLIS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(MemberVerticle.class);

    private final MemberSettings settings;
    private final VerticleDependencies platform;
    private final RuleSet rules;
    private Tracer tracer = Tracer.OFF;
    private ServiceKeys keys;
    private Database database;
    private EventLog log;
    private BigchainDbLedger ledger;
    private MemberServiceRuntime member;
    /**
     * The HTTP server, or null until it is listening. The field is volatile, because other threads read it to check
     * whether the server is listening.
     */
    private volatile HttpServer server;

    public MemberVerticle(MemberSettings settings, VerticleDependencies platform, RuleSet rules) {
        this.settings = settings;
        this.platform = platform;
        this.rules = rules;
    }

    /**
     * Starts the service. Until the read model is ready, requests get a response saying that the service is starting.
     */
    @Override
    public Future<?> start() {
        return vertx.executeBlocking(() -> keys = new ServiceKeys(vertx, settings.keySource(), platform.metrics()))
                .compose(ServiceKeys::load)
                .compose(ring -> vertx.executeBlocking(() -> open(ring)))
                .compose(self -> Authenticator.open(
                                vertx, settings.auth().withDefaultOrganization(self.id()), platform.clock())
                        .compose(authenticator -> CdsClientAuthenticator.open(
                                        vertx,
                                        settings.cdsHooks(),
                                        self.id(),
                                        platform.clock(),
                                        NativeCryptoProviderLoader.of("Signature", "SHA384withECDSA"))
                                .compose(cdsClients -> serve(createMember(self, cdsClients), authenticator)))
                        .compose(v -> createTopics(self.document().lanes())))
                .compose(v -> member.start());
    }

    /**
     * Creates the Kafka topics. If Kafka is unavailable, the service can still start and serve the data in its
     * database, provided that the database has caught up with Kafka and the ledger at least once in the past.
     */
    private Future<Void> createTopics(int lanes) {
        Future<Void> created = Topics.create(vertx, settings.kafka(), lanes);
        return vertx.executeBlocking(() -> database.read(session -> new InitialSyncTracker(session).isComplete()))
                .compose(filled -> filled
                        ? created.timeout(BROKER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                .recover(failure -> continueWithoutKafka(failure, created, lanes))
                        : created);
    }

    private Future<Void> continueWithoutKafka(Throwable failure, Future<Void> created, int lanes) {
        if (failure instanceof IllegalStateException) {
            return Future.failedFuture(failure);
        }
        LOG.atWarn().log("Kafka is unavailable; starting with the possibly stale data in the local database");
        created.onFailure(v -> vertx.setTimer(RETRY_MILLIS, timer -> createTopics(lanes)));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        if (member != null) {
            member.protocol().endWaiting();
        }
        return logFailure(server == null ? Future.succeededFuture() : HttpServerFactory.stop(server))
                .compose(v -> logFailure(member == null ? Future.succeededFuture() : stopMember(member)))
                .compose(v -> logFailure(log == null ? Future.succeededFuture() : log.close()))
                .compose(v -> tracer.close(context))
                .compose(v -> vertx.executeBlocking(this::close));
    }

    /**
     * Returns whether the HTTP server is listening. This does not mean that the service is ready: during startup, the
     * server only returns a "starting" response.
     */
    public boolean isListening() {
        return server != null;
    }

    /** The port of the API, once it is listening. */
    public int port() {
        return server.actualPort();
    }

    private LocalMember open(KeyRing ring) throws Exception {
        Ed25519 ed25519 = Ed25519.preferred();
        LOG.atInfo()
                .addKeyValue("organization", settings.organization())
                .addKeyValue("ed25519", ed25519.provider())
                .log("loaded the organization's keys");
        LocalMember self = new LocalMember(
                settings.organization(),
                ring,
                ConsortiumFile.read(settings.consortium(), ed25519),
                ed25519,
                rules.deadlines());
        database = Database.open(settings.store(), settings.http().timeout(), keys.cipher());
        keys.addHealthCheck(platform.health(), self);
        platform.health()
                .addRequired(STORE, "The database is unavailable.", this::pingDatabase)
                .addOptional(
                        "writes",
                        "The database is not accepting writes.",
                        () -> Future.fromCompletionStage(database.checkWritable()));
        settings.store()
                .sqlite()
                .ifPresent(view -> platform.health()
                        .addDisk(vertx, view.file().toAbsolutePath().getParent()));
        return self;
    }

    private MemberServiceRuntime createMember(LocalMember self, CdsClientAuthenticator cdsClients) {
        tracer = platform.tracer(settings, settings.organization().value());
        log = platform.log(vertx, settings.kafka());
        platform.health()
                .addRequired(
                        VIEW,
                        "The service is still loading changes from other organizations.",
                        () -> member.protocol().readiness().state() == ReadModelReadiness.State.FILLING
                                ? Future.failedFuture(
                                        "the local database has not caught up with Kafka and the ledger yet")
                                : Future.succeededFuture());
        ledger = new BigchainDbLedger(vertx, settings.ledger().nodes());
        String first = self.consortium().lanes().get(0);
        platform.health()
                .addOptional(
                        "log",
                        "Kafka is unavailable or denies access to this service.",
                        () -> log.available().compose(v -> member.protocol().verifyKafkaCluster()))
                .addOptional(
                        "ledger",
                        "The ledger is unavailable.",
                        () -> ledger.checkHealth(first)
                                .compose(v -> member.protocol().verifyLedgerContinuity()))
                .addOptional(
                        "membership",
                        "This service cannot sign: its organization is not a consortium member, its keys"
                                + " are missing, or it needs an upgrade.",
                        () -> vertx.executeBlocking(() -> member.protocol().signingProblem(), false)
                                .compose(problem ->
                                        problem.map(Future::<Void>failedFuture).orElseGet(Future::succeededFuture)));

        MemberServiceRuntime.SignIn signIn =
                new MemberServiceRuntime.SignIn(SmartConfiguration.of(settings.auth()), cdsClients);
        member = new MemberServiceRuntime(vertx, self, rules, dependencies(self), signIn, tracer);
        report(member.protocol().missingData());
        return member;
    }

    private void report(MissingDataMonitor missingData) {
        platform.health().addInformational("data", missingData::check);
        Gauge.builder("countersign.missing.items", missingData::overdue)
                .description("committed changes and attachment files that are overdue, and not acknowledged as lost")
                .register(platform.metrics());
    }

    private MemberServiceRuntime.Dependencies dependencies(LocalMember self) {
        return new MemberServiceRuntime.Dependencies(
                database,
                log,
                settings.kafka().retention(),
                ledger,
                platform.clock(),
                settings.auth().outbound(),
                settings.fhir(),
                new InstallationReporters(
                        new CertificateExpiryReporter(settings.http(), settings.kafka()),
                        new SecurityReporter(settings, ledger::software, () -> keys.custody(self))::report,
                        platform.health()::outages),
                settings.store().effectiveAttachments(),
                settings.auth().gateway(),
                platform.health()::outages);
    }

    private Future<HttpServer> serve(MemberServiceRuntime member, Authenticator authenticator) {
        platform.reportCertificate(vertx, "http", settings.http().certificate());
        // Loading the API description and bundling the record page would block the event loop.
        return vertx.executeBlocking(() -> createRouter(member, authenticator))
                .compose(router -> HttpServerFactory.serve(vertx, router, settings.http()))
                .onSuccess(listening -> server = listening);
    }

    private Router createRouter(MemberServiceRuntime member, Authenticator authenticator) {
        Router router = HttpServerFactory.router(
                vertx,
                settings.http(),
                Map.of("/fhir", new OperationOutcomeFormatter()),
                platform.health()::outages,
                FhirApi::body);
        RequestSpan.mount(router, tracer);
        member.mountOpen(router);
        platform.health().addInformational("issuers", authenticator::available);
        authenticator.followAmendments(member.endpoints());
        BearerAuthHandler bearer = new BearerAuthHandler(authenticator);
        ReadModelReadyGate readinessHandler =
                new ReadModelReadyGate(member.protocol().readiness());
        SamePatientHandler samePatient = new SamePatientHandler(member::isSamePerson);
        router.route("/v1/*").handler(bearer).handler(readinessHandler).handler(samePatient);
        router.route("/fhir/*").handler(bearer).handler(readinessHandler).handler(samePatient);
        member.mount(router);
        return router;
    }

    private Future<Void> pingDatabase() {
        return vertx.executeBlocking(() -> database.read(session -> session.exists("SELECT 1")), false)
                .mapEmpty();
    }

    private Void close() {
        platform.health().remove(STORE).remove(VIEW);
        if (ledger != null) {
            ledger.close();
        }
        if (database != null) {
            database.close();
        }
        if (keys != null) {
            keys.close();
        }
        return null;
    }

    /** Stops the organization's background work, with a timeout. Work that has not finished by then is redone later. */
    private static Future<Void> stopMember(MemberServiceRuntime member) {
        return member.stop().timeout(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static Future<Void> logFailure(Future<?> closing) {
        return closing.transform(done -> {
            if (done.failed()) {
                LOG.atWarn().setCause(done.cause()).log("failed to shut down cleanly");
            }
            return Future.succeededFuture();
        });
    }
}
