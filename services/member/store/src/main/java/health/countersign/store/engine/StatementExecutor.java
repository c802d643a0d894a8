package health.countersign.store.engine;

import health.countersign.platform.operations.WorkCounter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs prepared statements on one connection, and caches them. On PostgreSQL, statements can also be queued, so that
 * they share a round trip with the next statement. Not thread-safe.
 */
final class StatementExecutor {

    /** Consumes the rows of a query. */
    @FunctionalInterface
    interface ResultReader<T> {
        T read(ResultSet rows) throws SQLException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(StatementExecutor.class);

    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    /**
     * The queued statements with their arguments. After a failure they stay here until a rollback, so that no caller
     * can commit without them by ignoring the failure.
     */
    private final Map<String, Object[]> queued = new LinkedHashMap<>();

    StatementExecutor(Connection connection) {
        this.connection = connection;
    }

    /** Queues a statement. One that is already queued runs now, so that a loop cannot create ever longer texts. */
    void queue(String sql, Object... arguments) {
        if (queued.containsKey(sql)) {
            update(sql, arguments);
        } else {
            queued.put(sql, arguments);
        }
    }

    void discardQueued() {
        queued.clear();
    }

    <T> T query(String sql, Object[] arguments, ResultReader<T> reader) {
        String text = afterQueued(sql);
        try (ResultSet rows = queued.isEmpty()
                ? bind(text, arguments).executeQuery()
                : executeAll(text, arguments).getResultSet()) {
            return reader.read(rows);
        } catch (SQLException e) {
            throw handleFailure(text, e);
        }
    }

    /** Returns the number of changed rows. */
    int update(String sql, Object... arguments) {
        String text = afterQueued(sql);
        try {
            return queued.isEmpty()
                    ? bind(text, arguments).executeUpdate()
                    : executeAll(text, arguments).getUpdateCount();
        } catch (SQLException e) {
            throw handleFailure(text, e);
        }
    }

    /** Executes a statement for each row of arguments. */
    void updateEach(String sql, List<Object[]> rows) {
        if (rows.isEmpty()) {
            return;
        }
        if (!queued.isEmpty()) {
            update(sql, rows.get(0));
            updateEach(sql, rows.subList(1, rows.size()));
            return;
        }
        try {
            PreparedStatement statement = prepare(sql);
            for (Object[] arguments : rows) {
                bind(statement, 0, arguments);
                statement.addBatch();
            }
            statement.executeBatch();
        } catch (SQLException e) {
            throw handleFailure(sql, e);
        }
    }

    private String afterQueued(String sql) {
        return queued.isEmpty() ? sql : String.join(";", queued.keySet()) + ";" + sql;
    }

    /** Executes the queued statements and one more, and moves to the result of that last one. */
    private PreparedStatement executeAll(String text, Object[] arguments) throws SQLException {
        PreparedStatement statement = bind(text, arguments);
        statement.execute();
        for (int skipped = 0; skipped < queued.size(); skipped++) {
            statement.getMoreResults();
        }
        queued.clear();
        return statement;
    }

    private PreparedStatement bind(String text, Object[] arguments) throws SQLException {
        PreparedStatement statement = prepare(text);
        int bound = 0;
        for (Object[] earlier : queued.values()) {
            bind(statement, bound, earlier);
            bound += earlier.length;
        }
        bind(statement, bound, arguments);
        return statement;
    }

    private static void bind(PreparedStatement statement, int offset, Object[] arguments) throws SQLException {
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(offset + i + 1, arguments[i]);
        }
    }

    private PreparedStatement prepare(String sql) throws SQLException {
        WorkCounter.DATABASE_STATEMENTS.increment();
        PreparedStatement statement = prepared.get(sql);
        if (statement == null) {
            // The text has only placeholders for the values, so it contains no patient data.
            LOG.atTrace().addKeyValue("sql", sql).log("preparing a statement");
            statement = connection.prepareStatement(sql);
            prepared.put(sql, statement);
        }
        return statement;
    }

    /**
     * Converts an SQL failure to a store exception, and removes the failed prepared statement from the cache. Some
     * failures, such as a full disk, leave a statement permanently unusable, so the statement must be prepared again on
     * its next use.
     */
    private StoreException handleFailure(String sql, SQLException failure) {
        PreparedStatement broken = prepared.remove(sql);
        if (broken != null) {
            try {
                broken.close();
            } catch (SQLException onClosing) {
                failure.addSuppressed(onClosing);
            }
        }
        return StoreException.of(failure);
    }
}
