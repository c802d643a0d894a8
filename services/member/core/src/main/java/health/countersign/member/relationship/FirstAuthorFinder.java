package health.countersign.member.relationship;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.VersionHistoryReader;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.ledger.SiteCardTable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds the member that has created an entry. It never returns a member that has only corrected the entry. */
public record FirstAuthorFinder(SqlSession session) {
    /**
     * Returns the member that has recorded a visit, or empty if this organization cannot tell.
     *
     * @param cited the header of the version that a claim cites
     */
    public Optional<OrganizationId> ofVisit(CardId card, String visit, Optional<Header> cited) {
        return creationOfVisit(card, visit, cited).map(Header::author);
    }

    private Optional<Header> creationOfVisit(CardId card, String visit, Optional<Header> cited) {
        return new VersionHistoryReader(session)
                .first(card, "Encounter", visit)
                .flatMap(version -> RestrictedEntryAccess.findHeader(session, version.change()))
                .filter(this::isCreation)
                .or(() -> cited.filter(FirstAuthorFinder::updatesNothing));
    }

    /**
     * Returns the members and sites that may have recorded a visit. An office cannot read the visit, and knows only the
     * headers of the cited version and of the changes that it builds on.
     */
    public Set<Participant> candidatesOfVisit(CardId card, String visit, Optional<Header> cited) {
        return creationOfVisit(card, visit, cited).map(this::authorsOf).orElseGet(() -> authorsUpTo(cited));
    }

    /** Only the content tells a host and its sites apart. */
    private Set<Participant> authorsOf(Header header) {
        SiteCardTable sites = new SiteCardTable(session);
        ChangeId change = ChangeId.of(header);
        return new EntryTable(session).contains(change)
                ? Set.of(new Participant(header.author(), sites.siteOf(change)))
                : Set.copyOf(sites.withSites(header.author(), header.card()));
    }

    private Set<Participant> authorsUpTo(Optional<Header> latest) {
        Set<Participant> authors = new HashSet<>();
        Set<ChangeId> seen = new HashSet<>();
        Deque<Header> unread = new ArrayDeque<>(latest.stream().toList());
        while (!unread.isEmpty()) {
            Header header = unread.remove();
            authors.addAll(authorsOf(header));
            header.contentTouches().stream()
                    .flatMap(touch -> touch.base().stream())
                    .filter(seen::add)
                    .flatMap(base -> RestrictedEntryAccess.findHeader(session, base).stream())
                    .forEach(unread::add);
        }
        return authors;
    }

    /** Returns whether the change with the oldest stored version of an entry is known to have created the entry. */
    public boolean isCreation(Header oldestStored) {
        CardId card = oldestStored.card();
        return updatesNothing(oldestStored)
                || (new PartialCardTable(session).of(card).isEmpty()
                        && new MissingContentTable(session).of(card).isEmpty());
    }

    private static boolean updatesNothing(Header header) {
        return header.contentTouches().stream().allMatch(touch -> touch.base().isEmpty());
    }
}
