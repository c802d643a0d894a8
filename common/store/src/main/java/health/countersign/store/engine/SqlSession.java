package health.countersign.store.engine;

import health.countersign.domain.BoundedMap;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A database connection with a cache of prepared statements. Not thread-safe. */
public final class SqlSession implements AutoCloseable {
    /** Maps one row of a result set. */
    @FunctionalInterface
    public interface RowMapper<T> {
        T read(ResultSet row) throws SQLException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(SqlSession.class);

    private final Connection connection;
    private static final String ROLLBACK = "ROLLBACK";
    private static final int MAX_CACHED_ROWS = 20_000;
    private static final int MAX_IN_LIST = 64;

    private final KeyCipher keyCipher;
    private final PendingWrites pendingWrites;
    private final Map<List<Object>, Object> rowCache = BoundedMap.lru(MAX_CACHED_ROWS);
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    public SqlSession(Connection connection) {
        this(connection, KeyCipher.NONE);
    }

    SqlSession(Connection connection, KeyCipher keyCipher) {
        this(connection, keyCipher, new PendingWrites(false));
    }

    /**
     * Creates a session that records its writes.
     *
     * @param pendingWrites receives every write of this session
     */
    SqlSession(Connection connection, KeyCipher keyCipher, PendingWrites pendingWrites) {
        this.keyCipher = keyCipher;
        this.connection = connection;
        this.pendingWrites = pendingWrites;
    }

    /** Returns the cipher for the columns that hold secret keys. */
    public KeyCipher keyCipher() {
        return keyCipher;
    }

    PendingWrites pendingWrites() {
        return pendingWrites;
    }

    Connection connection() {
        return connection;
    }

    /** Returns all rows in the order of the query. */
    public <T> List<T> list(String sql, RowMapper<T> row, Object... arguments) {
        try (ResultSet rows = prepareAndBind(sql, arguments).executeQuery()) {
            List<T> list = new ArrayList<>();
            while (rows.next()) {
                list.add(row.read(rows));
            }
            return list;
        } catch (SQLException e) {
            throw handleFailure(sql, e);
        }
    }

    /**
     * Runs a query for many values with few statements, and returns the rows of all of them. The rows of any one value
     * are in the order of the query.
     *
     * @param sql a query with {@code %s} in place of an {@code IN} list, which must follow all other placeholders
     * @param values the distinct values of that list
     */
    public <T> List<T> listIn(String sql, RowMapper<T> row, List<?> values, Object... arguments) {
        List<T> rows = new ArrayList<>();
        for (int from = 0; from < values.size(); from += MAX_IN_LIST) {
            List<?> chunk = values.subList(from, Math.min(from + MAX_IN_LIST, values.size()));
            // Repeat a value until the length is a power of two, so that only a few statements must be prepared.
            int length = Integer.highestOneBit(2 * chunk.size() - 1);
            List<Object> all = new ArrayList<>(Arrays.asList(arguments));
            all.addAll(chunk);
            all.addAll(Collections.nCopies(length - chunk.size(), chunk.get(0)));
            rows.addAll(list(sql.replace("%s", "?" + ", ?".repeat(length - 1)), row, all.toArray()));
        }
        return rows;
    }

