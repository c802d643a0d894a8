package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.search.MatchRequest;
import health.countersign.fhirapi.search.MatchSearch;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Handles {@code POST /fhir/Patient/$match}. The audit log records the request as a read of each returned card, but
 * does not record the search criteria.
 */
record MatchApi(LocalMember self, StoreExecutor store, FhirCallerAndParameterParser requests, AccessAuditor auditor) {
    void match(RoutingContext context) {
        Caller caller = requests.caller(context);
        if (caller.access(SmartScopeOperation.SEARCH, "Patient") != FhirPermissionExtent.ALL) {
            throw Problems.forbidden("$match requires a token with a scope to search all Patients.");
        }
        List<Map.Entry<String, String>> query = FhirCallerAndParameterParser.parameters(context);
        Supplier<byte[]> body = FhirCallerAndParameterParser.body(context);
        OrganizationDataVisibility searchVisibility =
                OrganizationDataVisibility.of(self, ReadModelReadyGate.isBehind(context));
        String baseUrl = requests.baseUrl(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.compute(() -> parse(BundleRequest.parseJson(body.get()), query))
                .compose(request -> store.read(Cancellation.of(context), session -> {
                    ResourceAccessPolicy access = ResourceAccessPolicy.of(
                            new ResourceRepository(session), caller, SmartScopeOperation.SEARCH);
                    return new MatchSearch(session, access, searchVisibility, baseUrl).run(request);
                }))
                .compose(page -> auditor.record(
                                caller, page.cards(), FhirReadAndSearchApi.AUDIT_PREFIX + page.auditText(), purpose)
                        .map(page))
                .compose(page -> store.compute(() -> FhirResponseBuilder.of(200, page.bundle())))
                .compose(response -> requests.send(context, response))
                .onFailure(context::fail);
    }

    /**
     * Parses a {@code $match} request. The body is either a Parameters resource or, as FHIR allows, the Patient itself.
     * In the second case, the other parameters are in the URL.
     */
    private static MatchRequest parse(JsonNode body, List<Map.Entry<String, String>> query) {
        if (!body.path("resourceType").asText().equals("Parameters")) {
            return MatchRequest.of(body, query);
        }
        List<JsonNode> patients = new ArrayList<>();
        List<Map.Entry<String, String>> options = new ArrayList<>(query);
        for (JsonNode parameter : body.path("parameter")) {
            if (parameter.path("name").asText().equals("resource")) {
                patients.add(parameter.path("resource"));
            } else {
                options.add(FhirOperationsApi.value(parameter));
            }
        }
        if (patients.size() != 1) {
            throw Problems.malformed("$match requires exactly one 'resource' parameter, which must contain a Patient.");
        }
        return MatchRequest.of(patients.get(0), options);
    }
}
