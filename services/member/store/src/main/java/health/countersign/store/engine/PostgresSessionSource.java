package health.countersign.store.engine;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A data source that configures each new session with SQL. Startup parameters would save a round trip, but PgBouncer
 * rejects them. The configuration and the prepared statements belong to one server process, so a connection pooler
 * must use session pooling.
 */
final class PostgresSessionSource extends PGSimpleDataSource {
    static final String NEEDS_SESSION_POOLING = "the connection pooler in front of PostgreSQL shares server"
            + " connections between clients. Use session pooling (pool_mode = session in PgBouncer), or connect to"
            + " PostgreSQL directly";

    private static final long serialVersionUID = 1;
    private static final int PROBE_ROUNDS = 4;

    /** Compresses large values with LZ4 if the server has it. The default method needs several times the CPU time. */
    private static final String PREFER_LZ4 = "(SELECT set_config(name, 'lz4', false) FROM pg_settings"
            + " WHERE name = 'default_toast_compression' AND source = 'default' AND 'lz4' = ANY (enumvals))";

    private final TreeMap<String, String> parameters;
    private volatile int latestProcess;

    /** Creates a data source whose sessions have the given configuration parameters, such as {@code search_path}. */
    PostgresSessionSource(Map<String, String> parameters) {
        this.parameters = new TreeMap<>(parameters);
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        Connection connection = super.getConnection(user, password);
        try (PreparedStatement configure = connection.prepareStatement(
                "SELECT pg_backend_pid(), " + PREFER_LZ4 + ", set_config(?, ?, false)".repeat(parameters.size()))) {
            int index = 1;
            for (Map.Entry<String, String> parameter : parameters.entrySet()) {
                configure.setString(index++, parameter.getKey());
                configure.setString(index++, parameter.getValue());
            }
            latestProcess = firstNumber(configure.executeQuery());
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the id of the server process that was configured for the most recently opened connection. */
    int latestProcess() {
        return latestProcess;
    }

    /**
     * Checks that two connections each keep a server process of their own. The check changes nothing on the server,
     * because a pooler could pass a changed session on to another client. Asking each connection twice in a row reveals
     * a pooler that rotates its server connections; alternating reveals one that reuses the latest.
     *
     * @throws IllegalStateException if a pooler uses transaction pooling or statement pooling
     */
    void requireSessionPooling() throws SQLException {
        try (Connection first = super.getConnection(getUser(), getPassword());
                Connection second = super.getConnection(getUser(), getPassword())) {
            Set<Integer> ofFirst = new HashSet<>();
            Set<Integer> ofSecond = new HashSet<>();
            for (int round = 0; round < PROBE_ROUNDS; round++) {
                ofFirst.addAll(List.of(process(first), process(first)));
                ofSecond.addAll(List.of(process(second), process(second)));
            }
            if (ofFirst.size() > 1 || ofSecond.size() > 1 || ofFirst.equals(ofSecond)) {
                throw new IllegalStateException(NEEDS_SESSION_POOLING);
            }
        }
    }

    private static int process(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return firstNumber(statement.executeQuery("SELECT pg_backend_pid()"));
        }
    }

    private static int firstNumber(ResultSet rows) throws SQLException {
        rows.next();
        return rows.getInt(1);
    }
}
