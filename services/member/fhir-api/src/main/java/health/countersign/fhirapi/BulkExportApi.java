package health.countersign.fhirapi;

import health.countersign.fhirapi.bulk.ExportClient;
import health.countersign.fhirapi.bulk.ExportManifest;
import health.countersign.fhirapi.bulk.ExportRequest;
import health.countersign.fhirapi.bulk.ExportService;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.fhirapi.response.UnsupportedInteractionCheck;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.api.StreamedResponse;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The endpoints of the FHIR Bulk Data export: kick-off, status, download and delete. */
record BulkExportApi(
        LocalMember self, StoreExecutor store, FhirCallerAndParameterParser requests, ExportService exports) {
    private static final String JOB = "/fhir/_export/:job";
    private static final ApiResponse NDJSON = new ApiResponse(
            200, Map.of("content-type", "application/fhir+ndjson", "cache-control", "no-store"), Buffer.buffer());
    private static final ApiResponse IN_PROGRESS =
            new ApiResponse(202, Map.of("retry-after", "1", "x-progress", "listing the records"), Buffer.buffer());

    void mount(Router router) {
        for (String operation : List.of("$export", "%24export")) {
            for (String level : List.of("/fhir/", "/fhir/Patient/", "/fhir/Group/:id/")) {
                router.get(level + operation).handler(this::kickOff);
                router.post(level + operation).handler(this::kickOff);
            }
        }
        router.get(JOB).handler(this::status);
        router.delete(JOB).handler(this::delete);
        router.get(JOB + "/:file").handler(this::download);
    }

    private ExportClient client(RoutingContext context) {
        Caller caller = requests.callerOfAnyFormat(context);
        if (!requests.settings().bulkExport()) {
            throw new ProblemException(
                    400,
                    UnsupportedInteractionCheck.CODE,
                    "Not supported",
                    "Bulk export is not supported by this service until its operator sets fhir.bulk-export.");
        }
        return ExportClient.of(caller, OrganizationDataVisibility.of(self, ReadModelReadyGate.isBehind(context)));
    }

    /** Starts a job. A request without {@code Prefer: respond-async} is treated as if it had that header. */
    private void kickOff(RoutingContext context) {
        ExportClient client = client(context);
        List<String> path = SearchQuery.path(context.normalizedPath().substring("/fhir".length()));
        boolean lenient = FhirCallerAndParameterParser.isLenient(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        FhirOperationsApi.parameters(store, context)
                .compose(parameters -> store.compute(() -> ExportRequest.of(path, parameters, lenient)))
                .compose(request -> exports.start(client, request, purpose))
                .compose(id -> accepted("export-started", "The export has started. Poll the URL in Content-Location.")
                        .with("content-location", ExportManifest.statusUrl(requests.baseUrl(context), id))
                        .send(context))
                .onFailure(context::fail);
    }

    private void status(RoutingContext context) {
        exports.status(client(context), context.pathParam("job"))
                .map(manifest -> manifest.map(complete -> response(complete, requests.baseUrl(context)))
                        .orElse(IN_PROGRESS))
                .compose(response -> response.send(context))
                .onFailure(context::fail);
    }

    private static ApiResponse response(ExportManifest manifest, String baseUrl) {
        return ApiResponse.json(200, Buffer.buffer(FhirJsonCodec.bytes(manifest.json(baseUrl))))
                .with("expires", FhirResponseBuilder.date(manifest.expires().toEpochMilli()))
                .with("cache-control", "no-store");
    }

    private void delete(RoutingContext context) {
        exports.delete(client(context), context.pathParam("job"))
                .compose(v -> accepted("export-deleted", "The export has been deleted.")
                        .send(context))
                .onFailure(context::fail);
    }

    /** Streams a file. A failure after the first chunk closes the connection, so the file never looks complete. */
    private void download(RoutingContext context) {
        StreamedResponse output = new StreamedResponse(context, NDJSON);
        output.end(exports.download(
                        client(context),
                        context.pathParam("job"),
                        context.pathParam("file"),
                        lines -> requests.downloads().write(output, lines)))
                .onFailure(context::fail);
    }

    private static ApiResponse accepted(String code, String text) {
        return FhirResponseBuilder.of(202, OperationOutcomeFormatter.information(code, text));
    }
}
