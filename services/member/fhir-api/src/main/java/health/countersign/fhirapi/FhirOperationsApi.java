package health.countersign.fhirapi;

import static health.countersign.fhirapi.plan.BundleRequest.parseJson;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.fhirapi.response.UnsupportedInteractionCheck;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.RawJsonSplitter;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The endpoints for FHIR operations. Parameters can be in the URL, in a form, or in a Parameters resource. */
record FhirOperationsApi(
        StoreExecutor store,
        FhirCallerAndParameterParser requests,
        FhirReadAndSearchApi reads,
        BaseDefinitionValidator validation) {
    private static final String PARAMETERS = "Parameters";
    private static final String TYPE = "resourceType";
    private static final String DEFINITIONS = "http://hl7.org/fhir/StructureDefinition/";

    void mount(Router router) {
        MatchApi matches = new MatchApi(reads.self(), store, requests, reads.auditor());
        List<String> readRoutes = Stream.concat(
                        Stream.of("Patient/:id/$everything", "Observation/$lastn", ":type/:id/$meta"),
                        reads.operations().stream().flatMap(operation -> operation.routes().stream()))
                .toList();
        for (String dollar : List.of("$", "%24")) {
            for (String path : readRoutes) {
                router.get("/fhir/" + path.replace("$", dollar)).handler(this::read);
                router.post("/fhir/" + path.replace("$", dollar)).handler(this::read);
            }
            router.post("/fhir/Patient/" + dollar + "match").handler(matches::match);
            router.post("/fhir/Patient/" + dollar + "check-erased")
                    .handler(new ErasedDataCheckApi(store, requests)::check);
            router.post("/fhir/:type/" + dollar + "validate").handler(this::validate);
            router.post("/fhir/:type/:id/" + dollar + "validate").handler(this::validate);
        }
    }

    private void read(RoutingContext context) {
        requests.caller(context);
        parameters(store, context)
                .compose(parameters -> reads.respond(context, parameters))
                .onFailure(context::fail);
    }

    /** Returns the parameters of an operation, from the URL and from the body. */
    static Future<List<Map.Entry<String, String>>> parameters(StoreExecutor store, RoutingContext context) {
        List<Map.Entry<String, String>> query = FhirCallerAndParameterParser.parameters(context);
        boolean plain =
                FhirCallerAndParameterParser.isForm(context) || context.body().length() <= 0;
        Supplier<byte[]> body = plain ? () -> new byte[0] : FhirCallerAndParameterParser.body(context);
        return store.compute(() -> Stream.concat(query.stream(), values(parameters(body.get())).stream())
                .toList());
    }

    /**
     * Parses the Parameters resource in a body. An empty object is accepted, because some clients send it when they
     * have no parameters.
     */
    private static JsonNode parameters(byte[] body) {
        JsonNode tree = body.length == 0 ? MissingNode.getInstance() : parseJson(body);
        if (!tree.isEmpty() && !tree.path(TYPE).asText().equals(PARAMETERS)) {
            throw Problems.malformed("The body of this operation must be a Parameters resource.");
        }
        return tree;
    }

    /** Converts a Parameters resource to name-value pairs, as in a URL query. */
    private static List<Map.Entry<String, String>> values(JsonNode parameters) {
        return parameters
                .path("parameter")
                .valueStream()
                .map(FhirOperationsApi::value)
                .toList();
    }

    static Map.Entry<String, String> value(JsonNode parameter) {
        String name = parameter.path("name").asText();
        return parameter.properties().stream()
                .filter(field -> field.getKey().startsWith("value"))
                .map(field -> field.getValue().isObject() ? field.getValue().path("reference") : field.getValue())
                .filter(JsonNode::isValueNode)
                .map(value -> Map.entry(name, value.asText()))
                .findFirst()
                .orElseThrow(() ->
                        SearchQuery.invalid(name, "The parameter must have a primitive value, such as valueString."));
    }

    /**
     * Handles {@code $validate}, which runs the same FHIR validation as a write but stores nothing. It reads no patient
     * data, so it is not audited.
     */
    private void validate(RoutingContext context) {
        requests.caller(context);
        List<Map.Entry<String, String>> query = FhirCallerAndParameterParser.parameters(context);
        Supplier<byte[]> body = FhirCallerAndParameterParser.body(context);
        String type = context.pathParam("type");
        store.compute(() -> resource(type, body.get(), query))
                .compose(resource -> store.compute(() -> structure(resource))
                        .compose(problem ->
                                problem.isPresent() ? Future.succeededFuture(problem) : validation.check(resource)))
                .map(FhirOperationsApi::outcome)
                .compose(outcome -> FhirResponseBuilder.send(context, FhirResponseBuilder.of(200, outcome)))
                .onFailure(context::fail);
    }

    private static byte[] resource(String type, byte[] body, List<Map.Entry<String, String>> query) {
        query.forEach(parameter -> require(type, parameter));
        JsonNode tree = parseJson(body);
        byte[] resource = body;
        JsonNode parameters = tree.path("parameter");
        if (tree.path(TYPE).asText().equals(PARAMETERS) && parameters.isArray()) {
            List<byte[]> bytes =
                    RawJsonSplitter.elements(RawJsonSplitter.fields(body).get("parameter"));
            for (int index = 0; index < bytes.size(); index++) {
                if (parameters.get(index).path("resource").isObject()) {
                    resource = RawJsonSplitter.fields(bytes.get(index)).get("resource");
                } else {
                    require(type, value(parameters.get(index)));
                }
            }
        }
        if (!parseJson(resource).path(TYPE).asText().equals(type)) {
            throw Problems.malformed(
                    "The request must contain a resource of the type that the URL names. Send it as the"
                            + " request body or in the 'resource' parameter.");
        }
        return resource;
    }

    /**
     * Rejects an unsupported {@code $validate} parameter instead of ignoring it. For example, if the server ignored a
     * requested profile, the client would wrongly conclude that the resource conforms to that profile.
     */
    private static void require(String type, Map.Entry<String, String> parameter) {
        boolean supported = switch (parameter.getKey()) {
            case "mode" -> Set.of("create", "update").contains(parameter.getValue());
            case "profile" -> parameter.getValue().equals(DEFINITIONS + type);
            default -> SearchQuery.isIgnored(parameter.getKey());
        };
        if (!supported) {
            throw new ProblemException(
                    400,
                    UnsupportedInteractionCheck.CODE,
                    "Not supported",
                    "$validate checks only against the FHIR base definitions, with mode 'create' or"
                            + " 'update'. Other profiles, modes and parameters are not supported.");
        }
    }

    private static Optional<Problem> structure(byte[] resource) {
        List<OperationOutcomeIssue> issues = StructureValidator.r4().check(parseJson(resource)).stream()
                .map(OperationOutcomeIssue::of)
                .toList();
        return issues.isEmpty() ? Optional.empty() : Optional.of(OperationOutcomeIssue.invalid(issues));
    }

    /**
     * Returns the OperationOutcome of a validation. If the resource is invalid, the outcome reports the errors, and the
     * request itself still succeeds.
     */
    private static ObjectNode outcome(Optional<Problem> problem) {
        if (problem.filter(Problem::retryable).isPresent()) {
            throw problem.get().exception();
        }
        return problem.map(OperationOutcomeFormatter::outcome)
                .orElseGet(() -> OperationOutcomeFormatter.information(
                        "valid",
                        "The resource is valid FHIR R4. The other organizations' review rules were not"
                                + " checked; they apply only when the resource is written."));
    }
}
