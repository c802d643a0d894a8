package health.countersign.store.receivable;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.receivable.ReceivableIndexTable.Listing;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stores the keys that relate the entries of an account, and the lists that each claim is on. With them, the {@link
 * ReceivableIndexTable} of a card can be updated without reading all of its claims. They are outdated for the cards in
 * {@link StaleReceivableTable}.
 *
 * @param card the card of the claims. The keys also cover the entries of its linked cards.
 */
public record AccountIndexTable(SqlSession session, CardId card) {
    private static final String INSERT_CLAIM =
            "INSERT INTO receivable_claims (card, claim, listing, since) VALUES (?, ?, ?, ?)";

    /** Returns whether the card's rows are missing, because it is new or is always examined. */
    public boolean isEmpty() {
        return !session.exists("SELECT 1 FROM account_keys WHERE card = ? ORDER BY hash LIMIT 1", card.value());
    }

    /** Deletes the rows of the card. */
    public void clear() {
        session.queueUpdate("DELETE FROM account_keys WHERE card = ?", card.value());
        session.queueUpdate("DELETE FROM receivable_claims WHERE card = ?", card.value());
    }

    /** Returns the hashes that stand for keys in this table. A collision only joins two groups of accounts. */
    public static List<Long> hashes(Set<String> keys) {
        return keys.stream().map(key -> (long) key.hashCode()).distinct().toList();
    }

    /** Adds the {@link #hashes} of the keys of entries. Those of their earlier versions remain. */
    public void addKeys(Map<Version, List<Long>> hashes) {
        List<Object[]> rows = new ArrayList<>();
        hashes.forEach((version, ofVersion) ->
                ofVersion.forEach(hash -> rows.add(new Object[] {card.value(), hash, version.ord(), version.place()})));
        session.insertAll(
                "INSERT INTO account_keys (card, hash, ord, place) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", rows);
    }

    /** Returns the current versions of the entries that have one of the distinct {@link #hashes}. */
    public List<CurrentResourceVersion> find(List<Long> hashes) {
        return session.listIn(
                "SELECT " + CurrentResourceVersion.COLUMNS + " FROM account_keys k CROSS JOIN entries e"
                        + " CROSS JOIN resources r WHERE e.ord = k.ord AND e.place = k.place AND r.card = e.card"
                        + " AND r.id = e.id AND r.type = e.type AND k.card = ? AND k.hash IN (%s)",
                CurrentResourceVersion.rows(session),
                hashes,
                card.value());
    }

    /** Returns whether an entry has one of the distinct {@link #hashes}. */
    public boolean contains(List<Long> hashes) {
        return !session.listIn(
                        "SELECT 1 FROM account_keys WHERE card = ? AND hash IN (%s) LIMIT 1",
                        row -> true, hashes, card.value())
                .isEmpty();
    }

    /** Deletes the listings of claims, which are given by their ids on the card. */
    public void removeListings(Set<String> claims) {
        session.updateEach(
                "DELETE FROM receivable_claims WHERE card = ? AND claim = ?",
                claims.stream().map(claim -> new Object[] {card.value(), claim}).toList());
    }

    /** Adds the listings of claims that have none, by their ids on the card. */
    public void addListings(Map<String, List<Listing>> byClaim) {
        List<Object[]> rows = new ArrayList<>();
        byClaim.forEach((claim, listings) -> listings.forEach(listing -> rows.add(new Object[] {
            card.value(),
            claim,
            String.join(" ", listing.list(), listing.author(), listing.payer()),
            listing.since().map(LocalDate::toEpochDay).orElse(null)
        })));
        session.updateEach(INSERT_CLAIM, rows);
    }

    /** Returns the oldest listing for each list, author and payer. It reads one row for each result. */
    public List<Listing> oldestListings() {
        return Stream.iterate(
                        firstAfter(""),
                        Optional::isPresent,
                        previous -> firstAfter(previous.orElseThrow().getKey()))
                .map(row -> row.orElseThrow().getValue())
                .toList();
    }

    private Optional<Map.Entry<String, Listing>> firstAfter(String listing) {
        return session.one(
                "SELECT listing, since FROM receivable_claims WHERE card = ? AND listing > ?"
                        + " ORDER BY listing, since LIMIT 1",
                row -> Map.entry(row.getString(1), listing(row)),
                card.value(),
                listing);
    }

    private static Listing listing(ResultSet row) throws SQLException {
        String[] parts = row.getString(1).split(" ", 3);
        long day = row.getLong(2);
        Optional<LocalDate> since = row.wasNull() ? Optional.empty() : Optional.of(LocalDate.ofEpochDay(day));
        return new Listing(parts[0], parts[1], parts[2], since);
    }
}
