package health.countersign.store.engine;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The columns of the read model that hold secret keys, which {@link KeyCipher} encrypts. */
public enum KeyColumn {
    SECTION_KEY("section_keys", "section_key", "card, section, key_id"),
    INDEX_KEY("section_keys", "index_key", "card, section, key_id"),
    HANDOVER_INDEX_KEY("index_keys", "index_key", "card, section, change_id"),
    RESTRICTED_KEY("restricted_keys", "secret", "change_id");

    private final String table;
    private final String column;
    private final String primaryKey;

    KeyColumn(String table, String column, String primaryKey) {
        this.table = table;
        this.column = column;
        this.primaryKey = primaryKey;
    }

    public String table() {
        return table;
    }

    public String column() {
        return column;
    }

    /** Returns the names of the columns of the table's primary key. */
    public List<String> primaryKey() {
        return List.of(primaryKey.split(", ", -1));
    }

    /** Returns the primary key of the current row, which must include these columns. */
    public String[] primaryKeyOf(ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (String name : primaryKey()) {
            values.add(row.getString(name));
        }
        return values.toArray(String[]::new);
    }
}
