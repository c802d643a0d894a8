package health.countersign.fhirapi.response;

import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rejects requests for unsupported FHIR interactions and tells the client what to use instead. */
public final class UnsupportedInteractionCheck {
    public static final String CODE = "not-supported";

    private static final String HISTORY = "_history";

    private UnsupportedInteractionCheck() {}

    /** Throws a 404 problem if this server does not support the resource type. */
    public static void requireSupported(String type) {
        if (!ResourceSectionTable.r4().supports(type)) {
            throw new ProblemException(
                    404,
                    "type-unsupported",
                    "Resource type not supported",
                    "This server does not support this resource type. See /fhir/metadata.");
        }
    }

    /** Returns the problem for a request that is known to be unsupported, or empty if the request may be supported. */
    public static Optional<Problem> of(String method, List<String> path) {
        if (method.equals("DELETE") && !path.isEmpty() && path.size() <= 2) {
            return Optional.of(FhirResponseBuilder.withHeader(
                    delete(path.get(0)), "allow", path.size() == 1 ? "GET, PATCH, POST, PUT" : "GET, PATCH, PUT"));
        }
        return suggestAlternative(method, path).map(text -> Problem.of(400, CODE, "Not supported", text));
    }

    private static Optional<String> suggestAlternative(String method, List<String> path) {
        if (path.stream().anyMatch(part -> part.startsWith("$"))) {
            return Optional.of("This operation is not supported. Supported with GET or POST:"
                    + " Patient/[id]/$everything, Patient/[id]/$summary, Patient/$summary,"
                    + " Observation/$lastn, [type]/[id]/$meta."
                    + " Supported with POST only: [type]/$validate, Patient/$match, Patient/$check-erased,"
                    + " CoverageEligibilityRequest/$submit. Supported outside a Bundle, if enabled: $export,"
                    + " Patient/$export, Group/[id]/$export, POST Claim/$submit, POST Claim/$inquire,"
                    + " GET Claim/[id]/$pas-request, GET ClaimResponse/[id]/$pas-response.");
        }
        if (path.contains(HISTORY) && path.indexOf(HISTORY) < 2) {
            return Optional.of("Type-level and system-level history are not supported. Read [type]/[id]/_history,"
                    + " or search [type]?_lastUpdated=gt[time]&_sort=_lastUpdated.");
        }
        if (path.equals(List.of("_search")) || (path.isEmpty() && method.equals("GET"))) {
            return Optional.of("Searching across all resource types is not supported."
                    + " Search one type, or use Patient/[id]/$everything.");
        }
        boolean compartment = path.size() > 2
                && (path.get(2).equals("*") || ResourceSectionTable.r4().supports(path.get(2)));
        return compartment
                ? Optional.of("Compartment search is not supported. Use [type]?patient=[id] instead.")
                : Optional.empty();
    }

    /** Returns the 405 problem for a DELETE, which explains how to retract a resource of this type instead. */
    public static Problem delete(String type) {
        Map<String, SearchParameter> parameters = SearchParameterRegistry.r4().of(type);
        String mark = parameters.containsKey("active")
                ? "active set to false"
                : parameters.containsKey("verification-status")
                        ? "verificationStatus set to entered-in-error"
                        : parameters.containsKey("lifecycle-status")
                                ? "lifecycleStatus set to entered-in-error"
                                : "status set to entered-in-error";
        return Problem.of(
                405,
                "method-not-allowed",
                "Delete not supported",
                "A countersigned resource cannot be deleted. To retract it, update it (PUT or PATCH) with " + mark
                        + ". To erase a patient's data at all organizations, use POST /v1/cards/{card}/erasures.");
    }
}