    /** Returns all rows as a map. The keys must be unique. */
    public <K, V> Map<K, V> map(String sql, RowMapper<K> key, RowMapper<V> value, Object... arguments) {
        return list(sql, row -> Map.entry(key.read(row), value.read(row)), arguments).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the first row, if any. */
    public <T> Optional<T> one(String sql, RowMapper<T> row, Object... arguments) {
        try (ResultSet rows = prepareAndBind(sql, arguments).executeQuery()) {
            return rows.next() ? Optional.ofNullable(row.read(rows)) : Optional.empty();
        } catch (SQLException e) {
            throw handleFailure(sql, e);
        }
    }

    /**
     * Returns the first row of the query. If a row is found, it is cached for later calls. Use this method only for
     * rows that are never changed or deleted.
     */
    @SuppressWarnings("unchecked") // the cast is safe: a given SQL query is always mapped to the same type
    public <T> Optional<T> oneCached(String sql, RowMapper<T> row, Object... arguments) {
        List<Object> cacheKey =
                Stream.concat(Stream.of(sql), Stream.of(arguments)).toList();
        T cached = (T) rowCache.get(cacheKey);
        if (cached == null) {
            cached = one(sql, row, arguments).orElse(null);
            if (cached != null) {
                rowCache.put(cacheKey, cached);
            }
        }
        return Optional.ofNullable(cached);
    }

    /** Returns whether a row exists, and caches a positive result. Use this only for rows that are never deleted. */
    public boolean existsCached(String sql, Object... arguments) {
        return oneCached(sql, row -> true, arguments).isPresent();
    }

    public boolean exists(String sql, Object... arguments) {
        return one(sql, row -> true, arguments).isPresent();
    }

    public boolean hasTable(String name) {
        try (ResultSet tables = connection.getMetaData().getTables(null, connection.getSchema(), name, null)) {
            return tables.next();
        } catch (SQLException e) {
            throw StoreException.of(e);
        }
    }

    /** Executes a statement and returns the number of changed rows. */
    public int update(String sql, Object... arguments) {
        int rows = execute(sql, arguments);
        if (rows > 0) {
            pendingWrites.add(sql, arguments);
        }
        return rows;
    }

    /**
     * Runs part of a write in a savepoint, so that a failure rolls back only that part. Must be called inside a write
     * transaction.
     */
    public <T> T inSavepoint(Supplier<T> part) {
        int before = pendingWrites.size();
        control("SAVEPOINT part");
        try {
            T result = part.get();
            control("RELEASE part");
            return result;
        } catch (StoreException fatal) {
            throw fatal;
        } catch (RuntimeException e) {
            control("ROLLBACK TO part");
            control("RELEASE part");
            pendingWrites.truncate(before);
            throw e;
        }
    }

    /** Executes a statement that begins or ends a transaction or a savepoint. */
    void control(String sql) {
        if (sql.startsWith(ROLLBACK)) {
            rowCache.clear();
        }
        execute(sql);
    }

    private int execute(String sql, Object... arguments) {
        try {
            return prepareAndBind(sql, arguments).executeUpdate();
        } catch (SQLException e) {
            throw handleFailure(sql, e);
        }
    }

    /** Executes a statement as a batch, once for each row of arguments. */
    public void updateEach(String sql, List<Object[]> rows) {
        executeEach(sql, rows);
        rows.forEach(arguments -> pendingWrites.add(sql, arguments));
    }

    /**
     * Executes a batch of statements against the access audit log, and requests a database commit. Other writes can be
     * recovered from the store's journal file, but audit log writes bypass that file. They are therefore durable only
     * after a commit.
     */
    public void updateAuditLog(String sql, List<Object[]> rows) {
        executeEach(sql, rows);
        pendingWrites.requireCommit();
    }

    private void executeEach(String sql, List<Object[]> rows) {
        try {
            PreparedStatement statement = prepare(sql);
            for (Object[] arguments : rows) {
                bind(statement, arguments);
                statement.addBatch();
            }
            statement.executeBatch();
        } catch (SQLException e) {
            throw handleFailure(sql, e);
        }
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

    /** Runs the work on one consistent snapshot of the store. */
    public <T> T inSnapshot(Function<SqlSession, T> work) {
        try {
            connection.setAutoCommit(false);
            T result = work.apply(this);
            end();
            return result;
        } catch (SQLException e) {
            throw StoreException.of(e);
        } catch (RuntimeException e) {
            endAfter(e);
            throw e;
        }
    }

    private void end() throws SQLException {
        connection.rollback();
        connection.setAutoCommit(true);
    }

    /**
     * Ends the transaction after a failure. If ending it fails too, that second exception is suppressed, because the
     * original one is more informative.
     */
    private void endAfter(RuntimeException failure) {
        try {
            end();
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw StoreException.of(e);
        }
    }

    private PreparedStatement prepareAndBind(String sql, Object... arguments) throws SQLException {
        PreparedStatement statement = prepare(sql);
        bind(statement, arguments);
        return statement;
    }

    private PreparedStatement prepare(String sql) throws SQLException {
        PreparedStatement statement = prepared.get(sql);
        if (statement == null) {
            // The text has only placeholders for the values, so it contains no patient data.
            LOG.atTrace().addKeyValue("sql", sql).log("preparing a statement");
            statement = connection.prepareStatement(sql);
            prepared.put(sql, statement);
        }
        return statement;
    }

    private static void bind(PreparedStatement statement, Object... arguments) throws SQLException {
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, arguments[i]);
        }
    }
}
