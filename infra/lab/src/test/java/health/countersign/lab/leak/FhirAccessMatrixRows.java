package health.countersign.lab.leak;

import health.countersign.domain.Section;
import health.countersign.rules.resource.ResourceSectionTable;
import io.vertx.core.http.HttpMethod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The test requests and expected statuses for the FHIR routes in {@link MemberAccessMatrix}. A FHIR client has the same
 * read access as its organization.
 */
final class FhirAccessMatrixRows {
    private static final List<String> TYPES = List.of(
            "Patient",
            "Encounter",
            "Observation",
            "Condition",
            "Claim",
            "ClaimResponse",
            "ExplanationOfBenefit",
            "Coverage",
            "Consent");

    private static final String UNKNOWN_PATIENT = "/fhir/Patient/nobody";

    /**
     * Adds test requests for one endpoint to the access matrix, together with the status that they are expected to
     * return.
     */
    interface EndpointRequests {
        void expect(HttpMethod method, String path, int status);
    }

    private FhirAccessMatrixRows() {}

    /**
     * Returns a map from each FHIR route to an action that registers the route's test requests.
     *
     * @param all registers requests to routes that are open to every caller
     * @param own registers requests to routes that are open only to the organization's own users
     * @param reads tests whether the organization may read a section
     */
    static Map<String, Runnable> rows(EndpointRequests all, EndpointRequests own, Predicate<Section> reads) {
        Map<String, Runnable> rows = new LinkedHashMap<>();
        rows.put("* /fhir/", () -> {}); // This route only handles CORS and checks the access token.
        rows.put("GET /fhir/metadata", () -> all.expect(HttpMethod.GET, "/fhir/metadata", 200));
        rows.put(
                "GET /fhir/.well-known/smart-configuration",
                () -> all.expect(HttpMethod.GET, "/fhir/.well-known/smart-configuration", 404));
        rows.put("GET /fhir/_async/:change", () -> own.expect(HttpMethod.GET, "/fhir/_async/" + "ab".repeat(32), 404));
        rows.put(
                "GET /fhir/:type",
                () -> TYPES.forEach(type ->
                        search(own, type, reads.test(ResourceSectionTable.r4().sectionOf(type)) ? 200 : 403)));
        rows.put("POST /fhir/:type/_search", () -> own.expect(HttpMethod.POST, "/fhir/Patient/_search", 200));
        for (String route : List.of("", "/_history", "/_history/:version")) {
            String path = UNKNOWN_PATIENT + route.replace(":version", "1");
            rows.put("GET /fhir/:type/:id" + route, () -> own.expect(HttpMethod.GET, path, 404));
        }
        rows.put("POST /fhir/:type", () -> own.expect(HttpMethod.POST, "/fhir/Patient", 400));
        rows.put("PUT /fhir/:type", () -> own.expect(HttpMethod.PUT, "/fhir/Patient?identifier=nobody", 400));
        rows.put("PUT /fhir/:type/:id", () -> own.expect(HttpMethod.PUT, UNKNOWN_PATIENT, 400));
        rows.put("PATCH /fhir/:type", () -> own.expect(HttpMethod.PATCH, "/fhir/Patient?identifier=nobody", 404));
        rows.put("PATCH /fhir/:type/:id", () -> own.expect(HttpMethod.PATCH, UNKNOWN_PATIENT, 404));
        List.of("$", "%24").forEach(dollar -> operations(rows, own, dollar, reads.test(Section.MEDICAL)));
        rows.put("POST /fhir/Binary", () -> own.expect(HttpMethod.POST, "/fhir/Binary", 201));
        rows.put("PUT /fhir/Binary/:id", () -> own.expect(HttpMethod.PUT, "/fhir/Binary/none", 405));
        for (String route : List.of("", "/_history/:version")) {
            rows.put(
                    "GET /fhir/Binary/:id" + route,
                    () -> own.expect(HttpMethod.GET, "/fhir/Binary/none" + route.replace(":version", "1"), 404));
        }
        rows.put("POST /fhir", () -> own.expect(HttpMethod.POST, "/fhir", 400));
        auditEvents(rows, own);
        groups(rows, own);
        exports(rows, own);
        subscriptions(rows, own);
        return rows;
    }

    private static void groups(Map<String, Runnable> rows, EndpointRequests own) {
        rows.put("GET /fhir/Group", () -> own.expect(HttpMethod.GET, "/fhir/Group", 200));
        rows.put("POST /fhir/Group", () -> own.expect(HttpMethod.POST, "/fhir/Group", 400));
        rows.put("GET /fhir/Group/:id", () -> own.expect(HttpMethod.GET, "/fhir/Group/none", 404));
        rows.put("PUT /fhir/Group/:id", () -> own.expect(HttpMethod.PUT, "/fhir/Group/none", 400));
        rows.put("DELETE /fhir/Group/:id", () -> own.expect(HttpMethod.DELETE, "/fhir/Group/none", 204));
    }

