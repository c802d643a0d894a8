package health.countersign.store.receivable;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records which cards have prior authorizations on which list, in the order of their deadlines. It only selects the
 * cards to examine, and is outdated for the cards in {@link StaleReceivableTable}.
 */
public record AuthorizationIndexTable(SqlSession session) {
    /** Matches all requests by their search parameter {@code use}, without reading their content. */
    private static final String MAY_BE_REQUEST = "r.type = 'Claim' AND r.search LIKE '%preauthorization%'";

    /** A list with its filters. In a query, an empty string stands for any author, payer or year. */
    public record Selection(String list, String author, String payer, String year) {
        /** Returns the queries that find an authorization with these values. */
        public Stream<Selection> matchingQueries() {
            return Stream.of("", author)
                    .flatMap(byAuthor -> Stream.of("", payer)
                            .flatMap(byPayer ->
                                    Stream.of("", year).map(byYear -> new Selection(list, byAuthor, byPayer, byYear))));
        }

        private String filters() {
            return String.join(" ", author, payer, year);
        }
    }

    /** An authorization's presence on a list, with its deadline in epoch milliseconds. */
    public record Listing(Selection selection, long due) {}

    /** A card with the deadline of one of its authorizations, in epoch milliseconds. */
    public record Deadline(long due, CardId card) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            return due == other.due ? card.compareTo(other.card) : Long.compare(due, other.due);
        }
    }

    /** Replaces the rows of a card. Each combination of filters has its own rows, so that no query discards any. */
    public void put(CardId card, List<Listing> listings) {
        session.update("DELETE FROM authorization_index WHERE card = ?", card.value());
        session.updateEach(
                "INSERT INTO authorization_index (list, filters, due, card) VALUES (?, ?, ?, ?)",
                listings.stream()
                        .flatMap(listing ->
                                listing.selection().matchingQueries().map(query -> new Listing(query, listing.due())))
                        .distinct()
                        .map(row -> new Object[] {
                            row.selection().list(), row.selection().filters(), row.due(), card.value()
                        })
                        .toList());
    }

    /** Returns up to {@code limit} deadlines in ascending order, starting after the given one. */
    public List<Deadline> find(Selection query, Optional<Deadline> after, int limit) {
        return session.list(
                "SELECT due, card FROM authorization_index WHERE list = ? AND filters = ? AND (due, card) > (?, ?)"
                        + " ORDER BY due, card LIMIT ?",
                row -> new Deadline(row.getLong(1), new CardId(row.getString(2))),
                query.list(),
                query.filters(),
                after.map(Deadline::due).orElse(Long.MIN_VALUE),
                after.map(last -> last.card().value()).orElse(""),
                limit);
    }

    /** Returns the cards that can have a request, and whose rows may be outdated. */
    public List<CardId> staleCards() {
        return cards("SELECT card FROM stale_receivable_cards WHERE EXISTS (SELECT 1 FROM resources r"
                + " WHERE r.card = stale_receivable_cards.card AND " + MAY_BE_REQUEST + ")");
    }

    /** Returns all cards that can have a request. This reads the search values of every claim. */
    public List<CardId> allCards() {
        return cards("SELECT DISTINCT r.card FROM resources r WHERE " + MAY_BE_REQUEST);
    }

    private List<CardId> cards(String sql) {
        return session.list(sql, row -> new CardId(row.getString(1)));
    }
}
