package health.countersign.store.engine;

import java.sql.SQLException;
import java.util.Optional;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Thrown if a store operation failed. The operation had no effect, with one exception. If the store is closed while the
 * result of a commit is still unknown, that commit may have succeeded.
 */
public class StoreException extends RuntimeException {
    public StoreException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Converts an SQL exception to a store exception. A transient failure becomes a {@link StoreUnavailableException}.
     */
    static StoreException of(SQLException cause) {
        String message = "a database operation failed: "
                + sqliteCode(cause).map(SQLiteErrorCode::name).orElseGet(() -> "SQL state " + cause.getSQLState());
        return StoreUnavailableException.isTransient(cause)
                ? new StoreUnavailableException(message, cause)
                : new StoreException(message, cause);
    }

    /** Returns SQLite's result code for a failure. SQLite reports this code instead of an SQLSTATE. */
    static Optional<SQLiteErrorCode> sqliteCode(SQLException cause) {
        return cause instanceof SQLiteException sqlite ? Optional.of(sqlite.getResultCode()) : Optional.empty();
    }
}
