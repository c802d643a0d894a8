package health.countersign.lab.leak;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A SQLite database of a running program, opened for reading. */
public record SqliteFile(Path path) {
    /** Returns the names of the tables in the database's schema. */
    public List<String> tables() {
        return rows("SELECT name FROM sqlite_master WHERE type = 'table'").stream()
                .map(row -> (String) row.get("name"))
                .toList();
    }

    /** Returns the rows of a query, each as a map from column name to value. A BLOB is a {@code byte[]}. */
    public List<Map<String, Object>> rows(String sql) {
        List<Map<String, Object>> rows = new ArrayList<>();
        try (Connection connection =
                        DriverManager.getConnection("jdbc:sqlite:file:%s?mode=ro&busy_timeout=60000".formatted(path));
                PreparedStatement query = connection.prepareStatement(sql);
                ResultSet result = query.executeQuery()) {
            ResultSetMetaData columns = result.getMetaData();
            while (result.next()) {
                Map<String, Object> row = new LinkedHashMap<>();
                for (int column = 1; column <= columns.getColumnCount(); column++) {
                    row.put(columns.getColumnLabel(column), result.getObject(column));
                }
                rows.add(row);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("failed to query " + path, e);
        }
        return rows;
    }

    /** Returns the values of a query that selects one BLOB column. */
    public List<byte[]> blobs(String sql) {
        return rows(sql).stream()
                .flatMap(row -> row.values().stream())
                .map(byte[].class::cast)
                .toList();
    }
}
