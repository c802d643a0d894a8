package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.Proposal;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stores which attachment files the card entries reference, and whether this organization has verified its own copy of
 * each file.
 */
public record AttachmentTable(SqlSession session) {
    private static final String SELECT = "SELECT p.change_id, p.card, a.place, a.attachment, a.tries"
            + " FROM attachments a JOIN proposals p ON p.ord = a.ord ";
    private static final String WHERE_ROW =
            " WHERE ord = (SELECT ord FROM proposals WHERE change_id = ?) AND place = ? AND attachment = ?";

    /**
     * The state of this organization's copy of an attachment file. The constants are ordered from the worst state (the
     * file is unreadable) to the best (the file is stored here).
     */
    public enum State {
        /**
         * The encrypted file has the expected digest, but decrypting it does not yield the size and hash recorded in
         * the card entry.
         */
        UNREADABLE,
        /** The file is not stored, because this organization has no storage for attachments. */
        UNKEPT,
        WANTED,
        HELD;

        private String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** An entry's attachment and the number of failed attempts to fetch it. */
    public record Row(ChangeId change, CardId card, int position, AttachmentReference attachment, int tries) {
        private static Row of(ResultSet row) throws SQLException {
            return new Row(
                    new ChangeId(row.getString(1)),
                    new CardId(row.getString(2)),
                    row.getInt(3),
                    AttachmentReference.of(row.getString(4)).orElseThrow(),
                    row.getInt(5));
        }
    }

    /** Records the attachments of a stored proposal's entries, which are given by position. Idempotent. */
    void add(Proposal proposal, Map<Integer, Content.Entry> entries) {
        for (Map.Entry<Integer, Content.Entry> placed : entries.entrySet()) {
            for (AttachmentReference.AttachmentField field :
                    AttachmentReference.findAll(placed.getValue().body().array())) {
                session.update(
                        "INSERT INTO attachments (ord, place, attachment, file, state, open_until) VALUES"
                                + " ((SELECT ord FROM proposals WHERE change_id = ?), ?, ?, ?, 'wanted', ?)"
                                + " ON CONFLICT DO NOTHING",
                        proposal.id().hex(),
                        placed.getKey(),
                        field.attachment().text(),
                        field.attachment().file().hex(),
                        proposal.header().deadline().toEpochMilli());
            }
        }
    }

    /** Returns the {@link State} of the least usable attachment file of a change, as stored at this organization. */
    public State worstState(ChangeId change) {
        return session
                .list(
                        "SELECT a.state FROM attachments a JOIN proposals p ON p.ord = a.ord WHERE p.change_id = ?",
                        row -> State.valueOf(row.getString(1).toUpperCase(Locale.ROOT)),
                        change.hex())
                .stream()
                .min(Comparator.naturalOrder())
                .orElse(State.HELD);
    }

    /**
     * Returns the attachments that are due for a download attempt. Attachments of pending changes come before
     * attachments of committed changes.
     *
     * @param hasStorage whether this organization has file storage
     */
    public List<Row> dueForFetch(Instant now, boolean hasStorage, int limit) {
        return session.list(
                SELECT + "WHERE a.state IN ('wanted', 'unkept') AND a.state IN ('wanted', ?) AND a.next_try <= ?"
                        + " AND p.state NOT IN ('rejected', 'expired')"
                        + " ORDER BY CASE WHEN p.state = 'committed' THEN 1 ELSE 0 END, a.next_try, a.ord LIMIT ?",
                Row::of,
                (hasStorage ? State.UNKEPT : State.WANTED).wire(),
                now.toEpochMilli(),
                limit);
    }

    /** Sets the state of an attachment's file. Returns false if its entry has been erased in the meantime. */
    public boolean setState(Row row, State state) {
        return session.update(
                        "UPDATE attachments SET state = ?, tries = 0, next_try = 0, lost = 0, acknowledged = 0"
                                + WHERE_ROW,
                        state.wire(),
                        row.change().hex(),
                        row.position(),
                        row.attachment().text())
                > 0;
    }

    /**
     * Records a failed download.
     *
     * @param lost whether no other organization provides the file. The mark stays until the file arrives.
     */
    public void postpone(Row row, Instant until, boolean lost) {
        session.update(
                "UPDATE attachments SET tries = tries + 1, next_try = ?, lost = lost | ?" + WHERE_ROW,
                until.toEpochMilli(),
                lost ? 1 : 0,
                row.change().hex(),
                row.position(),
                row.attachment().text());
    }

    /**
     * Schedules a file to be downloaded again, because this organization's previously verified copy has disappeared or
     * has been altered.
     */
    public void downloadAgain(Digest file) {
        session.update(
                "UPDATE attachments SET state = 'wanted', held_before = 1 WHERE file = ? AND state = 'held'",
                file.hex());
    }

