package health.countersign.store.entry;

import health.countersign.domain.Digest;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tracks attachment files that are candidates for deletion, because they may be unreferenced. Only files listed here
 * are ever deleted. It would be unsafe to delete every unreferenced file instead, because during a rebuild of the read
 * model most files look unreferenced although they are still needed.
 */
public record FileDeletionCandidateTable(SqlSession session) {
    private static final String DUE = " ON CONFLICT (file) DO UPDATE SET keep_until = 0, attachment = NULL,"
            + " content_type = NULL, sender = NULL";

    /** An uploaded FHIR Binary that no entry references yet. The uploader is expected to add the reference soon. */
    public record Upload(AttachmentReference attachment, String contentType, String sender) {}

    /**
     * Returns an SQL statement that schedules attachment files for immediate deletion. The argument holds the FROM and
     * WHERE clauses that select the files' rows in {@code attachments} or {@code escrow_files}. Run the statement
     * before you delete those rows.
     */
    public static String expireNowSql(String fromWhere) {
        return "INSERT INTO loose_files (file, keep_until) SELECT DISTINCT file, 0" + fromWhere + DUE;
    }

    public void add(Digest file, Instant keepUntil) {
        session.update(
                "INSERT INTO loose_files (file, keep_until) VALUES (?, ?)"
                        + " ON CONFLICT (file) DO UPDATE SET keep_until = excluded.keep_until",
                file.hex(),
                keepUntil.toEpochMilli());
    }

    /** Stores the metadata of an uploaded file that no entry references yet. */
    public void setUpload(Upload upload) {
        session.update(
                "UPDATE loose_files SET attachment = ?, content_type = ?, sender = ? WHERE file = ?",
                upload.attachment().text(),
                upload.contentType(),
                upload.sender(),
                upload.attachment().file().hex());
    }

    public Optional<Upload> findUpload(Digest file) {
        return session.one(
                "SELECT attachment, content_type, sender FROM loose_files WHERE file = ? AND attachment IS NOT NULL",
                row -> new Upload(
                        AttachmentReference.of(row.getString(1)).orElseThrow(), row.getString(2), row.getString(3)),
                file.hex());
    }

    /**
     * Returns the files that are due for deletion. A file may have gained a reference since it was added to this table.
     * Such a file is removed from the table and is not returned.
     */
    public List<Digest> due(Instant now) {
        session.update(
                "DELETE FROM loose_files WHERE keep_until < ?"
                        + " AND (EXISTS (SELECT 1 FROM attachments a WHERE a.file = loose_files.file)"
                        + " OR EXISTS (SELECT 1 FROM escrow_files f WHERE f.file = loose_files.file))",
                now.toEpochMilli());
        return session.list(
                "SELECT file FROM loose_files WHERE keep_until < ?",
                row -> new Digest(row.getString(1)),
                now.toEpochMilli());
    }

    public void remove(Digest file) {
        session.update("DELETE FROM loose_files WHERE file = ?", file.hex());
    }
}
