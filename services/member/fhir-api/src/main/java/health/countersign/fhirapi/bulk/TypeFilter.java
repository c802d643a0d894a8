package health.countersign.fhirapi.bulk;

import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.SearchException;
import health.countersign.fhir.search.SearchParamType;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One value of {@code _typeFilter}, such as {@code Observation?category=laboratory}. A filter cannot name a person,
 * because it is stored with its job and appears in the audit log of every exported patient.
 */
record TypeFilter(String type, List<Criterion> criteria) {
    /** Matches a comma that starts another filter. Any other comma separates the values of one search parameter. */
    private static final Pattern SEPARATOR = Pattern.compile(",(?=[A-Z][A-Za-z]{1,63}\\?)");

    private static final Set<SearchParamType> KINDS =
            Set.of(SearchParamType.TOKEN, SearchParamType.DATE, SearchParamType.QUANTITY);
    private static final Set<String> PEOPLE = Set.of("Patient", "RelatedPerson");

    /** Splits the value of a {@code _typeFilter} parameter into its filters. */
    static List<String> split(String value) {
        return List.of(SEPARATOR.split(value, -1));
    }

    /**
     * Parses one filter.
     *
     * @throws SearchException if the filter is malformed or has an unsupported search parameter
     */
    static TypeFilter of(String text) {
        String[] parts = text.split("\\?", 2);
        if (parts.length < 2 || !ResourceSectionTable.r4().supports(parts[0])) {
            throw new SearchException("A filter must be a search of a supported type, as in Condition?code=44054006.");
        }
        return new TypeFilter(
                parts[0],
                Stream.of(parts[1].split("&", -1))
                        .map(parameter -> criterion(parts[0], parameter.split("=", 2)))
                        .toList());
    }

    private static Criterion criterion(String type, String[] parameter) {
        String value = parameter.length < 2 ? "" : FhirReference.urlDecode(parameter[1].replace("+", "%2B"));
        return Criterion.of(type, FhirReference.urlDecode(parameter[0]), value)
                .filter(criterion -> isAllowed(type, criterion.parameter()))
                .orElseThrow(() -> new SearchException("A filter for " + type + " has an unsupported search parameter."
                        + " Filter by codes, dates and quantities. To select patients, export a Group."));
    }

    private static boolean isAllowed(String type, SearchParameter parameter) {
        String name = parameter.name();
        if (PEOPLE.contains(type)) {
            return Set.of("_lastUpdated", "active", "gender").contains(name);
        }
        return KINDS.contains(parameter.kind())
                && !name.contains("identifier")
                && !Set.of("_id", "subscriberid").contains(name);
    }

    boolean matches(CurrentResourceVersion resource) {
        return criteria.stream().allMatch(resource::matches);
    }
}
