package health.countersign.fhirapi.search;

import static health.countersign.fhir.value.FhirReference.urlDecode;
import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.fhir.search.ChainedParameter;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.SearchException;
import health.countersign.fhir.search.SearchParameterFilter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A parsed search request (FHIR R4, 3.1.1).
 *
 * @param type the resource type; empty for all resources of a patient
 * @param chains the chained parameters, which are conditions on other resources
 * @param applied the parameters that were applied, in request order
 */
public record SearchQuery(
        Optional<String> type,
        List<Criterion> criteria,
        List<ChainedParameter> chains,
        SortOrder order,
        PageRequest page,
        List<IncludeParameter> includes,
        List<Map.Entry<String, String>> applied) {
    /** The name of the URL parameter that holds the position at which the next page starts. */
    static final String CURSOR = "_cursor";

    /**
     * The parameters that are accepted but ignored. {@code _format} is ignored because JSON is the only format. {@code
     * _pretty} is ignored because resources are returned with the formatting that their authors signed.
     */
    private static final Set<String> IGNORED = Set.of("_format", "_pretty");

    private static final String FORWARD = "_include";
    private static final String REVERSE = "_revinclude";

    /** Parses the parameters of a search one by one. */
    public static final class Parser {
        private final String type;
        private final boolean lenient;
        private final List<Criterion> criteria = new ArrayList<>();
        private final List<ChainedParameter> chains = new ArrayList<>();
        private final List<IncludeParameter> includes = new ArrayList<>();
        private final List<Map.Entry<String, String>> applied = new ArrayList<>();
        private final PageRequest.Parser page = new PageRequest.Parser();
        private SortOrder order = SortOrder.none();

        /**
         * Creates a parser for a search of one resource type.
         *
         * @param lenient whether the client asked for unknown parameters to be ignored instead of rejected
         */
        public Parser(String type, boolean lenient) {
            this.type = type;
            this.lenient = lenient;
        }

        public SearchQuery read(Iterable<Map.Entry<String, String>> parameters) {
            for (Map.Entry<String, String> parameter : parameters) {
                try {
                    if (read(parameter.getKey(), parameter.getValue())) {
                        applied.add(Map.entry(parameter.getKey(), parameter.getValue()));
                    } else if (!lenient) {
                        throw unknown(parameter.getKey());
                    }
                } catch (SearchException e) {
                    throw invalid(parameter.getKey(), e.getMessage());
                }
            }
            return new SearchQuery(Optional.of(type), criteria, chains, order, page.read(), includes, applied);
        }

        /** Parses one search parameter, and returns whether this server supports it. */
        private boolean read(String name, String value) {
            if (IGNORED.contains(name) || page.read(name, value)) {
                return true;
            }
            String plain = name.split(":", 2)[0];
            if (plain.equals(FORWARD) || plain.equals(REVERSE)) {
                includes.add(IncludeParameter.of(type, value, plain.equals(REVERSE)));
                return true;
            }
            if (name.equals("_sort")) {
                order = SortOrder.of(type, value);
                return true;
            }
            Optional<SearchParameterFilter> filter = SearchParameterFilter.of(type, name, value);
            filter.ifPresent(this::add);
            return filter.isPresent();
        }

        private void add(SearchParameterFilter filter) {
            if (filter instanceof ChainedParameter chain) {
                chains.add(chain);
            } else {
                criteria.add((Criterion) filter);
            }
        }

        private ProblemException unknown(String name) {
            String known = SearchParameterRegistry.r4().of(type).keySet().stream()
                    .sorted()
                    .collect(Collectors.joining(", "));
            String detail = name.contains(".") || name.startsWith("_has")
                    ? "Unsupported chained parameter. A chain must consist of reference parameters"
                            + " followed by a search parameter, as in patient.name or"
                            + " _has:Observation:patient:code. See /fhir/metadata."
                    : "Unknown search parameter. " + type + " supports _id, _lastUpdated, " + known + ".";
            return invalid(name, detail);
        }
    }

    /**
     * Returns the exception for an invalid search parameter. The name is untrusted input, so the message omits a name
     * that is too long or has unexpected characters.
     */
    public static ProblemException invalid(String name, String detail) {
        String shown = name.matches("[\\w:.-]{1,60}") ? "'" + name + "': " : "";
        return Problems.malformed(shown + detail);
    }

    /**
     * Returns a copy of this query with an additional parameter, so that the parameter appears in the paging links. Use
     * it for the parameters of a FHIR operation such as {@code $lastn}.
     */
    public SearchQuery with(String name, String value) {
        List<Map.Entry<String, String>> all = new ArrayList<>(applied);
        all.add(Map.entry(name, value));
        return new SearchQuery(type, criteria, chains, order, page, includes, all);
    }

    /**
     * Returns a copy of this query that also finds people whose names differ only in spaces, dashes or apostrophes.
     * Conditional writes must not use it, because they act on the match without a person's review.
     */
    public SearchQuery ignoringNameSeparators() {
        String searched = type.orElseThrow();
        return new SearchQuery(
                type,
                criteria.stream()
                        .map(criterion -> criterion.ignoringNameSeparators(searched))
                        .toList(),
                chains.stream()
                        .map(chain -> chain.ignoringNameSeparators(searched))
                        .toList(),
                order,
                page,
                includes,
                applied);
    }

    /** Returns whether the search has no conditions and so matches all resources of its type. */
    public boolean isUnfiltered() {
        return criteria.isEmpty() && chains.isEmpty();
    }

    public static boolean isIgnored(String name) {
        return IGNORED.contains(name);
    }

    /** Returns the applied parameters as a URL query string, without the cursor. */
    public String text() {
        return text(applied);
    }

    public static String text(List<Map.Entry<String, String>> parameters) {
        return parameters.stream()
                .filter(parameter -> !parameter.getKey().equals(CURSOR))
                .map(parameter -> URLEncoder.encode(parameter.getKey(), UTF_8) + "="
                        + URLEncoder.encode(parameter.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** Parses a URL query string. Parts that are not of the form name=value are omitted. */
    public static List<Map.Entry<String, String>> parameters(String query) {
        return Arrays.stream(query.split("&", -1))
                .filter(part -> part.indexOf('=') > 0)
                .map(part -> part.split("=", 2))
                .map(part -> Map.entry(urlDecode(part[0]), urlDecode(part[1])))
                .toList();
    }

    /** Splits a path relative to the base URL of this server into decoded segments. */
    public static List<String> path(String path) {
        return Stream.of(path.split("/", -1))
                .filter(part -> !part.isEmpty())
                .map(part -> urlDecode(part.replace("+", "%2B")))
                .toList();
    }

    public static List<String> list(String value) {
        return Arrays.stream(value.split(",", -1)).map(String::strip).toList();
    }
}
