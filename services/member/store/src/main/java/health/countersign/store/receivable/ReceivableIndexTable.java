package health.countersign.store.receivable;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records which cards have claims on which list of receivables. It only selects the cards to examine, and is outdated
 * for the cards in {@link StaleReceivableTable}.
 */
public record ReceivableIndexTable(SqlSession session) {
    /** If fewer cards than this are overdue, they are looked up by their dates and sorted in memory. */
    private static final int MAX_SORTED_CARDS = 500;

    private static final String SELECT = "SELECT card FROM receivable_cards WHERE list = ? AND members = ?";

    /**
     * A claim's presence on a list.
     *
     * @param payer the id of the member that adjudicates the claim; empty if it is unknown
     * @param since the claim's date, if the list depends on it
     */
    public record Listing(String list, String author, String payer, Optional<LocalDate> since) {}

    /**
     * The claims to find on a list.
     *
     * @param author the id of the claims' author, or an empty string for any
     * @param payer the id of the claims' payer, or an empty string for any
     * @param before the day before which the claims are dated, if the list depends on it
     */
    public record Query(String list, String author, String payer, Optional<LocalDate> before) {}

    /** Each combination of filters has its own rows, so that no query reads rows that it then discards. */
    private record Key(String list, String members) {
        static Key of(String list, String author, String payer) {
            return new Key(list, author + " " + payer);
        }
    }

    /** Replaces the rows of a card. */
    public void put(CardId card, List<Listing> listings) {
        Map<Key, Optional<LocalDate>> oldest = new LinkedHashMap<>();
        for (Listing listing : listings) {
            for (String author : List.of("", listing.author())) {
                for (String payer : List.of("", listing.payer())) {
                    oldest.merge(
                            Key.of(listing.list(), author, payer),
                            listing.since(),
                            (one, other) ->
                                    Stream.concat(one.stream(), other.stream()).min(Comparator.naturalOrder()));
                }
            }
        }
        session.update("DELETE FROM receivable_cards WHERE card = ?", card.value());
        session.updateEach(
                "INSERT INTO receivable_cards (list, members, card, since) VALUES (?, ?, ?, ?)",
                oldest.entrySet().stream()
                        .map(row -> new Object[] {
                            row.getKey().list(),
                            row.getKey().members(),
                            card.value(),
                            row.getValue().map(LocalDate::toEpochDay).orElse(null)
                        })
                        .toList());
    }

    /** Returns up to {@code limit} matching cards in ascending order, starting after the given card. */
    public List<CardId> find(Query query, Optional<CardId> after, int limit) {
        Key key = Key.of(query.list(), query.author(), query.payer());
        String last = after.map(CardId::value).orElse("");
        if (query.before().isEmpty()) {
            return cards(SELECT + " AND card > ? ORDER BY card LIMIT ?", key.list(), key.members(), last, limit);
        }
        long day = query.before().get().toEpochDay();
        List<CardId> oldest = cards(
                SELECT + " AND since < ? ORDER BY since LIMIT ?", key.list(), key.members(), day, MAX_SORTED_CARDS);
        if (oldest.size() < MAX_SORTED_CARDS) {
            return oldest.stream()
                    .filter(card -> card.value().compareTo(last) > 0)
                    .sorted()
                    .limit(limit)
                    .toList();
        }
        // The addition keeps the database from using the index on the dates, with which it would sort all matches.
        return cards(
                SELECT + " AND since + 0 < ? AND card > ? ORDER BY card LIMIT ?",
                key.list(),
                key.members(),
                day,
                last,
                limit);
    }

    private List<CardId> cards(String sql, Object... arguments) {
        return session.list(sql, row -> new CardId(row.getString(1)), arguments);
    }
}
