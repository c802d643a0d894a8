package health.countersign.server;

import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the steps of SQLite's query plans that can read a whole table. A store has no statistics, so a small store gets
 * the same plans as a large one.
 */
final class SqlitePlanInspector implements AutoCloseable {
    private static final Pattern STEP = Pattern.compile("(?:SCAN|SEARCH) (\\w+)(?:.* INDEX (\\w+))?.*");

    /** An equality condition on a column whose value identifies a card, a change, a resource or a request. */
    private static final Pattern SELECTIVE =
            Pattern.compile("(?<!ANY)[( ](card|other|change_id|transaction_id|seq|rowid"
                    + "|ord|other_ord|name|everywhere|key|digest|hash|file)=\\?");

    private final SqlSession session;
    private final Set<String> smallTables;
    private final List<String> partialIndexes;

    /**
     * Opens a store.
     *
     * @param smallTables the tables that any statement may read completely
     */
    SqlitePlanInspector(ReadModelDatabaseSettings.File store, Set<String> smallTables) throws SQLException {
        this.session = new SqlSession(DriverManager.getConnection("jdbc:sqlite:" + store.file()));
        this.smallTables = Set.copyOf(smallTables);
        session.update("ATTACH DATABASE ? AS audit", store.auditLogFile().toString());
        this.partialIndexes = session.list(
                "SELECT name FROM (SELECT * FROM main.sqlite_schema UNION ALL SELECT * FROM audit.sqlite_schema)"
                        + " WHERE type = 'index' AND sql LIKE '%WHERE%'",
                row -> row.getString(1));
    }

    /** Returns the steps that read a large table without a selective condition and without a partial index. */
    List<String> wideSteps(String sql) {
        Object[] unknownValues =
                new Object[(int) sql.chars().filter(letter -> letter == '?').count()];
        return session.list("EXPLAIN QUERY PLAN " + sql, row -> row.getString("detail"), unknownValues).stream()
                .filter(step -> isWide(sql, step))
                .toList();
    }

    private boolean isWide(String sql, String step) {
        Matcher access = STEP.matcher(step);
        if (!access.matches() || step.contains("CONSTANT ROW") || smallTables.contains(table(sql, access.group(1)))) {
            return false;
        }
        // To build an automatic index, SQLite reads the whole table.
        return step.contains("AUTOMATIC")
                || !(SELECTIVE.matcher(step).find() || partialIndexes.contains(access.group(2)));
    }

    private static String table(String sql, String alias) {
        Matcher declaration =
                Pattern.compile("(?:FROM|JOIN) (\\w+) " + alias + "\\b").matcher(sql);
        return declaration.find() ? declaration.group(1) : alias;
    }

    @Override
    public void close() {
        session.close();
    }
}
