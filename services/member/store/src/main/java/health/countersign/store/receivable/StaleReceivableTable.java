package health.countersign.store.receivable;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardPatientReader;
import health.countersign.store.entry.CurrentResourceVersion;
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
 * mark. A mark is <em>partial</em> if only the accounts of its queued changes are outdated. The task works through that
 * queue in batches, also while further changes arrive.
 */
public record StaleReceivableTable(SqlSession session) {
    /** The token of a card that stays marked, because its lists can change without a write. */
    private static final long PERMANENT = 0;

    private static final String INSERT = "INSERT INTO stale_receivable_cards (card, token, revision) ";
    private static final String OR_RENEW =
            " ON CONFLICT (card) DO UPDATE SET token = excluded.token, revision = excluded.revision";

    private static final String IF_HAS_CLAIMS =
            " WHERE EXISTS (SELECT 1 FROM resources WHERE type = 'Claim' AND card = ?)"
                    + " OR EXISTS (SELECT 1 FROM stale_receivable_cards WHERE card = ?)"
                    + " OR EXISTS (SELECT 1 FROM receivable_cards WHERE card = ?)"
                    + " OR EXISTS (SELECT 1 FROM authorization_index WHERE card = ?)"
                    + " OR EXISTS (SELECT 1 FROM account_keys WHERE card = ?)";

    /**
     * A new mark is partial only if the card's earlier entries are indexed. Any other statement that renews the token
     * makes the mark full. This includes the statements of a replica of the previous release.
     */
    private static final String MARK_PARTIAL = "INSERT INTO stale_receivable_cards"
            + " (card, token, revision, partial_token) SELECT ?, ?, ?,"
            + " (SELECT ? FROM account_keys WHERE card = ? ORDER BY hash LIMIT 1)" + IF_HAS_CLAIMS
            + " ON CONFLICT (card) DO UPDATE SET token = excluded.token, partial_token = CASE"
            + " WHEN stale_receivable_cards.partial_token = stale_receivable_cards.token THEN excluded.token END";

    private static final String QUEUE = "INSERT INTO stale_receivable_changes (card, ord, token) ";

    /** The condition of the partial index {@code resources_not_tracked}. */
    private static final String NOT_TRACKED = " WHERE tracked = 0 AND type IN ('Claim', 'ClaimResponse',"
            + " 'Consent', 'Coverage', 'ExplanationOfBenefit', 'Patient', 'PaymentNotice', 'PaymentReconciliation')";

    /**
     * The mark of a card.
     *
     * @param token a random number that changes whenever the card is marked again
     * @param revision a random number that changes whenever all accounts are marked, or a batch is stored
     */
    public record Mark(CardId card, long token, long revision, boolean isPartial) {}

    /**
     * A change whose accounts are outdated.
     *
     * @param token a random number that changes if the change is queued again, because its content has arrived late
     */
    public record QueuedChange(long ord, long token) {}

    /** Marks a card and all cards that can be reached through its links, as far as they have or had claims. */
    public void mark(CardId card) {
        for (String each : reachableFrom(card)) {
            long token = newToken();
            String sql = INSERT + "SELECT ?, ?, ?" + IF_HAS_CLAIMS + OR_RENEW;
            session.queueUpdate(sql, each, token, token, each, each, each, each, each);
        }
    }

