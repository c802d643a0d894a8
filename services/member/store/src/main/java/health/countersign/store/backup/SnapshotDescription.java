package health.countersign.store.backup;

import health.countersign.store.engine.StorePart;

/**
 * The facts about a database snapshot that a restore needs before it reads the rows.
 *
 * @param readModelVersion the number of the read model's latest migration
 * @param auditLogVersion the number of the audit log's latest migration
 * @param auditRows the number of rows in the audit log
 * @param auditHash the hash of the audit log's last row, or an empty string if it has no rows
 */
public record SnapshotDescription(int readModelVersion, int auditLogVersion, long auditRows, String auditHash) {

    int version(StorePart part) {
        return part == StorePart.READ_MODEL ? readModelVersion : auditLogVersion;
    }
}
