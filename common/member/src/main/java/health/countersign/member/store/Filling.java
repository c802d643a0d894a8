package health.countersign.member.store;

import health.countersign.member.store.engine.Session;

/** Whether a store that was made from nothing still lacks what the log and the ledger held at that time. */
public final class Filling {
    private static final String NAME = "filling";

    private final Session session;

    public Filling(Session session) {
        this.session = session;
    }

    void begin() {
        session.update("INSERT INTO meta (name, value) VALUES (?, '') ON CONFLICT DO NOTHING", NAME);
    }

    /** It has all of it. */
    public void end() {
        session.update("DELETE FROM meta WHERE name = ?", NAME);
    }

    public boolean isOver() {
        return !session.exists("SELECT 1 FROM meta WHERE name = ?", NAME);
    }
}
