package health.countersign.store.engine;

import health.countersign.domain.BoundedMap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The results of small queries that one transaction repeats. No other writer can change what a transaction sees, so a
 * result stays valid until the transaction itself writes to a table of the query. The schema has no triggers or
 * cascades that write to other tables.
 */
final class TransactionQueryCache {

    private static final int MAX_RESULTS_PER_QUERY = 1_000;
    private static final Pattern WRITE = Pattern.compile("\\s*(?:INSERT INTO|UPDATE|DELETE FROM) ([a-z_]+)(?:\\s|$)");

    /** The table that each statement writes. It is empty, which matches every query, if the table is unknown. */
    private final Map<String, String> writtenTables = new HashMap<>();

    private final Map<String, Map<List<Object>, List<?>>> results = new HashMap<>();
    private boolean inTransaction;

    void begin() {
        clear();
        inTransaction = true;
    }

    void end() {
        clear();
        inTransaction = false;
    }

    void clear() {
        results.clear();
    }

    @SuppressWarnings("unchecked") // A query is always mapped to the same type.
    <T> List<T> get(String sql, Object[] arguments, Supplier<List<T>> query) {
        if (!inTransaction) {
            return query.get();
        }
        return (List<T>) results.computeIfAbsent(sql, first -> BoundedMap.lru(MAX_RESULTS_PER_QUERY))
                .computeIfAbsent(Arrays.asList(arguments), first -> List.copyOf(query.get()));
    }

    /** Discards the results that a statement could change. */
    void onWrite(String sql) {
        if (!results.isEmpty()) {
            String table = writtenTables.computeIfAbsent(sql, TransactionQueryCache::writtenTable);
            results.keySet().removeIf(query -> query.contains(table));
        }
    }

    private static String writtenTable(String sql) {
        Matcher write = WRITE.matcher(sql);
        return write.lookingAt() ? write.group(1) : "";
    }
}
