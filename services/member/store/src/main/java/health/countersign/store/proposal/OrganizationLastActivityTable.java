package health.countersign.store.proposal;

import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Finds when each organization was last active in the event log. */
public record OrganizationLastActivityTable(SqlSession session) {
    /**
     * The maximum number of recent proposals to search for an organization's latest activity. Without a limit, the
     * query would scan the whole table if the organization has never been active.
     */
    private static final int MAX_SCANNED = 200_000;

    /**
     * An organization's latest activity: a proposal that it authored, approved or refused.
     *
     * @param ord the proposal's sequence number, in order of arrival at this store
     * @param at the time at which the organization's proposal or response was appended to Kafka
     */
    public record LastSeen(long ord, Instant at) {}

    public Optional<LastSeen> last(OrganizationId organization) {
        return session.one(
                "SELECT p.ord, p.appended, a.appended FROM proposals p"
                        + " LEFT JOIN answers a ON a.change_id = p.change_id AND a.organization = ?"
                        + " WHERE p.ord > (SELECT MAX(ord) FROM proposals) - ? AND p.appended > 0 AND p.recovered = 0"
                        + " AND (p.author = ? OR a.change_id IS NOT NULL) ORDER BY p.ord DESC LIMIT 1",
                row -> new LastSeen(row.getLong(1), Instant.ofEpochMilli(Math.max(row.getLong(2), row.getLong(3)))),
                organization.value(),
                MAX_SCANNED,
                organization.value());
    }

    /**
     * Returns up to {@code limit} proposals that were last appended to Kafka after {@code from}, and first before
     * {@code until}, in order of arrival at this store. The list starts after the proposal whose local sequence number
     * is {@code ord}. It covers only the recent proposals that {@link #last} searches, because the activity before them
     * is unknown.
     */
    public List<ChangeId> after(long ord, Instant from, Instant until, int limit) {
        long newest = session.one("SELECT MAX(ord) FROM proposals", row -> row.getLong(1))
                .orElse(0L);
        return session.list(
                "SELECT change_id FROM proposals WHERE recovered = 0" + " AND ord > ? AND appended > ? AND "
                        + ProposalTable.FIRST_APPEND + " < ? ORDER BY ord LIMIT ?",
                row -> new ChangeId(row.getString(1)),
                Math.max(ord, newest - MAX_SCANNED),
                from.toEpochMilli(),
                until.toEpochMilli(),
                limit);
    }

    /** Returns the Kafka append time of the first proposal in this store. */
    public Optional<Instant> firstAppendTime() {
        return session.one(
                "SELECT appended FROM proposals WHERE appended > 0 ORDER BY ord LIMIT 1",
                row -> Instant.ofEpochMilli(row.getLong(1)));
    }
}
