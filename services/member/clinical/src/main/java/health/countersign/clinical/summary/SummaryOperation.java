package health.countersign.clinical.summary;

import health.countersign.fhirapi.search.SearchOperation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds {@code Patient/$summary} to the FHIR API. */
public final class SummaryOperation implements SearchOperation {
    @Override
    public List<String> routes() {
        return List.of("Patient/:id/$summary", "Patient/$summary");
    }

    @Override
    public Optional<Request> parse(List<String> path, List<Map.Entry<String, String>> parameters) {
        if (!SummaryRequest.matches(path)) {
            return Optional.empty();
        }
        SummaryRequest summary = SummaryRequest.of(path, parameters);
        return Optional.of(new Request(summary.auditPath(), summary::run));
    }
}
