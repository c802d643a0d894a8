package health.countersign.store.check;

import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.store.check.CheckTable.StoredCheck;
import health.countersign.store.engine.SqlSession;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores the lines of checks with their state, and maintains their index keys and the work list. */
public record CheckLineTable(SqlSession session) {
    static final String INSERT_KEY = "INSERT INTO check_keys (key, received, card, line) VALUES (?, ?, ?, ?)";

    private static final String COLUMNS = "SELECT l.card, l.line, l.kind, l.amount, l.reason, l.hash, l.detail,"
            + " l.matched_card, l.assignment, l.erasure";
    private static final String SELECT = COLUMNS + " FROM check_lines l ";
    private static final String BY_KEY = COLUMNS + " FROM check_keys k CROSS JOIN check_lines l WHERE k.key = ?"
            + " AND l.card = k.card AND l.line = k.line";

    /** Stores the lines of a new check. */
    public void add(StoredCheck check, List<StoredLine> lines) {
        session.updateEach(
                "INSERT INTO check_lines (card, line, received, kind, amount, reason, hash, detail, matched_card,"
                        + " erasure, listed) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                lines.stream()
                        .map(stored -> new Object[] {
                            check.card().value(),
                            stored.position(),
                            check.received(),
                            stored.line().kind(),
                            stored.line().amount().toPlainString(),
                            stored.line().reason(),
                            stored.line().hash().hex(),
                            stored.line().detail().orElse(null),
                            stored.matchedCard().map(CardId::value).orElse(null),
                            stored.erasure().name(),
                            listed(check, stored)
                        })
                        .toList());
        addKeys(check, lines);
    }

    /** Stores the new state of a line. */
    public void update(StoredLine stored) {
        StoredCheck check = new CheckTable(session).find(stored.check()).orElseThrow();
        session.update(
                "UPDATE check_lines SET detail = ?, matched_card = ?, assignment = ?, erasure = ?, listed = ?"
                        + " WHERE card = ? AND line = ?",
                stored.line().detail().orElse(null),
                stored.matchedCard().map(CardId::value).orElse(null),
                stored.lastAssignment().map(StoredAssignment::text).orElse(null),
                stored.erasure().name(),
                listed(check, stored),
                check.card().value(),
                stored.position());
        session.update(
                "DELETE FROM check_keys WHERE card = ? AND line = ?",
                check.card().value(),
                stored.position());
        addKeys(check, List.of(stored));
    }

    /** A claim line without a payment is a denial, which somebody must still see. */
    private static int listed(StoredCheck check, StoredLine stored) {
        boolean needsWork = stored.line().isClaim() || stored.line().amount().signum() != 0;
        return check.incoming() && needsWork && stored.status() == StoredLine.LineStatus.UNMATCHED ? 1 : 0;
    }

    private void addKeys(StoredCheck check, List<StoredLine> lines) {
        session.updateEach(
                INSERT_KEY,
                lines.stream()
                        .flatMap(line -> CheckKeys.of(line).stream().map(key -> new Object[] {
                            key, check.received(), check.card().value(), line.position()
                        }))
                        .toList());
    }

    /** Returns all lines of a check, in order. */
    public List<StoredLine> of(CardId check) {
        return session.list(SELECT + "WHERE l.card = ? ORDER BY l.line", CheckLineTable::row, check.value());
    }

    List<StoredLine> adjustments(CardId check) {
        return session.list(
                SELECT + "WHERE l.card = ? AND l.kind = ?", CheckLineTable::row, check.value(), CheckLine.ADJUSTMENT);
    }

    /** Returns the line at a position, which counts from 1. */
    public Optional<StoredLine> find(CardId check, int position) {
        return session.one(SELECT + "WHERE l.card = ? AND l.line = ?", CheckLineTable::row, check.value(), position);
    }

    List<StoredLine> withKey(String key) {
        return session.list(BY_KEY, CheckLineTable::row, key);
    }

    /** Returns the lines of a patient's card that have both an assignment and the payer's response. */
    List<StoredLine> assignedAndMatched(CardId patient) {
        return session.list(
                BY_KEY + " AND l.assignment IS NOT NULL AND l.matched_card IS NOT NULL",
                CheckLineTable::row,
                CheckKeys.card(patient));
    }

    /** Returns a page of the work list of unmatched amounts, oldest first. */
    public List<StoredLine> unmatched(CheckCursor after, int limit) {
        return session.list(
                SELECT + "WHERE l.listed = 1 AND (l.received, l.card, l.line) > (?, ?, ?)"
                        + " ORDER BY l.received, l.card, l.line LIMIT ?",
                CheckLineTable::row,
                after.received(),
                after.card(),
                after.line(),
                limit);
    }

    private static StoredLine row(ResultSet row) throws SQLException {
        return new StoredLine(
                new CardId(row.getString(1)),
                new CheckLine(
                        row.getInt(2),
                        row.getString(3),
                        new BigDecimal(row.getString(4)),
                        row.getString(5),
                        new Digest(row.getString(6)),
                        Optional.ofNullable(row.getString(7))),
                Optional.ofNullable(row.getString(8)).map(CardId::new),
                Optional.ofNullable(row.getString(9)).map(StoredAssignment::parse),
                StoredLine.Erasure.valueOf(row.getString(10)));
    }
}
