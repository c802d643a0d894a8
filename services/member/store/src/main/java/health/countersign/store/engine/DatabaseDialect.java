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

    /** Returns a read-only session that sees a consistent snapshot. Blocks until such a session is available. */
    SqlSession reader();

    /** Releases a session, regardless of its state. */
    void release(SqlSession session);

    /** Begins a write transaction. Until it ends, no other transaction can write, not even in another process. */
    void begin(SqlSession writer);

    /**
     * Makes the transaction durable and visible. If this method throws, the read model is unchanged.
     *
     * @param onUnknown called after each failed attempt to find out whether a commit with an unknown outcome succeeded
     */
    void commit(SqlSession writer, Runnable onUnknown);

    /** Rolls back the transaction. */
    void rollback(SqlSession writer);

    /**
     * Removes the leftover bytes of deleted rows from the store's files, as far as the database permits. Call this
     * between transactions.
     */
    void scrub();

    /**
     * Stops waiting for the database server, so that the store can be closed. This also ends any attempts to find out
     * whether the last commit succeeded.
     */
    void abortWaits();

    @Override
    void close();
}
