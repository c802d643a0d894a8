package health.countersign.member.readmodel;

import health.countersign.store.engine.SqlSession;

/** Listener that is notified when a lane enters an epoch. */
public interface EpochListener {
    /**
     * Called when a lane enters a new epoch. It runs on the database's writer thread, in the transaction that stores
     * the epoch.
     */
    void onEntering(SqlSession session, int lane);

    /**
     * Called after a lane's switch to a new epoch has been stored durably, whether by this replica or by another. Runs
     * on the organization's event loop.
     */
    void onEntered(int lane);
}
