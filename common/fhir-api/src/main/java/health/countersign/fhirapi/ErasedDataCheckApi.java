package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.member.api.ApiScopes;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.ErasedDataCheck;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * Handles {@code POST /fhir/Patient/$check-erased}. A client that needs several transactions for one document uses it
 * to learn whether any of them would be refused as erased data, before it sends the first.
 */
record ErasedDataCheckApi(StoreExecutor store, FhirCallerAndParameterParser requests) {
    private static final int MAX_ENTRIES = 1_000;

    void check(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, requests.self());
        Supplier<byte[]> body = FhirCallerAndParameterParser.body(context);
        store.compute(() -> parse(body.get()))
                .compose(resources -> store.read(session -> {
                    new ErasedDataCheck(session)
                            .checkInAdvance(resources.get(0), resources.subList(1, resources.size()));
                    return OperationOutcomeFormatter.information("valid", "None of the resources is known as erased.");
                }))
                .compose(outcome -> FhirResponseBuilder.send(context, FhirResponseBuilder.of(200, outcome)))
                .onFailure(context::fail);
    }

    private static List<JsonNode> parse(byte[] body) {
        List<JsonNode> resources = BundleRequest.parseJson(body)
                .path("entry")
                .valueStream()
                .map(entry -> entry.path("resource"))
                .toList();
        if (resources.isEmpty()
                || resources.size() > MAX_ENTRIES
                || !resources.get(0).path("resourceType").asText().equals("Patient")) {
            throw Problems.malformed("$check-erased requires a Bundle of at most " + MAX_ENTRIES
                    + " resources. The first must be the Patient.");
        }
        return resources;
    }
}
