package health.countersign.fhirapi.bulk;

import health.countersign.fhir.search.DateInterval;
import health.countersign.fhir.search.SearchException;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A parsed kick-off request (Bulk Data 2.0.0, 2.4.1).
 *
 * @param path the decoded segments of {@code $export}, {@code Patient/$export} or {@code Group/[id]/$export}
 * @param types the values of {@code _type}; empty for all types
 * @param since the earliest arrival time to export, in epoch milliseconds
 * @param applied the parameters that apply to the export
 * @param ignored a warning for each parameter that a lenient request does not apply
 */
public record ExportRequest(
        List<String> path,
        Set<String> types,
        long since,
        List<TypeFilter> filters,
        List<Map.Entry<String, String>> applied,
        List<SearchWarning> ignored) {
    /** The value of {@link #since} for an export without {@code _since}. */
    static final long BEGINNING = Long.MIN_VALUE;

    private static final String SINCE = "_since";
    private static final Set<String> FORMATS = Set.of("application/fhir+ndjson", "application/ndjson", "ndjson");

    /**
     * Parses a request.
     *
     * @param lenient whether unsupported parameters, types and filters cause a warning instead of an error
     * @throws ProblemException with status 400 if a parameter is invalid
     */
    public static ExportRequest of(List<String> path, List<Map.Entry<String, String>> parameters, boolean lenient) {
        Parser parser = new Parser(lenient);
        parameters.forEach(parameter -> parser.read(parameter.getKey(), parameter.getValue()));
        return new ExportRequest(
                path, parser.types, parser.since.orElse(BEGINNING), parser.filters, parser.applied, parser.ignored);
    }

    /** Returns the request of a stored job. */
    static ExportRequest of(ExportJob job) {
        String[] parts = job.kickOff().request().split("\\?", 2);
        return of(SearchQuery.path(parts[0]), SearchQuery.parameters(parts.length > 1 ? parts[1] : ""), true);
    }

    /** Returns whether the request is for all data, including the provider directories. */
    boolean isSystemLevel() {
        return path.size() == 1;
    }

    /** Returns the id of the Group to export. */
    Optional<String> group() {
        return path.size() == 3 ? Optional.of(path.get(1)) : Optional.empty();
    }

    /** Returns the URL of the request relative to the base URL, with only the parameters that apply. */
    String url() {
        return String.join("/", path) + (applied.isEmpty() ? "" : "?" + SearchQuery.text(applied));
    }

    /** Returns whether a resource matches one of the filters for its type, or its type has no filter. */
    boolean matchesFilters(CurrentResourceVersion resource) {
        List<TypeFilter> own = filters.stream()
                .filter(filter -> filter.type().equals(resource.type()))
                .toList();
        return own.isEmpty() || own.stream().anyMatch(filter -> filter.matches(resource));
    }

    /** Collects the parameters of a request. */
    private static final class Parser {
        private final boolean lenient;
        private final Set<String> types = new LinkedHashSet<>();
        private final List<TypeFilter> filters = new ArrayList<>();
        private final List<Map.Entry<String, String>> applied = new ArrayList<>();
        private final List<SearchWarning> ignored = new ArrayList<>();
        private OptionalLong since = OptionalLong.empty();

        Parser(boolean lenient) {
            this.lenient = lenient;
        }

        void read(String name, String value) {
            switch (name) {
                case "_type" -> readTypes(value);
                case "_typeFilter" -> TypeFilter.split(value).forEach(this::readFilter);
                case SINCE -> readSince(withPlusSigns(value));
                case "_outputFormat" -> readFormat(withPlusSigns(value));
                default -> {
                    if (!SearchQuery.isIgnored(name)) {
                        unsupported(name, "$export supports only _type, _typeFilter, _since and _outputFormat.");
                    }
                }
            }
        }

        /** Restores the plus signs that a client did not escape, and that URL decoding turned into spaces. */
        private static String withPlusSigns(String value) {
            return value.replace(' ', '+');
        }

        private void readTypes(String value) {
            Map<Boolean, List<String>> bySupport = SearchQuery.list(value).stream()
                    .collect(Collectors.partitioningBy(ResourceSectionTable.r4()::supports));
            List<String> supported = bySupport.get(true);
            for (String type : bySupport.get(false)) {
                String shown = type.matches("[A-Za-z]{1,64}") ? "the type " + type : "one of the listed types";
                String detail = "This server does not export " + shown + ".";
                if (supported.isEmpty() && types.isEmpty()) {
                    // Ignoring every type would turn the request into an export of all types.
                    throw SearchQuery.invalid("_type", detail);
                }
                unsupported("_type", detail);
            }
            if (!supported.isEmpty()) {
                types.addAll(supported);
                applied.add(Map.entry("_type", String.join(",", supported)));
            }
        }

        private void readFilter(String text) {
            try {
                filters.add(TypeFilter.of(text));
                applied.add(Map.entry("_typeFilter", text));
            } catch (SearchException e) {
                unsupported("_typeFilter", e.getMessage());
            }
        }

        private void readSince(String value) {
            if (since.isPresent()) {
                throw SearchQuery.invalid(SINCE, "The parameter takes exactly one value.");
            }
            since = OptionalLong.of(DateInterval.of(value)
                    .orElseThrow(() ->
                            SearchQuery.invalid(SINCE, "The value must be an instant, such as 2026-03-01T08:00:00Z."))
                    .low());
            applied.add(Map.entry(SINCE, value));
        }

        private void readFormat(String value) {
            if (!FORMATS.contains(value)) {
                throw SearchQuery.invalid("_outputFormat", "The only supported format is application/fhir+ndjson.");
            }
            applied.add(Map.entry("_outputFormat", value));
        }

        private void unsupported(String name, String detail) {
            ProblemException problem = SearchQuery.invalid(name, detail);
            if (!lenient) {
                throw problem;
            }
            ignored.add(new SearchWarning(
                    "not-supported",
                    "parameter-ignored",
                    "A parameter was ignored. " + problem.problem().detail()));
        }
    }
}
