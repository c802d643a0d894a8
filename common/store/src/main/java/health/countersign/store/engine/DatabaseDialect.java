package health.countersign.store.engine;

import java.io.IOException;
import java.sql.SQLException;

/**
 * The operations that differ between the supported databases: obtaining sessions, and beginning and ending write
 * transactions.
 */
public interface DatabaseDialect extends AutoCloseable {
    /** Creates the read model's missing tables. The access audit log already exists at this point. */
    void migrate() throws IOException, SQLException;

    /** Returns the session for the single writer thread. Blocks. */
    SqlSession writer();

    /** Returns a read-only session that sees a consistent snapshot. Blocks until one is free. */
    SqlSession reader();

    /** Releases a session, regardless of its state. */
    void release(SqlSession session);

    /**
     * Begins a group of writes that become durable together. No other transaction can write meanwhile, in any process
     * that shares the store.
     *
     * @return whether {@link #rollback} would roll back only this group
     */
    boolean begin(SqlSession writer);

    /**
     * Makes the current group of writes durable before returning. A failure means that none of these writes is stored,
     * or ever will be.
     *
     * @param visible whether readers must see the writes
     * @param onUnknown called each time the database cannot be asked whether the commit succeeded; the query is then
     *     retried
     * @return how many milliseconds readers and other writers may be left waiting; 0 if the writes are already visible
     */
    long persist(SqlSession writer, boolean visible, Runnable onUnknown);

    /** Rolls back the current group of writes and ends the transaction. */
    void rollback(SqlSession writer);

    /**
     * Removes the leftover bytes of deleted rows from the store's files, as far as the database permits. Call this
     * between transactions.
     */
    void scrub();

    /**
     * Stops waiting for the database server, so that the store can be closed. If the result of the last commit is
     * unknown, it is no longer queried.
     */
    void abortWaits();

    @Override
    void close();
}
