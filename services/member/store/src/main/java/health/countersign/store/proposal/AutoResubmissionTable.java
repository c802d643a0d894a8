package health.countersign.store.proposal;

import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Tracks which of this organization's proposals are resubmitted automatically after a rejection or expiry. A review
 * period of less than a day doubles with each attempt, up to one day. Otherwise, a period that the reviewers cannot
 * meet would make every attempt expire, forever.
 */
public record AutoResubmissionTable(SqlSession session) {
    private static final Duration MAX_EXTENDED_PERIOD = Duration.ofDays(1);
    private static final String ORD = "(SELECT ord FROM proposals WHERE change_id = ?)";

    /** A subquery, because with a join the database would start with all committed proposals. */
    private static final String COMMITTED = "(SELECT state FROM proposals p WHERE p.ord = repeats.ord) = 'committed'";

    /**
     * Registers a proposal for automatic resubmission.
     *
     * @param reviewPeriod how long reviewers have to respond to the first attempt
     */
    public void add(ChangeId change, Duration reviewPeriod) {
        session.queueUpdate(
                "INSERT INTO repeats (ord, millis) VALUES (" + ORD + ", ?)", change.hex(), reviewPeriod.toMillis());
    }

    /**
     * Returns how long reviewers have to respond when the proposal is resubmitted next. Returns empty if the proposal
     * is not registered for automatic resubmission.
     */
    public Optional<Duration> find(ChangeId change) {
        return session.one(
                "SELECT millis, times FROM repeats WHERE ord = " + ORD,
                row -> reviewPeriod(row.getLong(1), row.getInt(2) + 1),
                change.hex());
    }

    /**
     * A proposal that was rejected or expired and has not been resubmitted yet.
     *
     * @param resubmissions the number of earlier resubmissions
     * @param reviewPeriod how long reviewers had to respond
     */
    public record FailedProposal(ChangeId change, int resubmissions, Duration reviewPeriod) {}

    /**
     * Returns the proposals that are due for automatic resubmission, oldest first. A proposal is due if it is
     * registered in this table, was rejected or has expired, and has not been resubmitted yet.
     */
    public List<FailedProposal> ended() {
        return session.list(
                "SELECT p.change_id, r.times, r.millis FROM repeats r CROSS JOIN proposals p"
                        + " WHERE p.ord = r.ord AND p.state IN ('expired', 'rejected') ORDER BY r.ord",
                row -> new FailedProposal(
                        new ChangeId(row.getString(1)), row.getInt(2), reviewPeriod(row.getLong(3), row.getInt(2))));
    }

    /** Returns whether the proposal is registered for resubmission and is not itself a resubmission. */
    public boolean isFirstAttempt(ChangeId change) {
        return session.exists("SELECT 1 FROM repeats WHERE times = 0 AND ord = " + ORD, change.hex());
    }

    /**
     * Transfers automatic resubmission from a rejected or expired proposal to the proposal that replaces it. Does
     * nothing if the old proposal was not registered for automatic resubmission.
     */
    public void replace(ChangeId ended, ChangeId replacement) {
        session.queueUpdate(
                "UPDATE repeats SET times = times + 1, ord = " + ORD + " WHERE ord = " + ORD,
                replacement.hex(),
                ended.hex());
    }

    public boolean anyCommitted() {
        return session.exists("SELECT 1 FROM repeats WHERE " + COMMITTED + " LIMIT 1");
    }

    public void remove(ChangeId change) {
        session.queueUpdate("DELETE FROM repeats WHERE ord = " + ORD, change.hex());
    }

    /** Removes the committed proposals from this table, because they no longer need to be resubmitted. */
    public void removeCommitted() {
        session.queueUpdate("DELETE FROM repeats WHERE " + COMMITTED);
    }

    private static Duration reviewPeriod(long firstMillis, int resubmissions) {
        long limit = Math.max(firstMillis, MAX_EXTENDED_PERIOD.toMillis());
        return Duration.ofMillis((long) Math.min((double) limit, Math.scalb((double) firstMillis, resubmissions)));
    }
}
