package health.countersign.store.backup;

import java.io.IOException;
import java.sql.SQLException;

/** Describes SQL failures for the operator who runs a backup or a restore. */
final class SqlFailures {

    private SqlFailures() {}

    /** Wraps a failure. The driver's text for a failed batch quotes the row, so that text is left out. */
    static IOException of(String action, SQLException failure) {
        SQLException cause = failure.getNextException() == null ? failure : failure.getNextException();
        return new IOException("failed to " + action + ": " + cause.getMessage(), cause);
    }
}
