package health.countersign.store.engine;

import health.countersign.store.engine.WriteJournal.Write;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

/**
 * The write transaction on a SQLite file. It stays open across many groups of writes, because each SQLite commit writes
 * every modified page. A journal file makes each group durable in the meantime. Readers see only committed data.
 *
 * <p>A transaction is left unfinished if its process is killed or a group fails as a whole. The next transaction then
 * replays the journal first.
 */
final class JournaledTransaction {
    private static final long MAX_MILLIS = 1_000;
    /** The maximum duration of a transaction while another process also writes to the file. */
    private static final long MAX_SHARED_MILLIS = 20;

    private static final long SHARED_NANOS = 10_000_000_000L;
    private static final long MAX_BYTES = 8_000_000;
    private static final String COMMITS = "commits";
    /**
     * A statement that changes nothing but takes the write lock. Other writers of the read model wait until this
     * transaction ends. They take this lock before they write to the audit log, so those writes wait too.
     */
    private static final String ACQUIRE_LOCK = "DELETE FROM meta WHERE name IS NULL";

    private final SqlSession session;
    private final WriteJournal journal;
    private boolean open;
    private long startNanos;
    /** The sequence number of the last commit. It starts at a random value, so that no two stores have the same one. */
    private long commits;

    private long sharedUntil = System.nanoTime();

    JournaledTransaction(SqlSession session, WriteJournal journal) {
        this.session = session;
        this.journal = journal;
    }

    /**
     * Begins a transaction unless one is already in progress. Returns true if it holds no journaled writes yet, so that
     * a rollback would undo only the writes that follow.
     */
    boolean begin() {
        if (!open) {
            session.control("BEGIN");
            session.control(ACQUIRE_LOCK);
            open = true;
            startNanos = System.nanoTime();
            loadCommitNumber();
            replayJournal();
        }
        return journal.size() == 0;
    }

    private void loadCommitNumber() {
        long last = new StoreMetadata(session).get(COMMITS).map(Long::parseLong).orElseGet(this::initCommitNumber);
        if (commits != 0 && last != commits) {
            sharedUntil = startNanos + SHARED_NANOS;
        }
        commits = last;
    }

    private long initCommitNumber() {
        long first = new SecureRandom().nextLong() >>> 2;
        new StoreMetadata(session).put(COMMITS, first);
        return first;
    }

    private void replayJournal() {
        try {
            for (List<Write> group : journal.readAfter(commits)) {
                group.forEach(
                        write -> session.update(write.sql(), write.arguments().toArray()));
            }
        } catch (IOException e) {
            throw new StoreUnavailableException("cannot read the read model's write journal", e);
        } catch (StoreUnavailableException unavailable) {
            throw unavailable;
        } catch (StoreException e) {
            throw new StoreException(
                    "cannot replay the write journal: an older release modified this read model after a"
                            + " crash. Delete the read model; it will be rebuilt from Kafka and the ledger",
                    e);
        }
        session.pendingWrites().clear();
    }

    /**
     * Makes all writes since {@link #begin} durable.
     *
     * @param commit whether readers must see the writes
     * @return how many milliseconds the writes may stay invisible to readers; 0 if they are visible
     */
    long persist(boolean commit) {
        PendingWrites pending = session.pendingWrites();
        boolean unchanged = pending.size() == 0 && journal.size() == 0;
        long maxMillis = System.nanoTime() - sharedUntil < 0 ? MAX_SHARED_MILLIS : MAX_MILLIS;
        boolean overLimit = System.nanoTime() - startNanos > maxMillis * 1_000_000 || journal.size() > MAX_BYTES;
        if (commit || unchanged || overLimit || !pending.canBeJournaled()) {
            commit();
            return 0;
        }
        try {
            if (pending.size() > 0) {
                journal.append(commits, pending.drain());
            }
            return maxMillis;
        } catch (IOException e) {
            throw new StoreUnavailableException("cannot append to the read model's write journal", e);
        }
    }

    private void commit() {
        session.update("UPDATE meta SET value = ? WHERE name = ?", String.valueOf(commits + 1), COMMITS);
        session.control("COMMIT");
        commits++;
        end();
    }

    /** Rolls back the transaction. Writes that are already in the journal are replayed by the next transaction. */
    void rollback() {
        try {
            session.control("ROLLBACK");
        } catch (StoreException alreadyRolledBack) {
            // A failure that aborted the transaction leaves nothing to roll back.
        }
        end();
    }

    private void end() {
        open = false;
        session.pendingWrites().clear();
    }
}
