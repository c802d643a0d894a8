package health.countersign.store.engine;

import health.countersign.platform.http.TransientFailure;
import java.sql.SQLException;
import java.util.Set;
import org.sqlite.SQLiteErrorCode;

/** Thrown if the store is unreachable, busy or full. The operation may succeed later. */
public final class StoreUnavailableException extends StoreException implements TransientFailure {
    /**
     * The SQLSTATE codes that mean the database is busy. In order, they stand for idle-in-transaction timeout,
     * serialization failure, deadlock, lock timeout and statement timeout.
     */
    private static final Set<String> BUSY = Set.of("25P03", "40001", "40P01", "55P03", "57014");

    /** The SQL state class for insufficient resources: too many connections, disk full or out of memory. */
    private static final String NO_RESOURCES = "53";

    private static final Set<Integer> SQLITE = Set.of(
            SQLiteErrorCode.SQLITE_BUSY.code,
            SQLiteErrorCode.SQLITE_LOCKED.code,
            SQLiteErrorCode.SQLITE_FULL.code,
            SQLiteErrorCode.SQLITE_IOERR.code);

    StoreUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns whether the failure means that the database cannot be reached. The possible causes are:
     *
     * <ul>
     *   <li>The connection failed, or the pool had no free connection.
     *   <li>The server is starting or stopping.
     *   <li>The server has too many connections.
     * </ul>
     */
    static boolean isUnreachable(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        boolean connection = state.startsWith("08") && !state.equals("08004");
        return connection || state.startsWith("57P0") || state.equals("53300");
    }

    /** Returns whether the operation may succeed later without intervention. */
    static boolean isTransient(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return isUnreachable(failure)
                || state.startsWith(NO_RESOURCES)
                || BUSY.contains(state)
                || StoreException.sqliteCode(failure)
                        .filter(code -> SQLITE.contains(code.code & 0xff))
                        .isPresent();
    }
}
