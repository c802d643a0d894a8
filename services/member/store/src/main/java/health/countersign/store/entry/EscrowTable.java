package health.countersign.store.entry;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Wrap;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores escrow copies: the ciphertext and the attachment files of changes that this organization cannot decrypt. Their
 * author requests them after it has lost its own data.
 */
public record EscrowTable(SqlSession session) {
    private static final String BY_CHANGE = " WHERE ord = (SELECT ord FROM proposals WHERE change_id = ?)";

    /**
     * The encrypted content of a change.
     *
     * @param key the restricted key, encrypted for the change's author
     */
    public record Copy(Bytes ciphertext, Wrap key) {}

    /** A change whose files still have to be downloaded, with the number of failed attempts. */
    public record Download(ChangeId change, CardId card, OrganizationId author, int tries) {}

    /** Stores the copy of a proposal whose header is already stored. */
    public void add(Proposal proposal, Copy copy) {
        session.update(
                "INSERT INTO escrow_changes (ord, ciphertext, wrap, open_until)"
                        + " VALUES ((SELECT ord FROM proposals WHERE change_id = ?), ?, ?, ?)",
                proposal.id().hex(),
                copy.ciphertext().array(),
                JsonColumnCodec.bytes(copy.key().tree()),
                proposal.header().deadline().toEpochMilli());
    }

    public Optional<Copy> find(ChangeId change) {
        return session.one(
                "SELECT ciphertext, wrap FROM escrow_changes" + BY_CHANGE,
                row -> new Copy(Bytes.of(row.getBytes(1)), Wrap.of(JsonColumnCodec.read(row.getBytes(2)))),
                change.hex());
    }

    /** Returns those of the given changes that the author wrote, and that have a copy here. */
    public List<ChangeId> heldFor(OrganizationId author, List<ChangeId> changes) {
        return session.listIn(
                "SELECT p.change_id FROM proposals p CROSS JOIN escrow_changes e WHERE e.ord = p.ord"
                        + " AND p.author = ? AND p.change_id IN (%s)",
                row -> new ChangeId(row.getString(1)),
                changes.stream().map(ChangeId::hex).toList(),
                author.value());
    }

    public boolean contains(ChangeId change) {
        return session.exists("SELECT 1 FROM escrow_changes" + BY_CHANGE, change.hex());
    }

    /** Queues the download of a change's files. Pending changes go first, because their approval waits. */
    public void queueDownload(ChangeId change) {
        session.update(
                "INSERT INTO escrow_downloads (ord, tries, next_try)"
                        + " SELECT ord, 0, CASE WHEN state = 'committed' THEN 1 ELSE 0 END"
                        + " FROM proposals WHERE change_id = ?",
                change.hex());
    }

    /** Returns whether the first attempt to download a change's files has not ended yet. */
    public boolean awaitsFirstDownload(ChangeId change) {
        return session.exists("SELECT 1 FROM escrow_downloads" + BY_CHANGE + " AND tries = 0", change.hex());
    }

    public List<Download> dueDownloads(Instant now, int limit) {
        return session.list(
                "SELECT p.change_id, p.card, p.author, d.tries FROM escrow_downloads d CROSS JOIN proposals p"
                        + " WHERE p.ord = d.ord AND d.next_try <= ? AND p.state NOT IN ('rejected', 'expired')"
                        + " ORDER BY d.next_try LIMIT ?",
                row -> new Download(
                        new ChangeId(row.getString(1)),
                        new CardId(row.getString(2)),
                        new OrganizationId(row.getString(3)),
                        row.getInt(4)),
                now.toEpochMilli(),
                limit);
    }

    public void postponeDownload(ChangeId change, Instant until) {
        session.update(
                "UPDATE escrow_downloads SET tries = tries + 1, next_try = ?" + BY_CHANGE,
                until.toEpochMilli(),
                change.hex());
    }

    public void finishDownload(ChangeId change) {
        session.update("DELETE FROM escrow_downloads" + BY_CHANGE, change.hex());
    }

    /** Records a downloaded file. If its change was erased during the download, schedules its deletion instead. */
    public void addFile(ChangeId change, Digest file) {
        if (contains(change)) {
            session.update(
                    "INSERT INTO escrow_files (ord, file) VALUES ((SELECT ord FROM proposals WHERE change_id = ?), ?)"
                            + " ON CONFLICT DO NOTHING",
                    change.hex(),
                    file.hex());
        } else {
            new FileDeletionCandidateTable(session).add(file, Instant.EPOCH);
        }
    }

    /** Returns whether this organization has downloaded the file for a change of the given author. */
    public boolean holdsFileFor(OrganizationId author, Digest file) {
        return session.exists(
                "SELECT 1 FROM escrow_files f CROSS JOIN proposals p WHERE f.file = ? AND p.ord = f.ord"
                        + " AND p.author = ? LIMIT 1",
                file.hex(),
                author.value());
    }

    /** Returns those of the given files that are escrow copies. */
    public Set<Digest> filesAmong(List<Digest> files) {
        return Set.copyOf(session.listIn(
                "SELECT file FROM escrow_files WHERE file IN (%s)",
                row -> new Digest(row.getString(1)),
                files.stream().map(Digest::hex).toList()));
    }

    /** Queues a new download of a file that is corrupt or has disappeared from the storage. */
    public void downloadAgain(Digest file) {
        session.update(
                "INSERT INTO escrow_downloads (ord, tries, next_try) SELECT ord, 0, 1 FROM escrow_files"
                        + " WHERE file = ? ON CONFLICT DO NOTHING",
                file.hex());
    }

    /** Deletes the copies of rejected and expired changes whose deadline was before the given time. */
    public void release(Instant before) {
        String ended = " WHERE ord IN (SELECT e.ord FROM escrow_changes e CROSS JOIN proposals p"
                + " WHERE e.open_until < ? AND p.ord = e.ord AND p.state IN ('rejected', 'expired'))";
        long millis = before.toEpochMilli();
        session.update(FileDeletionCandidateTable.expireNowSql(" FROM escrow_files" + ended), millis);
        for (String table : List.of("escrow_files", "escrow_downloads", "escrow_changes")) {
            session.update("DELETE FROM " + table + ended, millis);
        }
        session.update(
                "UPDATE escrow_changes SET open_until = NULL WHERE open_until < ? AND EXISTS (SELECT 1 FROM"
                        + " proposals p WHERE p.ord = escrow_changes.ord AND p.state = 'committed')",
                millis);
    }
}
