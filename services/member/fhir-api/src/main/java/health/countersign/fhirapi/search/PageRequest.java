package health.countersign.fhirapi.search;

import health.countersign.fhir.ResourceSubsetter;
import health.countersign.fhir.search.SearchException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The options that select which page of a search is returned, and which elements of each resource.
 *
 * @param count the number of resources per page; 0 requests only the total number of matches
 * @param after the cursor of the last resource on the previous page
 * @param subset the elements of each resource to return
 */
public record PageRequest(int count, Optional<Cursor> after, Total total, ResourceSubsetter subset) {
    private static final int DEFAULT_COUNT = 100;
    static final int MAX_COUNT = 1_000;

    /** The values of {@code _total}, which says how much the client needs the number of matches. */
    public enum Total {
        NONE,
        ESTIMATE,
        ACCURATE
    }

    /** Returns a request for the first page with default options. */
    public static PageRequest first() {
        return new Parser().read();
    }

    /** Parses the paging parameters. Rejects any other parameter that {@code isAllowed} does not accept. */
    public static PageRequest of(List<Map.Entry<String, String>> parameters, Predicate<String> isAllowed) {
        Parser parser = new Parser();
        for (Map.Entry<String, String> parameter : parameters) {
            String name = parameter.getKey();
            try {
                if (!parser.read(name, parameter.getValue()) && !isAllowed.test(name) && !SearchQuery.isIgnored(name)) {
                    throw new SearchException("This parameter is not supported for this request.");
                }
            } catch (SearchException e) {
                throw SearchQuery.invalid(name, e.getMessage());
            }
        }
        return parser.read();
    }

    /** Parses {@code _summary} and {@code _elements} for a read of a single resource. Other parameters are ignored. */
    public static ResourceSubsetter subset(List<Map.Entry<String, String>> parameters) {
        return of(
                        parameters.stream()
                                .filter(parameter ->
                                        Set.of("_summary", "_elements").contains(parameter.getKey()))
                                .toList(),
                        name -> false)
                .subset();
    }

    /** Parses the paging and subsetting parameters of a search. */
    static final class Parser {
        private int count = DEFAULT_COUNT;
        private Optional<Cursor> after = Optional.empty();
        private Total total = Total.ESTIMATE;
        private boolean onlyCount;
        private final Set<String> elements = new HashSet<>();
        private ResourceSubsetter.Summary summary = ResourceSubsetter.Summary.FALSE;

        boolean read(String name, String value) {
            switch (name) {
                case "_count" -> count = count(value);
                case SearchQuery.CURSOR -> after = Optional.of(Cursor.read(value));
                case "_total" -> total = total(value, "accurate");
                // The fhirpy client sends this parameter of the Aidbox server to count matches.
                case "_totalMethod" -> total = total(value, "count");
                case "_elements" -> elements.addAll(SearchQuery.list(value));
                case "_summary" -> summary(value);
                default -> {
                    return false;
                }
            }
            return true;
        }

        private void summary(String value) {
            if (oneOf(value, List.of("count", "true", "false", "data", "text")) == 0) {
                onlyCount = true;
            } else {
                summary = ResourceSubsetter.Summary.valueOf(value.toUpperCase(Locale.ROOT));
            }
        }

        private static Total total(String value, String accurate) {
            return List.of(Total.values()).get(oneOf(value, List.of("none", "estimate", accurate)));
        }

        private static int oneOf(String value, List<String> values) {
            int index = values.indexOf(value);
            if (index < 0) {
                throw new SearchException("The value must be one of " + String.join(", ", values) + ".");
            }
            return index;
        }

        private static int count(String value) {
            if (!value.matches("\\d{1,9}")) {
                throw new SearchException("The value must be a non-negative integer.");
            }
            return Math.min(MAX_COUNT, Integer.parseInt(value));
        }

        PageRequest read() {
            return new PageRequest(onlyCount ? 0 : count, after, total, new ResourceSubsetter(summary, elements));
        }
    }
}