    /** A bulk export requires a {@code system/} scope, which no caller of the matrix has. */
    private static void exports(Map<String, Runnable> rows, EndpointRequests own) {
        BiConsumer<HttpMethod, String> refused = (method, route) ->
                rows.put(method + " " + route, () -> own.expect(method, route.replaceAll(":\\w+", "none"), 403));
        for (String level : List.of("/fhir/", "/fhir/Patient/", "/fhir/Group/:id/")) {
            for (String operation : List.of("$export", "%24export")) {
                refused.accept(HttpMethod.GET, level + operation);
                refused.accept(HttpMethod.POST, level + operation);
            }
        }
        refused.accept(HttpMethod.GET, "/fhir/_export/:job");
        refused.accept(HttpMethod.DELETE, "/fhir/_export/:job");
        refused.accept(HttpMethod.GET, "/fhir/_export/:job/:file");
    }

    /** The services of the matrix have no gateway, so a caller that passes the access check gets status 501. */
    private static void subscriptions(Map<String, Runnable> rows, EndpointRequests own) {
        BiConsumer<HttpMethod, String> forwarded = (method, suffix) -> {
            String route = "/fhir/Subscription" + suffix;
            rows.put(method + " " + route, () -> own.expect(method, route.replace(":id", "none"), 501));
        };
        for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
            for (String suffix : List.of("", "/$status", "/:id/$status", "/:id/$events")) {
                forwarded.accept(method, suffix);
                forwarded.accept(method, suffix.replace("$", "%24"));
            }
        }
        forwarded.accept(HttpMethod.POST, "/_search");
        List.of(HttpMethod.GET, HttpMethod.PUT, HttpMethod.DELETE).forEach(method -> forwarded.accept(method, "/:id"));
    }

    private static void auditEvents(Map<String, Runnable> rows, EndpointRequests own) {
        rows.put("GET /fhir/AuditEvent", () -> own.expect(HttpMethod.GET, "/fhir/AuditEvent", 200));
        rows.put("GET /fhir/AuditEvent/:id", () -> own.expect(HttpMethod.GET, "/fhir/AuditEvent/0", 404));
        rows.put("POST /fhir/AuditEvent/_search", () -> own.expect(HttpMethod.POST, "/fhir/AuditEvent/_search", 200));
    }

    private static void operations(Map<String, Runnable> rows, EndpointRequests own, String dollar, boolean medical) {
        for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
            String latest = "/fhir/Observation/" + dollar + "lastn";
            rows.put(method + " " + latest, () -> own.expect(method, latest + "?patient=nobody", medical ? 200 : 403));
            rows.put(
                    method + " /fhir/Patient/:id/" + dollar + "everything",
                    () -> own.expect(method, UNKNOWN_PATIENT + "/" + dollar + "everything", 404));
            rows.put(
                    method + " /fhir/Patient/:id/" + dollar + "summary",
                    () -> own.expect(method, UNKNOWN_PATIENT + "/" + dollar + "summary", 404));
            String summary = "/fhir/Patient/" + dollar + "summary";
            rows.put(
                    method + " " + summary,
                    () -> own.expect(method, summary + "?identifier=nobody", medical ? 404 : 403));
            rows.put(
                    method + " /fhir/:type/:id/" + dollar + "meta",
                    () -> own.expect(method, UNKNOWN_PATIENT + "/" + dollar + "meta", 404));
        }
        String match = "/fhir/Patient/" + dollar + "match";
        rows.put("POST " + match, () -> own.expect(HttpMethod.POST, match, 400));
        String checkErased = "/fhir/Patient/" + dollar + "check-erased";
        rows.put("POST " + checkErased, () -> own.expect(HttpMethod.POST, checkErased, 400));
        String eligibility = "/fhir/CoverageEligibilityRequest/" + dollar + "submit";
        rows.put("POST " + eligibility, () -> own.expect(HttpMethod.POST, eligibility, 400));
        priorAuthorization(rows, own, dollar);
        String validate = "/" + dollar + "validate";
        rows.put("POST /fhir/:type" + validate, () -> own.expect(HttpMethod.POST, "/fhir/Patient" + validate, 400));
        rows.put("POST /fhir/:type/:id" + validate, () -> own.expect(HttpMethod.POST, UNKNOWN_PATIENT + validate, 400));
    }

    private static void priorAuthorization(Map<String, Runnable> rows, EndpointRequests own, String dollar) {
        for (String path : List.of("/fhir/Claim/" + dollar + "submit", "/fhir/Claim/" + dollar + "inquire")) {
            rows.put("POST " + path, () -> own.expect(HttpMethod.POST, path, 400));
        }
        for (String route : List.of(
                "/fhir/Claim/:id/" + dollar + "pas-request", "/fhir/ClaimResponse/:id/" + dollar + "pas-response")) {
            rows.put("GET " + route, () -> own.expect(HttpMethod.GET, route.replace(":id", "none"), 404));
        }
    }

    private static void search(EndpointRequests own, String type, int status) {
        own.expect(HttpMethod.GET, "/fhir/" + type + "?_count=1000&_revinclude=Provenance:target", status);
    }
}
