package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.HistoryScope;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stores which organizations were granted access to a card's earlier content, either by becoming a party or by the
 * patient's consent.
 */
public record HistoryGrantTable(SqlSession session) {

    /** The scopes, in the order of their stored numbers. */
    private static final List<HistoryScope> SCOPES =
            List.of(HistoryScope.IDENTITY, HistoryScope.ALL, HistoryScope.WITHOUT_OLDER_CLAIMS);

    /** Records the organizations that gain access to a card through the given committed change. */
    public void add(Epoch epoch, CommittedChange change) {
        Header header = change.evidence().header();
        header.readers().forEach(reader -> add(change, reader, HistoryScope.ALL));
        header.handover()
                .ifPresent(handover -> handover.parties()
                        .forEach(party -> add(change, party, HistoryScope.granted(epoch, header, party))));
    }

    private void add(CommittedChange change, OrganizationId reader, HistoryScope scope) {
        session.update(
                "INSERT INTO card_readers (card, organization, whole, seq, place) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT (card, organization, whole)"
                        + " DO UPDATE SET seq = excluded.seq, place = excluded.place",
                change.evidence().header().card().value(),
                reader.value(),
                SCOPES.indexOf(scope),
                change.position().seq(),
                change.place());
    }

    /**
     * Returns the organizations that were granted access to the content of a committed change. The access was granted
     * either by the change itself or by a later change to the same card.
     */
    public Set<OrganizationId> of(Epoch epoch, CommittedChange change) {
        Header header = change.evidence().header();
        return session
                .list(
                        "SELECT organization, whole FROM card_readers WHERE card = ? AND (seq, place) >= (?, ?)",
                        row -> Map.entry(new OrganizationId(row.getString(1)), SCOPES.get(row.getInt(2))),
                        header.card().value(),
                        change.position().seq(),
                        change.place())
                .stream()
                .filter(grant -> grant.getValue().covers(epoch, header))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns all organizations that were ever granted access to a card, either by a change of its parties or by the
     * patient's consent.
     */
    public Set<OrganizationId> of(CardId card) {
        return Set.copyOf(session.list(
                "SELECT organization FROM card_readers WHERE card = ?",
                row -> new OrganizationId(row.getString(1)),
                card.value()));
    }
}
