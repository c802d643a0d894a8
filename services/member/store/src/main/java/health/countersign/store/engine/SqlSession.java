package health.countersign.store.engine;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.platform.operations.WorkCounter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A database connection with a cache of prepared statements. Not thread-safe. */
public final class SqlSession implements AutoCloseable {
    /** Maps one row of a result set. */
    @FunctionalInterface
    public interface RowMapper<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final Connection connection;
    private static final String ROLLBACK = "ROLLBACK";
    private static final int MAX_CACHED_ROWS = 20_000;
    private static final int MAX_IN_LIST = 64;
    private static final int MAX_ARRAY_LENGTH = 2_000;

    private final KeyCipher keyCipher;

    private final boolean postgres;
    private final TransactionQueryCache repeated = new TransactionQueryCache();
    private final Map<List<Object>, Object> rowCache = BoundedMap.lru(MAX_CACHED_ROWS);
    private final StatementExecutor statements;
    private boolean writing;
    private ReadMeter meter = ReadMeter.NONE;
    private Optional<SiteId> site = Optional.empty();

    public SqlSession(Connection connection) {
        this(connection, KeyCipher.NONE);
    }

    SqlSession(Connection connection, KeyCipher keyCipher) {
        this(connection, keyCipher, false);
    }

    private SqlSession(Connection connection, KeyCipher keyCipher, boolean postgres) {
        this.postgres = postgres;
        this.keyCipher = keyCipher;
        this.connection = connection;
        this.statements = new StatementExecutor(connection);
    }

    /** Creates a session that saves round trips with arrays and queued statements. */
    static SqlSession onPostgres(Connection connection, KeyCipher keyCipher) {
        return new SqlSession(connection, keyCipher, true);
    }

    /** Returns the cipher for the columns that hold secret keys. */
    public KeyCipher keyCipher() {
        return keyCipher;
    }

    Connection connection() {
        return connection;
    }

    /** Returns the site to whose rows the queries are limited, or empty if they see all rows. */
    public Optional<SiteId> site() {
        return site;
    }

    /** Runs some work whose queries see only the rows of a site, or all rows if the site is empty. */
    public <T> T asSite(Optional<SiteId> reader, Function<SqlSession, T> work) {
        Optional<SiteId> before = site;
        setSite(reader);
        try {
            return work.apply(this);
        } finally {
            setSite(before);
        }
    }

    private void setSite(Optional<SiteId> next) {
        if (!next.equals(site)) {
            repeated.clear();
            site = next;
        }
    }

    private <T> T query(String sql, Object[] arguments, StatementExecutor.ResultReader<T> reader) {
        meter.onQuery();
        if (site.isEmpty()) {
            return statements.query(sql, arguments, reader);
        }
        SiteRowFilter.FilteredQuery filtered = SiteRowFilter.apply(sql);
        return statements.query(filtered.sql(), filtered.arguments(site.get(), arguments), reader);
    }

    /** Returns the meter of the current read. */
    public ReadMeter meter() {
        return meter;
    }

    /** Runs some work, and reports its progress to a meter. */
    public <T> T withMeter(ReadMeter workMeter, Function<SqlSession, T> work) {
        meter = workMeter;
        try {
            return work.apply(this);
        } finally {
            meter = ReadMeter.NONE;
        }
    }

    /**
     * Returns a mapper that reports its rows to the {@link #meter}. Use it for every query whose result grows with a
     * card.
     *
     * @param kind see {@link ReadMeter#onRows}
     */
    public <T> RowMapper<T> metered(CardId card, String kind, RowMapper<T> mapper) {
        AtomicInteger rows = new AtomicInteger();
        return row -> {
            meter.onRows(card, kind, rows.incrementAndGet());
            return mapper.read(row);
        };
    }

    /** Returns all rows in the order of the query. */
    public <T> List<T> list(String sql, RowMapper<T> row, Object... arguments) {
        return query(sql, arguments, rows -> {
            List<T> list = new ArrayList<>();
            while (rows.next()) {
                list.add(row.read(rows));
            }
            return list;
        });
    }

    /**
     * Works like {@link #list} for a frequent query that starts from one key, so that its best plan does not depend on
     * the arguments. In a growing store, PostgreSQL would plan it on every call, which costs more than running it.
     */
    public <T> List<T> listByKey(String sql, RowMapper<T> row, Object... arguments) {
        if (!postgres) {
            return list(sql, row, arguments);
        }
        statements.queue("SET LOCAL plan_cache_mode = force_generic_plan");
        List<T> rows = list(sql, row, arguments);
        statements.queue("SET LOCAL plan_cache_mode TO DEFAULT");
        return rows;
    }

    /**
     * Runs a query for many values with few statements, and returns the rows of all of them. The rows of any one value
     * are in the order of the query.
     *
     * @param sql a query with the condition {@code IN (%s)}, which must follow all other placeholders
     * @param values the distinct values of that list
     */
    public <T> List<T> listIn(String sql, RowMapper<T> row, List<?> values, Object... arguments) {
        List<T> rows = new ArrayList<>();
        for (List<?> chunk : chunks(values, postgres ? MAX_ARRAY_LENGTH : MAX_IN_LIST)) {
            List<Object> all = new ArrayList<>(Arrays.asList(arguments));
            if (postgres && chunk.size() > 1) {
                all.add(PostgresArrays.of(connection, chunk));
                rows.addAll(list(sql.replace("IN (%s)", "= ANY (?)"), row, all.toArray()));
                continue;
            }
            // Repeat a value until the length is a power of two, so that only a few statements must be prepared.
            int length = Integer.highestOneBit(2 * chunk.size() - 1);
            all.addAll(chunk);
            all.addAll(Collections.nCopies(length - chunk.size(), chunk.get(0)));
            rows.addAll(list(sql.replace("%s", "?" + ", ?".repeat(length - 1)), row, all.toArray()));
        }
        return rows;
    }

