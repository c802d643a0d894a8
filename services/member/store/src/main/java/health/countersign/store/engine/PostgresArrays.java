package health.countersign.store.engine;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;

/** Passes many values to PostgreSQL as arrays, so that the server plans and starts only one statement for them. */
final class PostgresArrays {

    private static final String VALUES = " VALUES (";

    private PostgresArrays() {}

    /**
     * Rewrites the {@code INSERT} of one row, so that each placeholder takes an array with a value for every row.
     *
     * @param sql a statement whose {@code VALUES} list has all placeholders, and no parentheses
     * @param select the keywords that replace {@code VALUES}
     */
    static String insertFromArrays(String sql, String select) {
        int start = sql.indexOf(VALUES);
        int end = sql.indexOf(')', start);
        String columns = sql.substring(start + VALUES.length(), end).replace("?", "unnest(?)");
        return sql.substring(0, start) + " " + select + " " + columns + sql.substring(end + 1);
    }

    /** Returns one array for each column of the rows. */
    static Object[] columns(Connection connection, List<Object[]> rows) {
        return IntStream.range(0, rows.get(0).length)
                .mapToObj(column ->
                        of(connection, rows.stream().map(row -> row[column]).toList()))
                .toArray();
    }

    /** Returns an array of strings, integers or byte arrays. Only strings may be null. */
    static Array of(Connection connection, List<?> values) {
        try {
            PGConnection postgres = connection.unwrap(PGConnection.class);
            if (values.get(0) instanceof Number) {
                return postgres.createArrayOf(
                        "int8",
                        values.stream()
                                .mapToLong(value -> ((Number) value).longValue())
                                .toArray());
            }
            return values.get(0) instanceof byte[]
                    ? postgres.createArrayOf("bytea", values.toArray(byte[][]::new))
                    : postgres.createArrayOf("text", values.toArray(String[]::new));
        } catch (SQLException e) {
            throw StoreException.of(e);
        }
    }
}
