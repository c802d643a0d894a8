package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;

/**
 * Decides when the lookups of one request should read all of a card's entries of a type, instead of querying for each.
 * A large import then needs few queries, and a small change does not read a large card. Not thread-safe.
 */
public final class CardScanPolicy {
    /** The number of rows that can be read for the cost of one query. */
    private static final int ROWS_PER_QUERY = 16;

    private final SqlSession session;
    private final CardId card;
    private final String type;
    private int lookups;

    public CardScanPolicy(SqlSession session, CardId card, String type) {
        this.session = session;
        this.card = card;
        this.type = type;
    }

    /** Counts a lookup, and returns whether a scan costs no more than the lookups so far. */
    public boolean shouldScan() {
        lookups++;
        // The size of the card is checked only when the count has doubled.
        return Integer.bitCount(lookups) == 1
                && !session.exists(
                        "SELECT 1 FROM current_entries WHERE card = ? AND type = ? ORDER BY id LIMIT 1 OFFSET ?",
                        card.value(),
                        type,
                        lookups * ROWS_PER_QUERY);
    }
}
