package health.countersign.claims.authorization.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.authorization.AuthorizationList;
import health.countersign.claims.authorization.AuthorizationPosition;
import health.countersign.claims.authorization.AuthorizationQuery;
import health.countersign.claims.authorization.AuthorizationReport;
import health.countersign.claims.receivable.ReceivableIndex;
import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.receivable.AuthorizationIndexTable;
import health.countersign.store.receivable.AuthorizationIndexTable.Deadline;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Builds one page of a list of authorizations, in the order of their deadlines. The index only selects the cards, and
 * the rows are computed with the caller's access. Hidden authorizations therefore affect neither the length of the page
 * nor whether another page follows.
 */
final class AuthorizationPager {
    private static final int BATCH_SIZE = 200;

    private final AuthorizationReport report;
    private final AuthorizationQuery query;
    private final Optional<AuthorizationPosition> after;
    private final int limit;
    private final Set<CardId> examined = new HashSet<>();

    /** The earliest rows so far. One row beyond the limit shows that another page follows. */
    private final NavigableMap<AuthorizationPosition, ObjectNode> rows = new TreeMap<>(AuthorizationPosition.ORDER);

    /** Some rows, and the position after which the next page starts. */
    public record Page(List<ObjectNode> rows, Optional<AuthorizationPosition> next) {
        /** Returns the cards that have a row. */
        public List<CardId> cards() {
            return rows.stream()
                    .map(row -> new CardId(row.path("card").asText()))
                    .distinct()
                    .toList();
        }
    }

    public AuthorizationPager(
            AuthorizationReport report, AuthorizationQuery query, Optional<AuthorizationPosition> after, int limit) {
        this.report = report;
        this.query = query;
        this.after = after;
        this.limit = limit;
    }

    /** Returns the page for the given cards. */
    public Page ofCards(List<CardId> cards) {
        cards.forEach(this::examine);
        return page();
    }

    /** Returns the page for all patients. */
    public Page ofAllCards() {
        SqlSession session = report.access().session();
        AuthorizationIndexTable index = new AuthorizationIndexTable(session);
        if (!new ReceivableIndex(report.self(), session).isUsable()) {
            return ofCards(index.allCards());
        }
        index.staleCards().forEach(this::examine);
        Optional<Deadline> last = after.map(AuthorizationPosition::deadline);
        // The last card of the previous page can have further rows with the same deadline.
        last.map(Deadline::card).ifPresent(this::examine);
        List<Deadline> batch;
        do {
            batch = index.find(query.selection(), last, BATCH_SIZE);
            for (Deadline next : batch) {
                if (endsBefore(next)) {
                    return page();
                }
                examine(next.card());
                last = Optional.of(next);
            }
        } while (batch.size() == BATCH_SIZE);
        return page();
    }

    private boolean endsBefore(Deadline next) {
        return (rows.size() > limit && rows.lastKey().deadline().compareTo(next) < 0)
                || (query.list() == AuthorizationList.OVERDUE
                        && next.due() > report.access().now().toEpochMilli());
    }

    private void examine(CardId card) {
        if (!examined.add(card)) {
            return;
        }
        report.rows(card).stream().filter(query::matches).forEach(row -> rows.put(AuthorizationPosition.of(row), row));
        after.ifPresent(position -> rows.headMap(position, true).clear());
        while (rows.size() > limit + 1) {
            rows.pollLastEntry();
        }
    }

    private Page page() {
        return new Page(
                rows.values().stream().limit(limit).toList(),
                rows.size() > limit ? Optional.of(rows.lowerKey(rows.lastKey())) : Optional.empty());
    }
}
