package health.countersign.lab.canary;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.leak.ResourceTable;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads {@code tables.txt}, which states how the canary test decodes the values of each database table. */
final class TableCoverage {
    /** The ways in which a table stores its values. {@code tables.txt} describes each. */
    enum Encoding {
        PLAIN,
        BODY,
        CHANGE,
        EVENTS,
        JOURNAL
    }

    private static final Map<String, Encoding> ENCODINGS = new HashMap<>();

    static {
        for (List<String> row : ResourceTable.rows(TableCoverage.class, "tables.txt")) {
            Encoding encoding = Encoding.valueOf(row.get(1).toUpperCase(Locale.ROOT));
            row.stream().skip(2).forEach(table -> ENCODINGS.put(row.get(0) + "." + table, encoding));
        }
    }

    private TableCoverage() {}

    /** Returns the names of the covered tables, such as {@code view.entries}. */
    static Set<String> tables() {
        return Set.copyOf(ENCODINGS.keySet());
    }

    /**
     * Returns the encoding of a table.
     *
     * @throws AssertionError if the table is not covered
     */
    static Encoding of(String database, String table) {
        assertThat(ENCODINGS.containsKey(database + "." + table))
                .as("the table %s.%s is not covered; add it to tables.txt", database, table)
                .isTrue();
        return ENCODINGS.get(database + "." + table);
    }
}
