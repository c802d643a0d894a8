package health.countersign.server;

import health.countersign.claims.ClaimsCapability;
import health.countersign.clinical.ClinicalCapability;
import health.countersign.fhirapi.FhirApi;
import health.countersign.fhirapi.FhirContext;
import health.countersign.fhirapi.FhirSettings;
import health.countersign.ledger.Ledger;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.admission.AdmissionClient;
import health.countersign.member.admission.AdmissionTask;
import health.countersign.member.admission.PatientLookupService;
import health.countersign.member.api.Capability;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.audit.RemoteAuditLogClient;
import health.countersign.member.citation.ClaimCitationCollector;
import health.countersign.member.emergency.PatientQueryClient;
import health.countersign.member.emergency.RemoteEmergencyAccessClient;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.page.RecordPage;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.CdsClientAuthenticator;
import health.countersign.platform.auth.GatewayLocation;
import health.countersign.platform.auth.MemberUrlAndTokenKeyRegistry;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.auth.PeerServiceCallSettings;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.tracing.Tracer;
import health.countersign.restapi.InstallationReporters;
import health.countersign.restapi.MemberApiRouter;
import health.countersign.rules.RuleSet;
import health.countersign.store.Database;
import health.countersign.store.engine.AttachmentLocationSettings;
import health.countersign.store.entry.LinkedCardFinder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One member organization's running service: the protocol that all members run, and a list of capabilities. Use an
 * instance only on the Vert.x context that created it.
 */
final class MemberServiceRuntime {
    /**
     * The resources that a member service uses. The caller is responsible for opening and closing them.
     *
     * @param outages supplies one message for each component that is currently unavailable
     */
    record Dependencies(
            Database database,
            EventLog log,
            Duration outcomeRetention,
            Ledger ledger,
            InstantSource clock,
            Optional<PeerServiceCallSettings> outbound,
            FhirSettings fhir,
            InstallationReporters installation,
            Optional<AttachmentLocationSettings> attachments,
            GatewayLocation gateway,
            Supplier<Future<List<String>>> outages) {}

    private final Vertx vertx;
    private final MemberUrlAndTokenKeyRegistry endpoints;
    private final MemberProtocol protocol;
    private final SharedApiDependencies member;
    private final PeriodicTaskScheduler scheduler;
    private final List<Capability> capabilities;

    MemberServiceRuntime(
            Vertx vertx, LocalMember self, RuleSet rules, Dependencies dependencies, SignIn signIn, Tracer tracer) {
        this.vertx = vertx;
        this.endpoints = new MemberUrlAndTokenKeyRegistry(self.id(), self::epoch);
        Optional<PeerServiceCallDependencies> peers = dependencies
                .outbound()
                .map(settings -> new PeerServiceCallDependencies(settings, endpoints, dependencies.clock()));
        this.protocol = new MemberProtocol(vertx, self, rules, dependencies, peers, tracer);
        this.member = protocol.apiContext(
                rules, ClaimCitationCollector.of(vertx, self, protocol.store(), peers, ApiScopes.CITE));
        this.scheduler = new PeriodicTaskScheduler(vertx);
        this.capabilities = listCapabilities(dependencies, signIn, peers);
    }

    /** The ways in which callers authenticate, as far as capabilities must know them. */
    record SignIn(Optional<SmartConfiguration> smart, CdsClientAuthenticator cdsClients) {}

    /** Returns the capabilities in the order in which their routes are mounted. {@link FhirApi} must be the last. */
    private List<Capability> listCapabilities(
            Dependencies dependencies, SignIn signIn, Optional<PeerServiceCallDependencies> peers) {
        GatewayClient gateway = new GatewayClient(vertx, dependencies.gateway());
        FhirContext fhir = FhirContext.of(member, dependencies.fhir());
        ClinicalCapability clinical =
                new ClinicalCapability(fhir, signIn.cdsClients(), new ReadModelReadyGate(protocol.readiness()));
        ClaimsCapability claims = new ClaimsCapability(fhir);
        PatientLookupService lookups = new PatientLookupService(
                member.self(),
                member.store(),
                member.pipeline().submitter(),
                new AdmissionClient(vertx, peers),
                member.clock());
        return List.of(
                restApi(dependencies, gateway, peers, lookups, claims.entryFields()),
                new AdmissionTask(lookups),
                claims,
                clinical,
                new RecordPage(member.self().id(), signIn.smart()),
                new FhirApi(
                        fhir,
                        gateway,
                        signIn.smart(),
                        clinical.writeWarnings(),
                        clinical.searchOperations(),
                        protocol.commits()));
    }

    private MemberApiRouter restApi(
            Dependencies dependencies,
            GatewayClient gateway,
            Optional<PeerServiceCallDependencies> peers,
            PatientLookupService lookups,
            EntryFieldSource entryFields) {
        MemberApiRouter.RemoteClients remote = new MemberApiRouter.RemoteClients(
                new RemoteAuditLogClient(vertx, peers, ApiScopes.READS),
                new RemoteEmergencyAccessClient(vertx, peers, ApiScopes.EMERGENCY),
                new PatientQueryClient(vertx, peers, ApiScopes.EMERGENCY),
                lookups);
        return new MemberApiRouter(
                member,
                remote,
                dependencies.ledger(),
                protocol.amendments(),
                dependencies.installation(),
                gateway,
                entryFields);
    }

    /** Starts the capabilities and then the protocol. The future succeeds when the read model can be queried. */
    Future<Void> start() {
        return SequentialFutures.each(capabilities, capability -> capability.start(vertx))
                .compose(v -> protocol.start(scheduler, this::scheduleTasks));
    }

    private void scheduleTasks() {
        capabilities.forEach(capability -> capability.scheduleTasks(scheduler, protocol::isCaughtUp));
        member.pipeline().submitter().gate().awaitOpen(scheduler).onSuccess(open -> {
            protocol.startWriters(scheduler);
            capabilities.forEach(capability -> capability.scheduleWriters(scheduler, protocol::isCaughtUp));
        });
    }

    /** Mounts the routes that need no token. */
    void mountOpen(Router router) {
        MemberApiRouter.mountPage(router);
        capabilities.forEach(capability -> capability.mountOpen(router));
    }

    /** Mounts the other routes on a router that has already authenticated its callers. */
    void mount(Router router) {
        router.route().handler(new SiteRequestHandler(vertx, member, capabilities));
        capabilities.forEach(capability -> capability.mount(router));
    }

    Future<Boolean> isSamePerson(String patient, String other) {
        return member.store().read(session -> new LinkedCardFinder(session).isSamePerson(patient, other));
    }

    /**
     * Returns the registry of the other members' service URLs. Members publish their URLs by updating the consortium
     * document.
     */
    MemberUrlAndTokenKeyRegistry endpoints() {
        return endpoints;
    }

    MemberProtocol protocol() {
        return protocol;
    }

    /** Stops accepting new work and shuts down the work in progress. */
    Future<Void> stop() {
        scheduler.stop();
        return protocol.stop()
                .eventually(() ->
                        Future.join(capabilities.stream().map(Capability::stop).toList()));
    }
}