    /**
     * Marks the same cards as {@link #mark}, for a change that affects no accounts other than those of its own entries.
     * A mark that is not partial stays so.
     */
    public void markPartial(CardId card, ChangeId change) {
        for (String each : reachableFrom(card)) {
            long token = newToken();
            session.queueUpdate(MARK_PARTIAL, each, token, token, token, each, each, each, each, each, each);
            session.queueUpdate(
                    QUEUE + "SELECT s.card, p.ord, s.token FROM stale_receivable_cards s CROSS JOIN proposals p"
                            + " WHERE s.card = ? AND s.partial_token = s.token AND p.change_id = ?"
                            + " ON CONFLICT (card, ord) DO UPDATE SET token = excluded.token",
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

    /**
     * Makes a mark partial, and queues all changes that have a current entry of some types. The caller must delete the
     * card's index rows. Returns false if the mark has been revised, removed or made permanent.
     *
     * @param cards all cards of the patient
     */
    public boolean queueAll(Mark mark, Set<CardId> cards, List<String> types) {
        if (!revise(mark, ", partial_token = token WHERE token <> " + PERMANENT)) {
            return false;
        }
        String card = mark.card().value();
        session.queueUpdate("DELETE FROM stale_receivable_changes WHERE card = ?", card);
        for (CardId source : cards) {
            types.forEach(type -> session.queueUpdate(
                    QUEUE + "SELECT DISTINCT ?, ord, ? FROM resources WHERE card = ? AND type = ?"
                            + " ON CONFLICT DO NOTHING",
                    card,
                    newToken(),
                    source.value(),
                    type));
        }
        return true;
    }

    /** Returns the oldest changes in the queue of a card, up to {@code limit}. */
    public List<QueuedChange> queuedChanges(CardId card, int limit) {
        return session.list(
                "SELECT ord, token FROM stale_receivable_changes WHERE card = ? ORDER BY ord LIMIT ?",
                row -> new QueuedChange(row.getLong(1), row.getLong(2)),
                card.value(),
                limit);
    }

    /** Returns whether the changes in the queue of a card have at least some entries, of any type. */
    public boolean hasQueuedEntries(CardId card, int atLeast) {
        return session.exists(
                "SELECT 1 FROM stale_receivable_changes s CROSS JOIN entries e WHERE s.card = ? AND e.ord = s.ord"
                        + " LIMIT 1 OFFSET ?",
                card.value(),
                atLeast - 1);
    }

    /** Returns the current versions of the entries of some types that a change has written. */
    public List<CurrentResourceVersion> entriesOf(QueuedChange change, List<String> types) {
        return session.listIn(
                "SELECT " + CurrentResourceVersion.COLUMNS + " FROM entries e CROSS JOIN resources r WHERE e.ord = ?"
                        + " AND r.card = e.card AND r.id = e.id AND r.type = e.type AND e.type IN (%s)",
                CurrentResourceVersion.rows(session),
                types,
                change.ord());
    }

    /**
     * Takes the changes of a computed batch from the queue, and removes the mark if none is left. Returns false if the
     * batch must be discarded, because all accounts have been marked or another replica has stored a batch. Further
     * queued changes do not prevent it, because their own batch computes their accounts again.
     */
    public boolean dequeue(Mark mark, List<QueuedChange> changes) {
        if (!revise(mark, " WHERE partial_token = token")) {
            return false;
        }
        session.updateEach(
                "DELETE FROM stale_receivable_changes WHERE card = ? AND ord = ? AND token = ?",
                changes.stream()
                        .map(change -> new Object[] {mark.card().value(), change.ord(), change.token()})
                        .toList());
        if (queuedChanges(mark.card(), 1).isEmpty()) {
            remove(mark);
        }
        return true;
    }

    /** This also locks the mark's row, so that no other transaction queues a change before this one ends. */
    private boolean revise(Mark mark, String rest) {
        String sql = "UPDATE stale_receivable_cards SET revision = ?" + rest + " AND card = ? AND revision = ?";
        return session.update(sql, newToken(), mark.card().value(), mark.revision()) > 0;
    }

    /** Marks all cards that have a claim. */
    public void markAll() {
        session.queueUpdate(
                INSERT + "SELECT DISTINCT card, ?, ? FROM resources WHERE type = 'Claim'" + OR_RENEW,
                newToken(),
                newToken());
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
                "SELECT card, token, revision, partial_token FROM stale_receivable_cards WHERE token <> ?"
                        + " ORDER BY card LIMIT ?",
                row -> new Mark(
                        new CardId(row.getString(1)), row.getLong(2), row.getLong(3), row.getLong(4) == row.getLong(2)),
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
