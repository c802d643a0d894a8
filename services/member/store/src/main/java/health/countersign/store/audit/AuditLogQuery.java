package health.countersign.store.audit;

import health.countersign.domain.CardId;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A search of the audit log across cards. Results are ordered by time, newest first. They never include redaction
 * notices.
 *
 * @param cards the cards whose entries match; absent to search all cards
 * @param subject the token subject whose entries match; absent to search all users
 * @param from the inclusive start, in epoch milliseconds
 * @param until the exclusive end, in epoch milliseconds
 */
public record AuditLogQuery(Optional<Set<CardId>> cards, Optional<String> subject, long from, long until) {

    /** The time and sequence number of the last entry on a page. */
    public record Position(long at, long number) {
        /** The position from which the first page starts. */
        public static final Position NEWEST = new Position(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Returns up to {@code limit} matching entries that are older than the given position. */
    public List<LoggedAccess> page(SqlSession session, Position before, int limit) {
        if (cards.filter(Set::isEmpty).isPresent()) {
            return List.of();
        }
        // A single upper bound lets the database start its index scan at the page, however deep that page is.
        Position end = before.at() < until ? before : new Position(until, 0);
        StringBuilder sql =
                new StringBuilder(AuditLogTable.SELECT).append("WHERE at >= ? AND (at, number) < (?, ?) AND card <> ?");
        List<Object> arguments =
                new ArrayList<>(List.of(from, end.at(), end.number(), AuditLogRedactor.NOTICES.value()));
        cards.ifPresent(wanted -> {
            sql.append(" AND card IN (")
                    .append(String.join(", ", Collections.nCopies(wanted.size(), "?")))
                    .append(')');
            wanted.forEach(card -> arguments.add(card.value()));
        });
        subject.ifPresent(wanted -> {
            sql.append(" AND subject = ?");
            arguments.add(wanted);
        });
        arguments.add(limit);
        return session.list(sql + " ORDER BY at DESC, number DESC LIMIT ?", AuditLogTable::mapRow, arguments.toArray());
    }
}
