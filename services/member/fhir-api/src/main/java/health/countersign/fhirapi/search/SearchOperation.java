package health.countersign.fhirapi.search;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A FHIR operation of a capability that returns a Bundle. The FHIR API authorizes and audits it as a search, and also
 * accepts it as an entry of a Bundle.
 */
public interface SearchOperation {
    /**
     * A parsed request.
     *
     * @param auditPath the text that the access audit log records if the request finds nothing
     */
    record Request(String auditPath, Function<FhirReader, FhirReader.Page> action) {}

    /** Returns the routes relative to the base URL, such as {@code Patient/:id/$summary}. */
    List<String> routes();

    /**
     * Parses a request, or returns empty if its path does not name this operation.
     *
     * @throws health.countersign.platform.http.ProblemException if a parameter is invalid or not supported
     */
    Optional<Request> parse(List<String> path, List<Map.Entry<String, String>> parameters);
}
