package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports the committed changes and attachment files that this organization may read but does not have. Data is often
 * missing for a moment, for example after a handover. An item is <em>overdue</em> once it has been missing for about a
 * minute, until an operator acknowledges its loss.
 */
public record MissingDataRepository(SqlSession session, Instant now) {
    /** The number of failed downloads after which a file is overdue. Their delays add up to about a minute. */
    public static final int OVERDUE_TRIES = 6;

    private static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

    /** One row for each missing item. The condition with both states lets the database use its partial index. */
    private static final String ITEMS = """
             FROM (SELECT card, 1 AS is_change, 0 AS lost, acknowledged,
                CASE WHEN noticed <= ? THEN 1 ELSE 0 END AS late FROM missing_contents
            UNION ALL SELECT p.card, 0, MAX(a.lost), MIN(a.acknowledged), CASE WHEN MAX(a.tries) >= ? THEN 1 ELSE 0 END
                FROM attachments a CROSS JOIN proposals p WHERE a.state IN ('wanted', 'unkept') AND a.next_try > 0
                AND a.state = 'wanted' AND p.ord = a.ord AND p.state = 'committed' GROUP BY p.card, a.file) AS gaps
            """;

    private static final String SUMS = "SELECT SUM(is_change), SUM(1 - is_change), SUM(lost),"
            + " SUM(late * (1 - acknowledged)), SUM(acknowledged)";

    /**
     * The numbers of missing items.
     *
     * @param lostFiles the files that no other organization provides
     * @param overdue the changes and files that need an operator's attention
     * @param acknowledged the changes and files whose loss an operator has accepted
     */
    public record Counts(long changes, long files, long lostFiles, long overdue, long acknowledged) {
        private static Counts of(ResultSet row) throws SQLException {
            return new Counts(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5));
        }
    }

    /** A card that lacks data. */
    public record AffectedCard(CardId card, Counts counts) {}

    public Counts total() {
        return session.one(SUMS + ITEMS, Counts::of, overdueIfNoticedBy(), OVERDUE_TRIES)
                .orElseThrow();
    }

    /** Returns a page of the affected cards, in the order of their ids. */
    public List<AffectedCard> cards(Optional<CardId> after, int limit) {
        return session.list(
                SUMS + ", card" + ITEMS + "WHERE card > ? GROUP BY card ORDER BY card LIMIT ?",
                row -> new AffectedCard(new CardId(row.getString(6)), Counts.of(row)),
                overdueIfNoticedBy(),
                OVERDUE_TRIES,
                after.map(CardId::value).orElse(""),
                limit);
    }

    public boolean hasOverdueChanges() {
        return session.exists(
                "SELECT 1 FROM missing_contents WHERE noticed <= ? AND acknowledged = 0 LIMIT 1", overdueIfNoticedBy());
    }

    /** Starts the clock of the changes that have gone missing since the last call. */
    public void noticeChanges() {
        session.update("UPDATE missing_contents SET noticed = ? WHERE noticed IS NULL", now.toEpochMilli());
    }

    /** Accepts the loss of everything that a card lacks now. Returns false if the card lacks nothing. */
    public boolean acknowledge(CardId card) {
        int changes = session.update("UPDATE missing_contents SET acknowledged = 1 WHERE card = ?", card.value());
        int files = session.update(
                "UPDATE attachments SET acknowledged = 1, lost = 1 WHERE state = 'wanted' AND next_try > 0"
                        + " AND ord IN (SELECT ord FROM proposals WHERE card = ? AND state = 'committed')",
                card.value());
        return changes + files > 0;
    }

    private long overdueIfNoticedBy() {
        return now.minus(OVERDUE_AFTER).toEpochMilli();
    }
}
