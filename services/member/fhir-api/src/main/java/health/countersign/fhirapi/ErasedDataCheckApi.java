package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.repeat.ProposedEntry;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.ErasedDataCheck;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Handles {@code POST /fhir/Patient/$check-erased}. A client that needs several transactions for one document uses it
 * to learn whether any of them would be refused as erased data, before it sends the first. The outcome has
 * the highest label that the resources would inherit, so that the client can label the original before it is stored.
 */
record ErasedDataCheckApi(StoreExecutor store, FhirCallerAndParameterParser requests) {
    private static final int MAX_ENTRIES = 1_000;

    void check(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, requests.self());
        ErasedDataCheckMode registration = RequestParameterParser.registration(context);
        Supplier<byte[]> body = FhirCallerAndParameterParser.body(context);
        store.compute(() -> parse(body.get()))
                .compose(resources -> store.read(session -> {
                    List<JsonNode> entries = resources.subList(1, resources.size());
                    if (registration == ErasedDataCheckMode.EXISTING) {
                        new ErasedDataCheck(session).checkInAdvance(resources.get(0), entries);
                    }
                    ObjectNode outcome =
                            OperationOutcomeFormatter.information("valid", "None of the resources is known as erased.");
                    inheritedLevel(session, caller, resources.get(0), entries)
                            .ifPresent(level ->
                                    outcome.set("meta", ConfidentialityCodes.labeledMeta(outcome, level.code())));
                    return outcome;
                }))
                .compose(outcome -> FhirResponseBuilder.send(context, FhirResponseBuilder.of(200, outcome)))
                .onFailure(context::fail);
    }

    private static Optional<Confidentiality> inheritedLevel(
            SqlSession session, Caller caller, JsonNode patient, List<JsonNode> resources) {
        Map<Integer, ProposedEntry> entries = new HashMap<>();
        new ResourceRepository(session)
                .find("Patient", patient.path("id").asText())
                .ifPresent(stored -> resources.stream()
                        .filter(resource -> new WriteResponseFilter(caller)
                                .mayRead(resource.path("resourceType").asText()))
                        .forEach(resource ->
                                entries.put(entries.size(), new ProposedEntry(stored.card(), resource, false))));
        return new LabelInheritance(session, caller, new AttachmentTexts())
                .find(entries).values().stream().max(Comparator.naturalOrder());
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
