package health.countersign.member.fhir;

import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchTable;
import health.countersign.member.review.SectionTable;
import health.countersign.platform.http.Problem;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells clients who ask for a part of FHIR that is not here that it is not, and what to do instead. */
final class NotSupported {
    static final String CODE = "not-supported";

    private static final String HISTORY = "_history";

    private NotSupported() {}

    /** After the operations that there are, and before the routes that would take these words for types and ids. */
    static void mount(Router router, FhirRequests requests) {
        router.route("/fhir/*").handler(context -> {
            List<String> path = path(context.normalizedPath().substring("/fhir".length()));
            Optional<Problem> problem = of(context.request().method().name(), path);
            if (problem.isEmpty()) {
                context.next();
                return;
            }
            requests.caller(context);
            FhirAnswer.of(problem.get()).send(context);
        });
    }

    /** The parts of a path below the address of this server. */
    static List<String> path(String path) {
        return Stream.of(path.split("/", -1))
                .filter(part -> !part.isEmpty())
                .map(part -> SearchQuery.decoded(part.replace("+", "%2B")))
                .toList();
    }

    /** Empty for what may be supported. */
    static Optional<Problem> of(String method, List<String> path) {
        if (method.equals("DELETE") && !path.isEmpty() && path.size() <= 2) {
            return Optional.of(FhirAnswer.with(
                    delete(path.get(0)), "allow", path.size() == 1 ? "GET, PATCH, POST, PUT" : "GET, PATCH, PUT"));
        }
        return instead(method, path).map(text -> Problem.of(400, CODE, "Not supported", text));
    }

    private static Optional<String> instead(String method, List<String> path) {
        if (path.stream().anyMatch(part -> part.startsWith("$"))) {
            return Optional.of(
                    "This operation is not supported. There are Patient/[id]/$everything, Observation/$lastn and"
                            + " [type]/[id]/$meta by GET or POST, and [type]/$validate by POST.");
        }
        if (path.contains(HISTORY) && path.indexOf(HISTORY) < 2) {
            return Optional.of(
                    "The history of a type or of the server is not supported. Read [type]/[id]/_history, or search"
                            + " [type]?_lastUpdated=gt[time]&_sort=_lastUpdated.");
        }
        if (path.equals(List.of("_search")) || (path.isEmpty() && method.equals("GET"))) {
            return Optional.of(
                    "A search of all types is not supported. Search one type, or read Patient/[id]/$everything.");
        }
        boolean compartment =
                path.size() > 2 && (path.get(2).equals("*") || SectionTable.r4().supports(path.get(2)));
        return compartment
                ? Optional.of("A search in a compartment is not supported. Search [type]?patient=[id].")
                : Optional.empty();
    }

    /** What to do with a resource of this type that should not be there. */
    static Problem delete(String type) {
        Map<String, SearchParameter> parameters = SearchTable.r4().of(type);
        String mark = parameters.containsKey("active")
                ? "active set to false"
                : parameters.containsKey("verification-status")
                        ? "the verificationStatus entered-in-error"
                        : parameters.containsKey("lifecycle-status")
                                ? "the lifecycleStatus entered-in-error"
                                : "the status entered-in-error";
        return Problem.of(
                405,
                "method-not-allowed",
                "Delete not supported",
                "A countersigned record is not deleted. To take it back, save it by PUT or PATCH with " + mark
                        + ". To have a patient's data erased everywhere, use POST /v1/cards/{card}/erasures.");
    }
}
