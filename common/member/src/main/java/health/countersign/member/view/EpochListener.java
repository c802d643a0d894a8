package health.countersign.member.view;

import health.countersign.store.engine.SqlSession;

/** Listener that is notified when a lane enters an epoch. */
public interface EpochListener {
    /**
     * Called when a lane enters a new epoch. It runs on the database's writer thread, in the transaction that stores
     * the epoch.
     */
    void onEntering(SqlSession session, int lane);

    /** Called on the organization's event loop once the epoch is durable, even if another replica applied it. */
    void onEntered(int lane);
}
