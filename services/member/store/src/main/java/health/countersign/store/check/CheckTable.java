package health.countersign.store.check;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores the committed checks whose lines this organization has read, and finds them. */
public record CheckTable(SqlSession session) {
    private static final String SELECT = "SELECT card, payer, issued, incoming, received, id FROM checks ";

    /**
     * A stored check. Its times are in epoch milliseconds.
     *
     * @param issued when the payer proposed the check
     * @param incoming whether this organization is the payee or its billing office
     * @param received when this organization first read the lines
     * @param id the id in this organization's REST API
     */
    public record StoredCheck(
            CardId card, OrganizationId payer, long issued, boolean incoming, long received, String id) {
        private static StoredCheck of(ResultSet row) throws SQLException {
            return new StoredCheck(
                    new CardId(row.getString(1)),
                    new OrganizationId(row.getString(2)),
                    row.getLong(3),
                    row.getInt(4) == 1,
                    row.getLong(5),
                    row.getString(6));
        }

        /** Returns the position of one of this check's lines, or that of the check for line 0. */
        public CheckCursor cursor(int line) {
            return new CheckCursor(received, card.value(), line);
        }
    }

    /** Stores a new check without its lines. If another payer has used the check's id, the card's id replaces it. */
    public StoredCheck add(CheckEntry check, long issued, boolean incoming) {
        String id = find(check.id()).isEmpty()
                ? check.id().toString()
                : check.card().value();
        session.update(
                "INSERT INTO checks (card, id, payer, npi, issued, incoming) VALUES (?, ?, ?, ?, ?, ?)",
                check.card().value(),
                id,
                check.parties().payer().value(),
                check.heading().npi(),
                issued,
                incoming ? 1 : 0);
        StoredCheck stored = find(check.card()).orElseThrow();
        session.update(
                CheckLineTable.INSERT_KEY,
                CheckKeys.number(check.heading().number()),
                stored.received(),
                check.card().value(),
                0);
        return stored;
    }

    public Optional<StoredCheck> find(CardId card) {
        return session.one(SELECT + "WHERE card = ?", StoredCheck::of, card.value());
    }

    /** Finds a check by its id in the REST API. */
    public Optional<StoredCheck> find(UUID id) {
        return session.one(SELECT + "WHERE id = ? ORDER BY received LIMIT 1", StoredCheck::of, id.toString());
    }

    /** Returns a page of all checks, oldest first. */
    public List<StoredCheck> page(CheckCursor after, int limit) {
        return session.list(
                SELECT + "WHERE (received, card) > (?, ?) ORDER BY received, card LIMIT ?",
                StoredCheck::of,
                after.received(),
                after.card(),
                limit);
    }

    /** Returns a page of the checks that have one of the {@link CheckKeys}, oldest first. */
    public List<StoredCheck> page(String key, CheckCursor after, int limit) {
        return session
                .list(
                        "SELECT DISTINCT received, card FROM check_keys WHERE key = ? AND (received, card) > (?, ?)"
                                + " ORDER BY received, card LIMIT ?",
                        row -> new CardId(row.getString(2)),
                        key,
                        after.received(),
                        after.card(),
                        limit)
                .stream()
                .map(card -> find(card).orElseThrow())
                .toList();
    }

    /** Returns a payer's latest checks to the payee with the given National Provider Identifier. */
    public List<StoredCheck> latest(OrganizationId payer, String npi, int limit) {
        return session.list(
                SELECT + "WHERE payer = ? AND npi = ? ORDER BY received DESC LIMIT ?",
                StoredCheck::of,
                payer.value(),
                npi,
                limit);
    }
}
