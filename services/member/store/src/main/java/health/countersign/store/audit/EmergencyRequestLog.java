package health.countersign.store.audit;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads one organization's requests for emergency access, and their reviews, from the access audit log. Both are
 * ordinary audit log entries, so the hash chain protects them and they survive a rebuild of the read model.
 *
 * @param requester this organization, or another member that has asked this organization to grant access
 */
public record EmergencyRequestLog(SqlSession session, OrganizationId requester) {

    /** The description of the audit log entry for a request. */
    public static final String REQUEST = "emergency";

    /** The description of the audit log entry for an organization that ends its own access. */
    public static final String END = "emergency end";

    /** The description of the audit log entry for a review, which the number of the request follows. */
    public static final String REVIEW = "emergency review ";

    // The description is a literal, so that the database can use its partial indexes.
    private static final String REQUESTS = " FROM read_records e WHERE e.what = 'emergency' AND e.organization = ?";
    private static final String SELECT = "SELECT e.number, e.at, e.subject, e.card, e.what, e.reason";
    private static final String UNREVIEWED = " AND NOT EXISTS (SELECT 1 FROM read_records r WHERE r.card = e.card"
            + " AND r.number > e.number AND r.what = ('emergency review ' || CAST(e.number AS TEXT)))";

    /** An audit log entry of one of the requester's users, with its sequence number. */
    public record LogEntry(
            long number, Instant at, String subject, CardId card, String what, Optional<String> reason) {}

    /** Returns a page of the requests after the given sequence number, oldest first. */
    public List<LogEntry> requests(long after, int limit, boolean onlyUnreviewed) {
        return session.list(
                SELECT + REQUESTS + " AND e.number > ?" + (onlyUnreviewed ? UNREVIEWED : "")
                        + " ORDER BY e.number LIMIT ?",
                EmergencyRequestLog::row,
                requester.value(),
                after,
                limit);
    }

    /** Returns the request with the given sequence number. */
    public Optional<LogEntry> request(long number) {
        return session.one(
                SELECT + REQUESTS + " AND e.number = ?", EmergencyRequestLog::row, requester.value(), number);
    }

    /** Returns the requests of one person after the given time, oldest first. */
    public List<LogEntry> requestsOf(String subject, Instant after) {
        return session.list(
                SELECT + REQUESTS + " AND e.subject = ? AND e.at > ? ORDER BY e.number",
                EmergencyRequestLog::row,
                requester.value(),
                subject,
                after.toEpochMilli());
    }

    /** Returns all requests of the organization after the given time, oldest first. */
    public List<LogEntry> requestsAfter(Instant after) {
        return session.list(
                SELECT + REQUESTS + " AND e.at > ? ORDER BY e.number",
                EmergencyRequestLog::row,
                requester.value(),
                after.toEpochMilli());
    }

    /** Returns whether anyone at the requesting organization has ever requested emergency access to the card. */
    public boolean hasRequestFor(CardId card) {
        return session.exists("SELECT 1" + REQUESTS + " AND e.card = ? LIMIT 1", requester.value(), card.value());
    }

    /** Returns the first review of a request. */
    public Optional<LogEntry> review(LogEntry request) {
        return session.one(
                SELECT + " FROM read_records e WHERE e.card = ? AND e.number > ? AND e.what = ?"
                        + " ORDER BY e.number LIMIT 1",
                EmergencyRequestLog::row,
                request.card().value(),
                request.number(),
                REVIEW + request.number());
    }

    /**
     * Returns what the requester's users did with a card after the given sequence number and before the given time.
     * Requests for emergency access and the work of their reviewers are left out.
     */
    public List<LogEntry> accesses(CardId card, long after, Instant before, int limit) {
        return session.list(
                SELECT + " FROM read_records e WHERE e.card = ? AND e.number > ? AND e.at < ? AND e.organization = ?"
                        + " AND e.what NOT LIKE 'emergency%' ORDER BY e.number LIMIT ?",
                EmergencyRequestLog::row,
                card.value(),
                after,
                before.toEpochMilli(),
                requester.value(),
                limit);
    }

    private static LogEntry row(ResultSet row) throws SQLException {
        return new LogEntry(
                row.getLong(1),
                Instant.ofEpochMilli(row.getLong(2)),
                row.getString(3),
                new CardId(row.getString(4)),
                row.getString(5),
                Optional.ofNullable(row.getString(6)));
    }
}
