package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.ResourceSubsetter;
import health.countersign.fhirapi.BundleWriteLoop.WriteResult;
import health.countersign.fhirapi.bulk.ExportService;
import health.countersign.fhirapi.bulk.RemovalLogMaintenance;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.search.PageRequest;
import health.countersign.fhirapi.search.SearchOperation;
import health.countersign.fhirapi.write.DuplicateCardLinkingTask;
import health.countersign.fhirapi.write.FhirWriter;
import health.countersign.fhirapi.write.WriteWarningSource;
import health.countersign.member.api.Capability;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.readmodel.CommitBarrier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.http.AnyOriginCorsHandler;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The FHIR R4 endpoints under {@code /fhir}. Mount them after those of other capabilities, because they reject every
 * FHIR operation for which no earlier route exists.
 */
public final class FhirApi implements Capability {
    private final BaseDefinitionValidator validation = new BaseDefinitionValidator();
    private final LargeBundleQueue<WriteResult> largeBundles = new LargeBundleQueue<>();
    private final SharedApiDependencies member;
    private final FhirSettings settings;
    private final FhirCallerAndParameterParser requests;
    private final FhirWriter writer;
    private final GatewayClient gateway;
    private final Optional<SmartConfiguration> smart;
    private final WriteWarningSource warnings;
    private final List<SearchOperation> operations;
    private final CommitBarrier commits;

    public FhirApi(
            FhirContext context,
            GatewayClient gateway,
            Optional<SmartConfiguration> smart,
            WriteWarningSource warnings,
            List<SearchOperation> operations,
            CommitBarrier commits) {
        this.member = context.member();
        this.settings = context.settings();
        this.requests = context.requests();
        this.writer = context.writer();
        this.gateway = gateway;
        this.smart = smart;
        this.warnings = warnings;
        this.operations = List.copyOf(operations);
        this.commits = commits;
    }

    /**
     * Chooses how the HTTP server reads a request's body. A raw file upload is streamed. A body with FHIR resources
     * gets a higher size limit, because it may contain base64 attachments.
     */
    public static HttpServerFactory.Body body(HttpServerRequest request) {
        if (BinaryApi.isStream(request)) {
            return HttpServerFactory.Body.STREAM;
        }
        boolean hasAttachments =
                request.path().startsWith("/fhir") || request.path().endsWith("/changes");
        return hasAttachments ? HttpServerFactory.Body.BASE64 : HttpServerFactory.Body.STANDARD;
    }

    /** Loads HAPI's FHIR validator, if the settings enable it, and starts the background tasks. */
    @Override
    public Future<Void> start(Vertx vertx) {
        new RemovalLogMaintenance(member.store(), member.clock(), settings.bulkExport()).start();
        return validation.start(vertx, settings.validation());
    }

    @Override
    public void scheduleWriters(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {
        new DuplicateCardLinkingTask(
                        member.self(), member.store(), member.pipeline().submitter(), member.clock())
                .start(scheduler);
    }

    @Override
    public Future<Void> stop() {
        return validation.stop();
    }

    @Override
    public void mountOpen(Router router) {
        router.route("/fhir/*").handler(new AnyOriginCorsHandler());
        router.get("/fhir/metadata")
                .handler(context -> gateway.isConfigured()
                        .compose(hasGateway -> metadata(context, hasGateway))
                        .onFailure(context::fail));
        router.get("/fhir/.well-known/smart-configuration").handler(this::smart);
    }

    @Override
    public void mount(Router router) {
        StoreExecutor store = member.store();
        AccessAuditor auditor = member.auditor();
        new SubscriptionApi(requests, gateway).mount(router);
        new AuditEventApi(store, requests, auditor).mount(router);
        new BulkExportApi(member.self(), store, requests, new ExportService(store, auditor, member.clock()))
                .mount(router);
        new GroupApi(store, requests, auditor).mount(router);
        mountEntries(router, member, writer);
    }

    @Override
    public void mountForSite(Router router, SharedApiDependencies site) {
        mountEntries(router, site, FhirContext.of(site, settings).writer());
    }

    private void mountEntries(Router router, SharedApiDependencies served, FhirWriter changes) {
        StoreExecutor store = served.store();
        AccessAuditor auditor = served.auditor();
        FhirReadAndSearchApi read =
                new FhirReadAndSearchApi(member.self(), store, requests, auditor, operations, commits);
        BinaryUploadService uploads = new BinaryUploadService(member.self(), store, member.files());
        new AsyncWriteStatusApi(store, requests, changes, auditor).mount(router);
        new FhirOperationsApi(store, requests, read, validation).mount(router);
        // Rejects unsupported interactions. This route must come after the routes of supported $operations, and before
        // the generic routes for types and ids. Otherwise the generic routes would mistake the name of an unsupported
        // operation for a resource type or id.
        router.route("/fhir/*").handler(requests::refuseUnsupported);
        new BinaryApi(store, requests, member.files(), uploads, auditor).mount(router);
        read.mount(router);
        new FhirWriteApi(
                        store,
                        requests,
                        changes,
                        read,
                        auditor,
                        validation,
                        member.clock(),
                        new AttachmentExtractor(store, member.files(), uploads),
                        largeBundles,
                        warnings)
                .mount(router);
    }

    private Future<Void> metadata(RoutingContext context, boolean hasGateway) {
        ObjectNode statement =
                new CapabilityStatementBuilder(member.self(), settings).statement(requests.baseUrl(context), smart);
        if (hasGateway) {
            SubscriptionCapabilities.addTo(statement);
        }
        ResourceSubsetter subset = PageRequest.subset(context.queryParams().entries());
        String json = statement.toString();
        byte[] body = subset.subset("CapabilityStatement", json).orElse(json).getBytes(StandardCharsets.UTF_8);
        return FhirResponseBuilder.send(context, FhirResponseBuilder.of(200, body));
    }

    private void smart(RoutingContext context) {
        JsonObject document = smart.map(configuration -> new JsonObject(configuration.document()))
                .orElseThrow(() -> new ProblemException(
                        404,
                        "not-found",
                        "Not found",
                        "SMART is not configured on this service. Its operator must set"
                                + " smart.token-endpoint for a token issuer."));
        ApiResponse.json(200, document.toBuffer()).send(context);
    }
}
