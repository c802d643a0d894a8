package health.countersign.fhirapi.search;

import health.countersign.fhir.search.SearchException;
import health.countersign.fhir.search.SearchParamType;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.fhirapi.response.ReferencedResourceLookup;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A parsed {@code _include} or {@code _revinclude} parameter.
 *
 * @param source the type of the referring resources
 * @param target the type of the referenced resources; empty for any type
 */
record IncludeParameter(String source, List<SearchParameter> parameters, Optional<String> target, boolean reverse) {
    private static final int PARTS = 3;
    private static final String ALL = "*";

    /** Parses a value such as {@code Observation:encounter} or {@code Observation:subject:Patient}. */
    static IncludeParameter of(String searched, String value, boolean reverse) {
        String[] parts = (value.equals(ALL) ? searched + ":" + ALL : value).split(":", PARTS);
        if (parts.length < 2 || (!reverse && !parts[0].equals(searched))) {
            throw new SearchException(
                    "The value must have the format [type]:[parameter], such as " + searched + ":patient.");
        }
        List<SearchParameter> parameters = SearchParameterRegistry.r4().of(parts[0]).values().stream()
                .filter(parameter -> parameter.kind() == SearchParamType.REFERENCE)
                .filter(parameter -> parts[1].equals(ALL) || parameter.name().equals(parts[1]))
                .toList();
        if (parameters.isEmpty()) {
            throw new SearchException(
                    "The value must be a resource type and one of its reference search parameters, such"
                            + " as Observation:encounter.");
        }
        return new IncludeParameter(
                parts[0], parameters, parts.length < PARTS ? Optional.empty() : Optional.of(parts[2]), reverse);
    }

    /** Returns the resources that the given resource references through these parameters. */
    Stream<CurrentResourceVersion> targets(CurrentResourceVersion resource, ReferencedResourceLookup links) {
        return parameters.stream()
                .flatMap(parameter -> resource.search().of(parameter.name()).stream())
                .flatMap(text -> links.find(text).stream())
                .filter(found -> target.map(found.type()::equals).orElse(true));
    }
}
