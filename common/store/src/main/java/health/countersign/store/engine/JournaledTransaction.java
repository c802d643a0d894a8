package health.countersign.store.engine;

import health.countersign.platform.operations.WorkCounter;
import health.countersign.store.engine.WriteJournal.Write;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

/**
 * A long-running SQLite write transaction. This class commits rarely, because each SQLite commit has to write every
 * modified page. Between commits, it makes writes durable by appending them to a journal file in batches. Readers see
 * only committed data.
 *
 * <p>If the process is killed or a whole batch of writes fails, the transaction is abandoned. The next transaction then
 * replays the writes from the journal.
 */
final class JournaledTransaction {
    private static final long MAX_MILLIS = 1_000;
    /** The maximum duration of a transaction if another process also writes to the same SQLite file. */
    private static final long MAX_SHARED_MILLIS = 20;

    private static final long SHARED_NANOS = 10_000_000_000L;
    private static final long MAX_BYTES = 8_000_000;
    private static final String COMMITS = "commits";
    /**
     * An SQL statement that changes nothing, but takes the write lock on the database of cards (the read model). Other
     * writers must then wait until this transaction ends. Writers to the audit log wait too, because they take the same
     * lock first.
     */
    private static final String ACQUIRE_LOCK = "DELETE FROM meta WHERE name IS NULL";

    private final SqlSession session;
    private final WriteJournal journal;
    private boolean open;
    private long startNanos;
    /**
     * The sequence number of the latest SQLite commit. Each journal entry is tagged with this number. The sequence
     * starts at a random value, so that entries from another database's journal are not mistaken for this database's
     * entries.
     */
    private long commits;

    private long sharedUntil = System.nanoTime();

    JournaledTransaction(SqlSession session, WriteJournal journal) {
        this.session = session;
        this.journal = journal;
    }

    /**
     * Begins a transaction unless one is already open.
     *
     * @return true if the transaction holds no earlier writes, which means that a rollback would undo only the caller's
     *     writes
     */
    boolean begin() {
        if (!open) {
            WorkCounter.DATABASE_TRANSACTIONS.increment();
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
                    "cannot recover the local database (read model) from the last crash, because an older"
                            + " release has modified it since. Delete the database; it will be rebuilt from"
                            + " Kafka and the ledger",
                    e);
        }
        session.pendingWrites().clear();
    }

    /**
     * Makes all writes since {@link #begin} durable, either by committing them or by appending them to the journal.
     * Readers see the writes only after a commit.
     *
     * @param commit whether to force a commit
     * @return how many milliseconds the commit may be postponed, or 0 if the writes were committed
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
                WorkCounter.DATABASE_SYNCS.increment();
            }
            return maxMillis;
        } catch (IOException e) {
            throw new StoreUnavailableException("cannot append to the read model's write journal", e);
        }
    }

    private void commit() {
        session.update("UPDATE meta SET value = ? WHERE name = ?", String.valueOf(commits + 1), COMMITS);
        session.control("COMMIT");
        WorkCounter.DATABASE_SYNCS.increment();
        commits++;
        end();
    }

    /**
     * Rolls back the SQL transaction. Writes that have already been recorded in the journal are not lost, because the
     * next transaction replays them.
     */
    void rollback() {
        try {
            session.control("ROLLBACK");
        } catch (StoreException alreadyRolledBack) {
            // Ignore the failed rollback: an earlier failure has already aborted the transaction.
        }
        end();
    }

    private void end() {
        open = false;
        session.pendingWrites().clear();
    }
}
