package health.countersign.store.entry;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;

/** Finds changes by their ledger transaction, author or state, or by a FHIR resource that they wrote. */
public record ChangeLookup(SqlSession session) {
    private static final String UNCOMMITTED = "SELECT p.ord, p.change_id, p.section, e.body FROM proposals p"
            + " LEFT JOIN entries e ON e.ord = p.ord WHERE ";
    private static final String LATEST = " ORDER BY p.ord DESC, e.place LIMIT ?";

    /**
     * A change and its local sequence number ({@code ord}), which increases with each change that this store receives.
     */
    public record IndexedChange(long ord, ChangeId change) {}

    /**
     * One entry of a change that is not on the ledger. The body is empty if this organization has not stored the entry
     * in plaintext.
     */
    public record UncommittedEntry(IndexedChange change, Section section, Optional<Bytes> body) {}

    /** Returns the changes of a transaction, in order. */
    public List<ChangeId> inTransaction(String transaction) {
        return session.list(
                "SELECT c.change_id FROM transactions t JOIN changes c ON c.seq = t.seq"
                        + " AND c.transaction_id = t.transaction_id WHERE t.transaction_id = ? ORDER BY c.place",
                row -> new ChangeId(row.getString(1)),
                transaction);
    }

    /** Returns every change that wrote a version of the entry, regardless of its outcome. */
    public List<IndexedChange> versions(CurrentResourceVersion entry) {
        return session.list(
                "SELECT p.ord, p.change_id FROM entries e JOIN proposals p ON p.ord = e.ord"
                        + " WHERE e.card = ? AND e.id = ? AND e.type = ?",
                row -> new IndexedChange(row.getLong(1), new ChangeId(row.getString(2))),
                entry.card().value(),
                entry.id(),
                entry.type());
    }

    /** Returns an organization's latest changes regardless of their outcome, newest first. */
    public List<ChangeId> latestOf(OrganizationId author, int limit) {
        return session.list(
                "SELECT change_id FROM proposals WHERE author = ? ORDER BY ord DESC LIMIT ?",
                row -> new ChangeId(row.getString(1)),
                author.value(),
                limit);
    }

    /** Returns up to {@code limit} entries from undecided changes, newest first. */
    public List<UncommittedEntry> open(int limit) {
        return uncommitted(
                "p.state IN ('submitted', 'pending', 'endorsed') AND p.ord IN (SELECT ord FROM pending_touches)",
                limit);
    }

    /** Returns up to {@code limit} entries from rejected or expired changes, newest first. */
    public List<UncommittedEntry> ended(int limit) {
        return uncommitted("p.state IN ('expired', 'rejected')", limit);
    }

    private List<UncommittedEntry> uncommitted(String condition, int limit) {
        return session.list(
                UNCOMMITTED + condition + LATEST,
                row -> new UncommittedEntry(
                        new IndexedChange(row.getLong(1), new ChangeId(row.getString(2))),
                        Section.of(row.getString(3)),
                        Optional.ofNullable(row.getBytes(4)).map(StoredBodyCodec::decode)),
                limit);
    }
}
