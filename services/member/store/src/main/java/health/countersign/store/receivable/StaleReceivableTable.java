package health.countersign.store.receivable;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardPatientReader;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Tracks the cards for which the {@link ReceivableIndexTable} and the {@link AuthorizationIndexTable} may be outdated.
 * Every list examines these cards. A write marks its card in the same transaction, and a background task removes the
 * mark. A mark is <em>partial</em> if only the accounts of recorded changes are outdated.
 */
public record StaleReceivableTable(SqlSession session) {
    /** The token of a card that stays marked, because its lists can change without a write. */
    private static final long PERMANENT = 0;

    private static final String INSERT = "INSERT INTO stale_receivable_cards (card, token) ";
    private static final String OR_RENEW = " ON CONFLICT (card) DO UPDATE SET token = excluded.token";

    private static final String IF_HAS_CLAIMS =
            " WHERE EXISTS (SELECT 1 FROM resources WHERE type = 'Claim' AND card = ?)"
                    + " OR EXISTS (SELECT 1 FROM receivable_cards WHERE card = ?)"
                    + " OR EXISTS (SELECT 1 FROM authorization_index WHERE card = ?)"
                    + " OR EXISTS (SELECT 1 FROM account_keys WHERE card = ?)";

    /** Any other statement that renews the token, also one of an earlier release, thereby ends a partial mark. */
    private static final String MARK_PARTIAL = "INSERT INTO stale_receivable_cards (card, token, partial_token)"
            + " SELECT ?, ?, ?" + IF_HAS_CLAIMS + OR_RENEW + ", partial_token = CASE"
            + " WHEN stale_receivable_cards.partial_token = stale_receivable_cards.token THEN excluded.token END";

    /** The condition of the partial index {@code resources_not_tracked}. */
    private static final String NOT_TRACKED = " WHERE tracked = 0 AND type IN ('Claim', 'ClaimResponse',"
            + " 'Consent', 'Coverage', 'ExplanationOfBenefit', 'Patient', 'PaymentNotice', 'PaymentReconciliation')";

    /**
     * The mark of a card.
     *
     * @param token a random number that changes whenever the card is marked again
     */
    public record Mark(CardId card, long token) {}

    /** Marks a card and all cards that can be reached through its links, as far as they have or had claims. */
    public void mark(CardId card) {
        for (String each : reachableFrom(card)) {
            session.queueUpdate(
                    INSERT + "SELECT ?, ?" + IF_HAS_CLAIMS + OR_RENEW, each, newToken(), each, each, each, each);
        }
    }

    /**
     * Marks the same cards as {@link #mark}, for a change that affects no accounts other than those of its own entries.
     * A mark that is not partial stays so.
     */
    public void markPartial(CardId card, ChangeId change) {
        for (String each : reachableFrom(card)) {
            long token = newToken();
            session.queueUpdate(MARK_PARTIAL, each, token, token, each, each, each, each);
            session.queueUpdate(
                    "INSERT INTO stale_receivable_changes (card, ord) SELECT s.card, p.ord"
                            + " FROM stale_receivable_cards s CROSS JOIN proposals p WHERE s.card = ?"
                            + " AND s.partial_token = s.token AND p.change_id = ? ON CONFLICT DO NOTHING",
                    each,
                    change.hex());
        }
    }

    private List<String> reachableFrom(CardId card) {
        ResourceRepository resources = new ResourceRepository(session);
        Set<CardId> seen = new LinkedHashSet<>(Set.of(card));
        Deque<CardId> next = new ArrayDeque<>(seen);
        while (!next.isEmpty()) {
            new CardPatientReader(resources, next.remove())
                    .linked().stream().filter(seen::add).forEach(next::add);
        }
        return seen.stream().map(CardId::value).toList();
    }

    /** Returns whether a mark is still in place and partial. */
    public boolean isPartial(Mark mark) {
        return session.exists(
                "SELECT 1 FROM stale_receivable_cards WHERE card = ? AND token = ? AND partial_token = token",
                mark.card().value(),
                mark.token());
    }

    /** Returns the current versions of the entries of some types that the changes of a partial mark have written. */
    public List<Version> changedEntries(Mark mark, List<String> types) {
        return session.listIn(
                "SELECT DISTINCT r.ord, r.place FROM stale_receivable_changes s CROSS JOIN entries e"
                        + " CROSS JOIN resources r WHERE s.card = ? AND e.ord = s.ord AND r.card = e.card"
                        + " AND r.id = e.id AND r.type = e.type AND e.type IN (%s)",
                row -> new Version(row.getLong(1), row.getInt(2)),
                types,
                mark.card().value());
    }

    /** Marks all cards that have a claim. */
    public void markAll() {
        session.queueUpdate(
                INSERT + "SELECT DISTINCT card, ? FROM resources WHERE type = 'Claim'" + OR_RENEW, newToken());
    }

    /** Marks the cards whose entries releases before 0.5.0 have stored or erased, because they set no marks. */
    public void markUntrackedChanges() {
        session.list("SELECT DISTINCT card FROM erased_sections", row -> new CardId(row.getString(1)))
                .forEach(this::mark);
        if (session.update("UPDATE resources SET tracked = 1" + NOT_TRACKED) > 0) {
            markAll();
        }
    }

    /** Returns up to {@code limit} marked cards in ascending order, starting after the given card. */
    public List<CardId> cards(Optional<CardId> after, int limit) {
        return session.list(
                "SELECT card FROM stale_receivable_cards WHERE card > ? ORDER BY card LIMIT ?",
                row -> new CardId(row.getString(1)),
                after.map(CardId::value).orElse(""),
                limit);
    }

    /** Returns up to {@code limit} marks that are not permanent. */
    public List<Mark> pending(int limit) {
        return session.list(
                "SELECT card, token FROM stale_receivable_cards WHERE token <> ? ORDER BY card LIMIT ?",
                row -> new Mark(new CardId(row.getString(1)), row.getLong(2)),
                PERMANENT,
                limit);
    }

    /** Removes a mark. Returns false if the card has been marked again, or another replica has removed the mark. */
    public boolean remove(Mark mark) {
        return end(mark, "DELETE FROM stale_receivable_cards");
    }

    /**
     * Leaves a card marked, but excludes it from {@link #pending} until it is marked again. Returns false in the same
     * cases as {@link #remove}.
     */
    public boolean makePermanent(Mark mark) {
        return end(mark, "UPDATE stale_receivable_cards SET token = " + PERMANENT);
    }

    private boolean end(Mark mark, String statement) {
        String card = mark.card().value();
        boolean isCurrent = session.update(statement + " WHERE card = ? AND token = ?", card, mark.token()) > 0;
        if (isCurrent) {
            session.queueUpdate("DELETE FROM stale_receivable_changes WHERE card = ?", card);
        }
        return isCurrent;
    }

    private static long newToken() {
        return ThreadLocalRandom.current().nextLong(PERMANENT + 1, Long.MAX_VALUE);
    }
}
