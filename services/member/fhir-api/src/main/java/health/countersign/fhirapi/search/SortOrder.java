package health.countersign.fhirapi.search;

import health.countersign.fhir.search.SearchException;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The order of search results: by the values of the sort parameters, then by arrival on this server. Resources without
 * a value sort last.
 */
record SortOrder(List<Key> keys) {
    private static final String LAST_UPDATED = "_lastUpdated";
    private static final Pattern VERSION = Pattern.compile("(\\d{1,19}) (\\d{1,9})");
    private static final String PRESENT_PREFIX = "-";

    /** One parameter of {@code _sort}. */
    record Key(SearchParameter parameter, boolean descending) {
        private String of(CurrentResourceVersion resource) {
            String least = resource.sortKey(parameter);
            if (least.isEmpty()) {
                return descending ? "" : "~";
            }
            return PRESENT_PREFIX + least;
        }

        private int compare(String one, String other) {
            return descending ? other.compareTo(one) : one.compareTo(other);
        }
    }

    static SortOrder none() {
        return new SortOrder(List.of());
    }

    static SortOrder of(String type, String value) {
        return new SortOrder(SearchQuery.list(value).stream()
                .map(text -> {
                    boolean descending = text.startsWith("-");
                    String name = descending ? text.substring(1) : text;
                    return SearchParameterRegistry.r4()
                            .find(type, name)
                            .map(parameter -> new Key(parameter, descending))
                            .orElseThrow(() -> new SearchException("The value must be a comma-separated list of " + type
                                    + " search parameters. Prefix a parameter with '-' for descending order."));
                })
                .toList());
    }

    /**
     * Returns whether the resources can stay in the order in which the database returns them. This is the case if the
     * search requests no sort order, or sorts only by {@code _lastUpdated}.
     */
    boolean isByChange() {
        return keys.isEmpty()
                || (keys.size() == 1 && keys.get(0).parameter().name().equals(LAST_UPDATED));
    }

    boolean descending() {
        return !keys.isEmpty() && keys.get(0).descending();
    }

    /** Returns the unique position of a resource in this order. */
    Cursor cursor(CurrentResourceVersion resource) {
        List<String> position = new ArrayList<>();
        keys.forEach(key -> position.add(key.of(resource)));
        position.add(resource.version().text());
        return new Cursor(position);
    }

    /** Returns the sort key if there is exactly one. */
    Optional<Key> singleKey() {
        return keys.size() == 1 ? Optional.of(keys.get(0)) : Optional.empty();
    }

    /** Extracts the resource version from a paging cursor, where it is stored after the sort keys. */
    Version version(Cursor position) {
        Matcher version = VERSION.matcher(position.keys().get(position.keys().size() - 1));
        if (position.keys().size() != keys.size() + 1 || !version.matches()) {
            throw Cursor.wrongSearch();
        }
        try {
            return new Version(Long.parseLong(version.group(1)), Integer.parseInt(version.group(2)));
        } catch (NumberFormatException tooLarge) {
            throw Cursor.wrongSearch();
        }
    }

    /**
     * Returns the value of the primary sort key that is stored in the cursor. Returns empty if the resource at the
     * cursor has no value for that key.
     */
    static Optional<String> value(Cursor position) {
        String key = position.keys().get(0);
        return key.startsWith(PRESENT_PREFIX) ? Optional.of(key.substring(PRESENT_PREFIX.length())) : Optional.empty();
    }

    Comparator<Cursor> comparator() {
        return this::compare;
    }

    private int compare(Cursor one, Cursor other) {
        if (one.keys().size() != keys.size() + 1 || other.keys().size() != keys.size() + 1) {
            throw Cursor.wrongSearch();
        }
        for (int i = 0; i < keys.size(); i++) {
            int order = keys.get(i).compare(one.keys().get(i), other.keys().get(i));
            if (order != 0) {
                return order;
            }
        }
        int last = keys.size();
        return one.keys().get(last).compareTo(other.keys().get(last));
    }
}
