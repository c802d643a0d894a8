package health.countersign.store.backup;

import java.io.IOException;

/**
 * Thrown if the service rewrote a SQLite file while a snapshot of it was open. The service does so after an erasure,
 * and pauses its writes until all older snapshots are closed. Close the snapshot and take a new one.
 */
public final class SnapshotObsoleteException extends IOException {

    SnapshotObsoleteException() {
        super("the service rewrote its database after an erasure");
    }
}