    private static <T> List<List<T>> chunks(List<T> all, int size) {
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < all.size(); from += size) {
            chunks.add(all.subList(from, Math.min(from + size, all.size())));
        }
        return chunks;
    }

    /**
     * Works like {@link #list} for a query that a transaction is likely to repeat. The result is reused until the
     * transaction ends or writes to a table of the query. The rows must be few, small and immutable.
     */
    public <T> List<T> listRepeated(String sql, RowMapper<T> row, Object... arguments) {
        return repeated.get(sql, arguments, () -> list(sql, row, arguments));
    }

    /** Works like {@link #listRepeated} for a query with at most one row. */
    public <T> Optional<T> oneRepeated(String sql, RowMapper<T> row, Object... arguments) {
        List<T> rows = listRepeated(sql, row, arguments);
        return rows.isEmpty() ? Optional.empty() : Optional.of(rows.get(0));
    }

    /** Returns all rows as a map. The keys must be unique. */
    public <K, V> Map<K, V> map(String sql, RowMapper<K> key, RowMapper<V> value, Object... arguments) {
        return list(sql, row -> Map.entry(key.read(row), value.read(row)), arguments).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the first row, if any. */
    public <T> Optional<T> one(String sql, RowMapper<T> row, Object... arguments) {
        return query(sql, arguments, rows -> rows.next() ? Optional.ofNullable(row.read(rows)) : Optional.empty());
    }

    /**
     * Returns the first row of the query. If a row is found, it is cached for later calls. Use this method only for
     * rows that are never changed or deleted.
     */
    @SuppressWarnings("unchecked") // the cast is safe: a given SQL query is always mapped to the same type
    public <T> Optional<T> oneCached(String sql, RowMapper<T> row, Object... arguments) {
        List<Object> cacheKey =
                Stream.concat(Stream.of(sql, site), Stream.of(arguments)).toList();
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
        repeated.onWrite(sql);
        return statements.update(sql, arguments);
    }

    /**
     * Executes a statement whose result is not needed. In a write transaction on PostgreSQL, it is sent together with
     * the next statement, so its failure can be reported later in the same write.
     */
    public void queueUpdate(String sql, Object... arguments) {
        if (postgres && writing) {
            repeated.onWrite(sql);
            statements.queue(sql, arguments);
        } else {
            update(sql, arguments);
        }
    }

    /**
     * Runs part of a write in a savepoint, so that a failure rolls back only that part. Must be called inside a write
     * transaction.
     */
    public <T> T inSavepoint(Supplier<T> part) {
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
            throw e;
        }
    }

    /** Executes a statement that begins or ends a transaction or a savepoint. */
    void control(String sql) {
        track(sql);
        statements.update(sql);
    }

    /** Works like {@link #control}, but may send the statement together with the next one. */
    void queueControl(String sql) {
        track(sql);
        if (postgres) {
            statements.queue(sql);
        } else {
            statements.update(sql);
        }
    }

    private void track(String control) {
        if (control.startsWith(ROLLBACK)) {
            statements.discardQueued();
            rowCache.clear();
            repeated.clear();
        }
        if (control.startsWith("BEGIN")) {
            writing = true;
            repeated.begin();
        } else if (control.equals("COMMIT") || control.equals(ROLLBACK)) {
            writing = false;
            repeated.end();
        }
    }

    /** Executes a statement as a batch, once for each row of arguments. */
    public void updateEach(String sql, List<Object[]> rows) {
        repeated.onWrite(sql);
        statements.updateEach(sql, rows);
    }

    /**
     * Inserts many rows, on PostgreSQL with a single {@linkplain #queueUpdate queued} statement. With {@code ON
     * CONFLICT DO UPDATE}, the rows must have distinct keys.
     *
     * @param sql the {@code INSERT} of one row, whose {@code VALUES} list has all placeholders, and no parentheses
     * @param rows strings, integers or byte arrays; only strings may be null
     */
    public void insertAll(String sql, List<Object[]> rows) {
        if (rows.size() == 1) {
            queueUpdate(sql, rows.get(0));
        } else if (postgres) {
            chunks(rows, MAX_ARRAY_LENGTH)
                    .forEach(chunk -> queueUpdate(
                            PostgresArrays.insertFromArrays(sql, "SELECT"), PostgresArrays.columns(connection, chunk)));
        } else {
            updateEach(sql, rows);
        }
    }

    /**
     * Works like {@link #insertAll} for rows whose keys the table cannot contain yet. Equal rows are inserted once.
     * PostgreSQL then saves an index lookup and a log record for each row, compared with {@code ON CONFLICT}.
     *
     * @param onConflict the clause to append if the rows are inserted one by one
     */
    public void insertNew(String sql, String onConflict, List<Object[]> rows) {
        if (postgres && rows.size() > 1) {
            queueUpdate(
                    PostgresArrays.insertFromArrays(sql, "SELECT DISTINCT"), PostgresArrays.columns(connection, rows));
        } else {
            insertAll(sql + onConflict, rows);
        }
    }

    /** Runs the work on one consistent snapshot of the store. */
    public <T> T inSnapshot(Function<SqlSession, T> work) {
        WorkCounter.DATABASE_TRANSACTIONS.increment();
        try {
            connection.setAutoCommit(false);
            repeated.begin();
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
        statements.discardQueued();
        repeated.end();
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
}