    /** Returns whether a file is missing here, and no other organization provides it. */
    public boolean isLost(Digest file) {
        return session.exists("SELECT 1 FROM attachments WHERE file = ? AND lost = 1 LIMIT 1", file.hex());
    }

    /** Returns a page of the files that should be in the storage, including escrow copies, in ascending order. */
    public List<Digest> storedFiles(Optional<Digest> after, int limit) {
        String from = after.map(Digest::hex).orElse("");
        return session.list("""
                SELECT file FROM (SELECT DISTINCT file FROM attachments
                    WHERE state = 'held' AND file > ? ORDER BY file LIMIT ?) AS stored
                UNION SELECT file FROM (SELECT DISTINCT file FROM escrow_files
                    WHERE file > ? ORDER BY file LIMIT ?) AS stored
                ORDER BY file LIMIT ?""", row -> new Digest(row.getString(1)), from, limit, from, limit, limit);
    }

    /** Returns the files that the entries of a change reference. */
    public List<Digest> files(ChangeId change) {
        return session.list(
                "SELECT DISTINCT a.file FROM proposals p CROSS JOIN attachments a WHERE p.change_id = ?"
                        + " AND a.ord = p.ord",
                row -> new Digest(row.getString(1)),
                change.hex());
    }

    /**
     * Schedules a new check of every committed attachment file that is marked as unreadable. The mark may be wrong
     * because of a bug in an earlier release (0.3.0). That release marked an intact file as unreadable if
     * a read was interrupted, and then never served the file again.
     */
    public void recheckUnreadable() {
        session.update("UPDATE attachments SET state = 'wanted' WHERE state = 'unreadable' AND EXISTS (SELECT 1 FROM"
                + " proposals p WHERE p.ord = attachments.ord AND p.state = 'committed')");
    }

    /** Returns the references to an attachment file that appear in committed entries. */
    public List<Row> committed(Digest file) {
        return session.list(
                SELECT + "WHERE a.file = ? AND p.state = 'committed' AND a.state <> 'unreadable' ORDER BY a.ord",
                Row::of,
                file.hex());
    }

    /** Returns the changes of a card whose entries reference any file. */
    public Set<ChangeId> changesWithFiles(CardId card) {
        return Set.copyOf(session.list(
                "SELECT p.change_id FROM proposals p JOIN attachments a ON a.ord = p.ord WHERE p.card = ?",
                row -> new ChangeId(row.getString(1)),
                card.value()));
    }

    /** Returns all changes whose entries reference a file, including changes that are still undecided. */
    public List<ChangeId> changes(Digest file) {
        return session.list(
                "SELECT DISTINCT p.change_id FROM attachments a JOIN proposals p ON p.ord = a.ord WHERE a.file = ?",
                row -> new ChangeId(row.getString(1)),
                file.hex());
    }

    /** Schedules the files of an entry's decided versions for deletion, except that of its current version. */
    public void releaseSuperseded(CardId card, String id) {
        releaseVersions(
                card,
                id,
                " AND NOT EXISTS (SELECT 1 FROM current_entries c WHERE c.card = e.card"
                        + " AND c.type = e.type AND c.id = e.id AND c.ord = e.ord)");
    }

    /** Schedules the files of an entry's decided versions for deletion. They are never served or fetched again. */
    public void releaseDecided(CardId card, String id) {
        releaseVersions(card, id, "");
    }

    private void releaseVersions(CardId card, String id, String condition) {
        String rows =
                " FROM attachments WHERE ord IN (SELECT e.ord FROM entries e CROSS JOIN proposals p WHERE e.card = ?"
                        + " AND e.id = ? AND p.ord = e.ord AND p.state IN ('committed', 'rejected', 'expired')"
                        + condition + ")";
        session.update(FileDeletionCandidateTable.expireNowSql(rows), card.value(), id);
        session.update("DELETE" + rows, card.value(), id);
    }

    /**
     * Schedules the attachment files of rejected or expired changes for deletion. A change is included only if the
     * deadline for approving it was before the given time. The files of a check are included at once, because the
     * erasure of a patient would not find them.
     */
    public void release(Instant before) {
        String ended = " FROM attachments WHERE open_until > 0 AND EXISTS (SELECT 1 FROM proposals p"
                + " WHERE p.ord = attachments.ord AND p.state IN ('rejected', 'expired')"
                + " AND (attachments.open_until < ? OR p.card LIKE ?))";
        session.update(FileDeletionCandidateTable.expireNowSql(ended), before.toEpochMilli(), CardTable.CHECKS);
        session.update("DELETE" + ended, before.toEpochMilli(), CardTable.CHECKS);
        session.update(
                "UPDATE attachments SET open_until = NULL WHERE open_until < ? AND EXISTS (SELECT 1 FROM"
                        + " proposals p WHERE p.ord = attachments.ord AND p.state = 'committed')",
                before.toEpochMilli());
    }
}
