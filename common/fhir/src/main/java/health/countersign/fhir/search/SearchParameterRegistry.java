package health.countersign.fhir.search;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The search parameters of each FHIR resource type, loaded from {@code search.txt} next to this class. */
public final class SearchParameterRegistry {
    private static final SearchParameterRegistry R4 = load();
    private static final int CELLS = 4;
    /** The parameters that all types share. They search resource metadata instead of content. */
    private static final Map<String, SearchParameter> COMMON = Map.of(
            IndexedSearchValues.ID,
                    new SearchParameter(IndexedSearchValues.ID, SearchParamType.TOKEN, List.of(), List.of()),
            IndexedSearchValues.LAST_UPDATED,
                    new SearchParameter(IndexedSearchValues.LAST_UPDATED, SearchParamType.DATE, List.of(), List.of()));

    private final Map<String, Map<String, SearchParameter>> types;

    private SearchParameterRegistry(Map<String, Map<String, SearchParameter>> types) {
        this.types = types;
    }

    /** Returns the registry for FHIR R4. */
    public static SearchParameterRegistry r4() {
        return R4;
    }

    /** Returns the searchable resource types. */
    public Set<String> types() {
        return types.keySet();
    }

    /**
     * Returns a resource type's search parameters by name, excluding {@code _id} and {@code _lastUpdated}. The result
     * is empty for an unknown type.
     */
    public Map<String, SearchParameter> of(String type) {
        return types.getOrDefault(type, Map.of());
    }

    public Optional<SearchParameter> find(String type, String name) {
        return Optional.ofNullable(COMMON.getOrDefault(name, of(type).get(name)));
    }

    private static SearchParameterRegistry load() {
        Map<String, Map<String, SearchParameter>> types = new LinkedHashMap<>();
        try (BufferedReader file = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(SearchParameterRegistry.class.getResourceAsStream("search.txt")),
                StandardCharsets.UTF_8))) {
            file.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> add(types, line));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SearchParameterRegistry(types);
    }

    private static void add(Map<String, Map<String, SearchParameter>> types, String line) {
        String[] cells = line.strip().split(" +", -1);
        if (cells.length != CELLS && cells.length != CELLS + 1) {
            throw new IllegalArgumentException("a row of the search parameter table must have " + CELLS
                    + " columns, optionally followed by target resource types; invalid row: " + line);
        }
        SearchParameter parameter = new SearchParameter(
                cells[1],
                SearchParamType.of(cells[2]),
                Arrays.stream(cells[3].split("\\|", -1)).map(ElementPath::of).toList(),
                cells.length > CELLS ? List.of(cells[CELLS].split(",", -1)) : List.of());
        types.computeIfAbsent(cells[0], type -> new LinkedHashMap<>()).put(parameter.name(), parameter);
    }
}
