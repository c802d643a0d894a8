package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.ledger.Ledger;
import health.countersign.member.admission.PatientLookupService;
import health.countersign.member.amendment.EpochStartRequester;
import health.countersign.member.api.Capability;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.api.SubmissionComponents;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.audit.RemoteAuditLogClient;
import health.countersign.member.emergency.PatientQueryClient;
import health.countersign.member.emergency.RemoteEmergencyAccessClient;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.report.SubmittedChangeFinder;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.http.OpenApiLoader;
import health.countersign.platform.http.SwaggerUiHandler;
import io.vertx.ext.web.Router;
import java.time.InstantSource;

/** Mounts the REST endpoints of an organization's service, except those of capabilities. */
public record MemberApiRouter(
        SharedApiDependencies context,
        RemoteClients remote,
        Ledger ledger,
        EpochStartRequester amendments,
        InstallationReporters installation,
        GatewayClient gateway,
        EntryFieldSource entryFields)
        implements Capability {
    private static final SwaggerUiHandler PAGE = new SwaggerUiHandler(document());

    /** The clients for the services of other organizations. */
    public record RemoteClients(
            RemoteAuditLogClient reads,
            RemoteEmergencyAccessClient emergencies,
            PatientQueryClient patientQueries,
            PatientLookupService lookups) {}

    /** Returns the OpenAPI document of all REST endpoints, including those of capabilities. */
    public static ObjectNode document() {
        return OpenApiLoader.load(
                MemberApiRouter.class,
                "schemas.yaml",
                "reports.yaml",
                "consortium.yaml",
                "emergencies.yaml",
                "admissions.yaml",
                "billing.yaml",
                "authorizations.yaml",
                "checks.yaml",
                "chart.yaml",
                "warnings.yaml",
                "worklists.yaml");
    }

    /** Mounts the OpenAPI document and the page that displays it. */
    public static void mountPage(Router router) {
        PAGE.mount(router);
    }

    @Override
    public void mountOpen(Router router) {
        proofApi(context).mountOpen(router);
        amendmentApi(context).mountOpen(router);
        ChangeStatusLookupApi.mountOpen(router);
    }

    @Override
    public void mount(Router router) {
        LocalMember self = context.self();
        StoreExecutor store = context.store();
        InstantSource clock = context.clock();
        ProposalStatusRenderer reports = context.reports();
        AccessAuditor auditor = context.auditor();
        mountCards(router, context);
        mountMessages(router, context);
        amendmentApi(context).mount(router);
        new AmendmentActivationApi(self, store, amendments).mount(router);
        new LedgerCopyApi(self, store).mount(router);
        new ErasureApi(self, store, context.pipeline().submitter(), clock, reports, auditor).mount(router);
        mountEmergencies(router);
        new OwnCopyErasureApi(self, store, clock, auditor).mount(router);
        new AdmissionApi(context).mount(router);
        new UnrelatedPartiesApi(self, store, auditor).mount(router);
        new FailedChangesApi(self, store, reports, auditor).mount(router);
        new MissingDataApi(self, store, auditor).mount(router);
        new GatewayMessagesApi(self, gateway).mount(router);
        new PeerAttachmentDownloadApi(self, store, context.files()).mount(router);
    }

    @Override
    public void mountForSite(Router router, SharedApiDependencies site) {
        mountCards(router, site);
        mountMessages(router, site);
        amendmentApi(site).mount(router);
    }

    /** Mounts the routes with which a gateway follows, audits and erases its messages. */
    private static void mountMessages(Router router, SharedApiDependencies member) {
        LocalMember self = member.self();
        StoreExecutor store = member.store();
        AccessAuditor auditor = member.auditor();
        new ChangeStatusLookupApi(self, store, new SubmittedChangeFinder(self, member.reports()), auditor)
                .mount(router);
        new MessageReadApi(self, store, member.clock(), auditor).mount(router);
        new MessageErasureApi(self, store, member.clock()).mount(router);
        new MessageSearchKeyApi(self, store, auditor).mount(router);
    }

    private void mountCards(Router router, SharedApiDependencies member) {
        LocalMember self = member.self();
        StoreExecutor store = member.store();
        SubmissionComponents pipeline = member.pipeline();
        ChangeUpdateNotifier waiters = member.waiters();
        InstantSource clock = member.clock();
        ProposalStatusRenderer reports = member.reports();
        AccessAuditor auditor = member.auditor();
        new SubmitApi(self, store, pipeline, new IdempotencyKeyHandler(store, clock), auditor, member.files())
                .mount(router);
        new WithdrawalApi(self, store, pipeline.submitter(), waiters, clock, auditor).mount(router);
        CardJsonRenderer cards = new CardJsonRenderer(self, reports, entryFields);
        CardResponseWriter responses = new CardResponseWriter(member.files());
        new ReadApi(self, store, waiters, clock, reports, cards, responses, auditor).mount(router);
        new ProgressApi(self, store, waiters, clock, reports).mount(router);
        new PatientAccessLogApi(self, store, remote.reads(), auditor, clock).mount(router);
        new ImportGapApi(self, store, auditor).mount(router);
        proofApi(member).mount(router);
        new CardEmergenciesApi(self, store, auditor).mount(router);
        new PossibleDuplicatesApi(self, store, pipeline.submitter(), auditor, remote.lookups()).mount(router);
        new PatientLookupApi(remote.lookups(), auditor, clock).mount(router);
    }

    private void mountEmergencies(Router router) {
        LocalMember self = context.self();
        StoreExecutor store = context.store();
        AccessAuditor auditor = context.auditor();
        EmergencyCallerPolicy callers = new EmergencyCallerPolicy(self);
        new EmergencyApi(self, store, context.pipeline().submitter(), remote.emergencies(), auditor, callers)
                .mount(router);
        new EmergencyPatientSearchApi(self, store, remote.patientQueries(), auditor, context.clock(), callers)
                .mount(router);
        new EmergencyReviewApi(self, store, auditor).mount(router);
    }

    private ProofApi proofApi(SharedApiDependencies member) {
        return new ProofApi(member.self(), member.store(), new LedgerPageFetcher(ledger), member.auditor());
    }

    private AmendmentApi amendmentApi(SharedApiDependencies member) {
        return new AmendmentApi(
                context.self(),
                member.store(),
                amendments,
                installation,
                new GatewaySecurityClient(gateway),
                context.clock(),
                context.reports(),
                context.auditor());
    }
}
