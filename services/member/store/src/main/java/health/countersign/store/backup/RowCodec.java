package health.countersign.store.backup;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.KeyColumn;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IORunnable;

/**
 * Converts a table to and from JSON lines. The first line is an array of column names, and each further line is an
 * array of values. A value is null, an integer, a string, or {@code {"base64": "..."}} for bytes.
 */
final class RowCodec {

    private static final int FETCH_ROWS = 32;
    private static final int BATCH_ROWS = 500;
    private static final long BATCH_BYTES = 4_000_000;
    private static final Pattern IDENTIFIER = Pattern.compile("[a-z_][a-z0-9_]*");
    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .rootValueSeparator("")
            .build();

    private RowCodec() {}

    /**
     * Writes all rows of a table. The connection must be in a transaction, because PostgreSQL's driver would otherwise
     * load the whole table into memory.
     *
     * @param keyCipher decrypts the secret keys, so that a backup outlives the key service
     * @param afterRow runs after each row, and can abort the copy by throwing
     */
    static void write(Connection connection, String table, KeyCipher keyCipher, OutputStream out, IORunnable afterRow)
            throws IOException, SQLException {
        try (Statement statement = connection.createStatement();
                JsonGenerator json = JSON.createGenerator(out)) {
            statement.setFetchSize(FETCH_ROWS);
            try (ResultSet rows = statement.executeQuery(select(table))) {
                ResultSetMetaData columns = rows.getMetaData();
                writeLine(json, columns.getColumnCount(), columns::getColumnName);
                ColumnReader values = decrypting(rows, table, keyCipher);
                while (rows.next()) {
                    writeLine(json, columns.getColumnCount(), values);
                    afterRow.run();
                }
            }
        }
    }

    /** The copy has plain keys, so it must not record that it needs a data key. */
    private static String select(String table) throws IOException {
        String filter = table.equals("meta") ? " WHERE name <> '" + KeyCipher.METADATA_NAME + "'" : "";
        return "SELECT * FROM " + quote(table) + filter;
    }

    private static ColumnReader decrypting(ResultSet rows, String table, KeyCipher keyCipher) throws SQLException {
        Map<Integer, KeyColumn> keys = new HashMap<>();
        for (KeyColumn key : KeyColumn.values()) {
            if (key.table().equals(table)) {
                keys.put(rows.findColumn(key.column()), key);
            }
        }
        return column -> keys.containsKey(column)
                ? keyCipher.decrypt(keys.get(column), rows).array()
                : rows.getObject(column);
    }

    private interface ColumnReader {
        Object read(int column) throws SQLException;
    }

    private static void writeLine(JsonGenerator json, int columns, ColumnReader values)
            throws IOException, SQLException {
        json.writeStartArray();
        for (int column = 1; column <= columns; column++) {
            writeValue(json, values.read(column));
        }
        json.writeEndArray();
        json.writeRaw('\n');
    }

    private static void writeValue(JsonGenerator json, Object value) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case Integer _, Long _ -> json.writeNumber(((Number) value).longValue());
            case String text -> json.writeString(text);
            case byte[] bytes -> {
                json.writeStartObject();
                json.writeBinaryField("base64", bytes);
                json.writeEndObject();
            }
            default ->
                throw new IOException(
                        "a column has the unsupported type " + value.getClass().getName());
        }
    }

    /** Inserts the rows that {@link #write} wrote into a table. */
    static void read(Connection connection, String table, InputStream in) throws IOException, SQLException {
        try (JsonParser json = JSON.createParser(in)) {
            json.nextToken();
            List<String> columns = new ArrayList<>();
            while (json.nextToken() == JsonToken.VALUE_STRING) {
                columns.add(quote(json.getText()));
            }
            String sql = "INSERT INTO %s (%s) VALUES (?%s)"
                    .formatted(quote(table), String.join(", ", columns), ", ?".repeat(columns.size() - 1));
            try (PreparedStatement insert = connection.prepareStatement(sql)) {
                insertAll(json, insert);
            }
        }
    }

    private static void insertAll(JsonParser json, PreparedStatement insert) throws IOException, SQLException {
        long batchStart = 0;
        for (long rows = 1; json.nextToken() == JsonToken.START_ARRAY; rows++) {
            for (int column = 1; json.nextToken() != JsonToken.END_ARRAY; column++) {
                insert.setObject(column, readValue(json));
            }
            insert.addBatch();
            long offset = json.currentLocation().getByteOffset();
            if (rows % BATCH_ROWS == 0 || offset - batchStart > BATCH_BYTES) {
                insert.executeBatch();
                batchStart = offset;
            }
        }
        insert.executeBatch();
    }

    private static Object readValue(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_NUMBER_INT -> json.getLongValue();
            case VALUE_STRING -> json.getText();
            case START_OBJECT -> {
                json.nextValue();
                byte[] bytes = json.getBinaryValue();
                json.nextToken();
                yield bytes;
            }
            default -> throw new IOException("a row of the backup has the unexpected token " + json.currentToken());
        };
    }

    private static String quote(String identifier) throws IOException {
        if (!IDENTIFIER.matcher(identifier).matches()) {
            throw new IOException("'" + identifier + "' is not the name of a Countersign table or column");
        }
        return '"' + identifier + '"';
    }
}
