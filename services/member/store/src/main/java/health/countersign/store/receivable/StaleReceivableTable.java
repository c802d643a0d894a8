package health.countersign.store.receivable;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardPatientReader;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Tracks the cards for which the {@link ReceivableIndexTable} and the {@link AuthorizationIndexTable} may be outdated.
 * Every list examines these cards. A write marks its card in the same transaction, and a background task removes the
 * mark.
 */
public record StaleReceivableTable(SqlSession session) {
    /** The token of a card that stays marked, because its lists can change without a write. */
    private static final long PERMANENT = 0;

    private static final String INSERT = "INSERT INTO stale_receivable_cards (card, token) ";
    private static final String OR_RENEW = " ON CONFLICT (card) DO UPDATE SET token = excluded.token";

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
        ResourceRepository resources = new ResourceRepository(session);
        Set<CardId> seen = new HashSet<>(Set.of(card));
        Deque<CardId> next = new ArrayDeque<>(seen);
        while (!next.isEmpty()) {
            CardId each = next.remove();
            session.queueUpdate(
                    INSERT + "SELECT ?, ? WHERE EXISTS (SELECT 1 FROM resources WHERE type = 'Claim' AND card = ?)"
                            + " OR EXISTS (SELECT 1 FROM receivable_cards WHERE card = ?)"
                            + " OR EXISTS (SELECT 1 FROM authorization_index WHERE card = ?)" + OR_RENEW,
                    each.value(),
                    newToken(),
                    each.value(),
                    each.value(),
                    each.value());
            new CardPatientReader(resources, each)
                    .linked().stream().filter(seen::add).forEach(next::add);
        }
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
        return session.update(
                        "DELETE FROM stale_receivable_cards WHERE card = ? AND token = ?",
                        mark.card().value(),
                        mark.token())
                > 0;
    }

    /** Leaves a card marked, but excludes it from {@link #pending} until it is marked again. */
    public void makePermanent(Mark mark) {
        session.queueUpdate(
                "UPDATE stale_receivable_cards SET token = ? WHERE card = ? AND token = ?",
                PERMANENT,
                mark.card().value(),
                mark.token());
    }

    private static long newToken() {
        return ThreadLocalRandom.current().nextLong(PERMANENT + 1, Long.MAX_VALUE);
    }
}
