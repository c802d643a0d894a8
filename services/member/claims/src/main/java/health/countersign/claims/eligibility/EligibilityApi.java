package health.countersign.claims.eligibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.EligibilityResponseBuilder;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhirapi.FhirCallerAndParameterParser;
import health.countersign.fhirapi.FhirReadAndSearchApi;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Handles {@code POST /fhir/CoverageEligibilityRequest/$submit}. The response is derived from the patient's
 * Coverage resources and is not stored.
 */
public record EligibilityApi(
        LocalMember self, StoreExecutor store, FhirCallerAndParameterParser requests, AccessAuditor auditor) {
    private static final String TYPE = "CoverageEligibilityRequest";

    public void mount(Router router) {
        for (String dollar : List.of("$", "%24")) {
            router.post("/fhir/" + TYPE + "/" + dollar + "submit").handler(this::submit);
        }
    }

    private void submit(RoutingContext context) {
        Caller caller = requests.caller(context);
        if (caller.access(SmartScopeOperation.SEARCH, "Coverage") != FhirPermissionExtent.ALL) {
            throw Problems.forbidden("$submit requires a token with a scope to search all Coverage resources.");
        }
        Supplier<byte[]> body = FhirCallerAndParameterParser.body(context);
        OrganizationDataVisibility visibility =
                OrganizationDataVisibility.of(self, ReadModelReadyGate.isBehind(context));
        String baseUrl = requests.baseUrl(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.compute(() -> parse(BundleRequest.parseJson(body.get())))
                .compose(request -> store.read(session -> {
                            ResourceAccessPolicy access = ResourceAccessPolicy.of(
                                    new ResourceRepository(session), caller, SmartScopeOperation.SEARCH);
                            return new FhirReader(session, access, visibility, baseUrl).search(query(request));
                        })
                        .compose(page -> auditor.record(
                                        caller,
                                        page.cards(),
                                        FhirReadAndSearchApi.AUDIT_PREFIX + page.auditText(),
                                        purpose)
                                .compose(recorded -> store.compute(() -> respond(request, page)))))
                .compose(response -> FhirResponseBuilder.send(context, FhirResponseBuilder.of(200, response)))
                .onFailure(context::fail);
    }

    /** Accepts the request itself, or a Parameters resource or Bundle that contains it. */
    private static JsonNode parse(JsonNode body) {
        List<JsonNode> found = body.findParents("resourceType").stream()
                .filter(resource -> resource.path("resourceType").asText().equals(TYPE))
                .toList();
        if (found.size() != 1 || !found.get(0).at("/patient/reference").asText().matches("Patient/[A-Za-z0-9.-]+")) {
            throw Problems.malformed(
                    "$submit requires one " + TYPE + " whose 'patient' has a reference such as Patient/123.");
        }
        List<OperationOutcomeIssue> issues = StructureValidator.r4().check(found.get(0)).stream()
                .map(OperationOutcomeIssue::of)
                .toList();
        if (!issues.isEmpty()) {
            throw OperationOutcomeIssue.invalid(issues).exception();
        }
        return found.get(0);
    }

    private static SearchQuery query(JsonNode request) {
        return new SearchQuery.Parser("Coverage", false)
                .read(List.of(
                        Map.entry("patient", request.at("/patient/reference").asText()), Map.entry("_count", "500")));
    }

    private ObjectNode respond(JsonNode request, FhirReader.Page page) {
        List<JsonNode> found = FhirJsonCodec.read(page.bundle().toString().getBytes(StandardCharsets.UTF_8))
                .path("entry")
                .valueStream()
                .map(entry -> entry.path("resource"))
                .toList();
        return new EligibilityResponseBuilder(request, requests.clock().instant()).build(found);
    }
}
